// The list of users, and its exports for a comparison with the records of other systems.

const DAY_FACTS = report.use ? ["Last login", "Last used"] : ["Last login"];
const IDENTITY_FACTS = ["Login name", "Email", "Display name", "State", "Type", "MFA", ...DAY_FACTS];
/** The phrases by which a reader may look for each value of MFA. */
const MFA_KEYWORDS = new Map([
  ["enrolled", ["mfa enrolled", "mfa enabled", "with mfa", "has mfa"]],
  ["not enrolled", ["mfa not enrolled", "mfa disabled", "no mfa", "without mfa"]],
]);

function usersView() {
  const rows = principals.filter(isUser);
  const uncertain = report.unread.includes("users");
  const columns = [
    ["User", link],
    ...["State", "Type", "Credentials", "MFA", ...DAY_FACTS].map(factColumn),
    ["Roles granted directly", (each) => new Values(each.roles.map((edge) => edge.to))],
    report.hasCluster && factColumn("Declared by"),
  ];
  const table = tableCard({
    title: "All users",
    description: "The export has a row for each user and role, also for inherited roles, with the login name and " +
      "email address. It shows only the shortest way to a role. The page of a user has all paths.",
    rows,
    columns,
    limit: LIST_ROWS,
    uncertain: hasGap(false),
    keywords: (user) => MFA_KEYWORDS.get(user.facts.get("MFA")) ?? [],
    exported: () => exportUserRoles(rows),
    tools: button("Export credentials", () => saveCsv("Credentials", uncertain, exportCredentials(rows))),
  });
  const limits =
    "Single sign-on, OAuth and the second factor of an identity provider are not shown. A user without a " +
    "credential may still log in with them.";
  return [pageTitle("Users", [report.credentialSource, " ", limits]), table];
}

const identify = (user) =>
  [user, ...IDENTITY_FACTS.map((name) => user.facts.get(name) ?? (user.facts.size ? "" : NOT_KNOWN))].map(textOf);

/** Every user has PUBLIC, so each has at least one row. */
function exportUserRoles(users) {
  const rows = users.flatMap((user) => {
    const identity = identify(user);
    return [...rolePaths(user)].slice(1).map(([role, path]) => {
      const isInherited = path.length > 2;
      const granted = isInherited ? "inherited" : role === PUBLIC ? "to every user" : "directly";
      const { until = "", source } = grantsAlong(path.slice(0, 2))[0];
      const cells = [role, typeOf(role), granted, isInherited ? path[1] : "", path.map(textOf).join(" → "), until];
      return [...identity, ...cells.map(textOf), ...(report.hasLines ? [source] : [])];
    });
  });
  const ofRole = ["Role", "Role type", "Granted", "Through", "Shortest path (there may be others)", "Grant expires"];
  return withOrigin([["User", ...IDENTITY_FACTS, ...ofRole, ...(report.hasLines ? ["Declared by"] : [])], ...rows]);
}

function exportCredentials(users) {
  const rows = users.flatMap((user) =>
    readCell(factOf(user, "Credentials")).map(({ text }) => [...identify(user), text])
  );
  return withOrigin([["User", ...IDENTITY_FACTS, "Credential"], ...rows]);
}
