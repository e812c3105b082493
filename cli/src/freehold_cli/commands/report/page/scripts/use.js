// The recorded use of --usage: the view of access without it, and the tables of users and schemas.

const NO_RECORDED_USE = `no recorded use since ${report.use?.since}`;
const MAYBE_YOUNGER = "the access may be younger than the record";
const OWNS_VIEW = "a role of the user owns a view that may read the schema";
const USE_IS_A_HINT = "A lack of recorded use is only a hint. A query of a view counts for the view's schema alone, " +
  "and a yearly job may not have run in this period.";

/** The reason for each user and share whose lack of use is not known. */
const useReasons = new Map(report.use?.reasons.map(([index, reason]) => [principals[index], report.texts[reason]]));
/** The sets of `SchemaReview` for each schema with tables or views. `giving` has the grantees and the roles above. */
const schemaReviews = new Map(report.use?.schemas.map((each) => [objects[each.schema], each]));
/** For each schema, a Map from each user to the days on which it last read and wrote. One may be empty. */
const recordedUses = new Map(
  report.use?.uses.map(([schema, uses]) => {
    const days = uses.map(([user, ...days]) => [principals[user], days.map((day) => report.texts[day])]);
    return [objects[schema], new Map(days)];
  }),
);

function isInReview(set, principal, schema) {
  return schemaReviews.has(schema) && isInSet(schemaReviews.get(schema)[set], principal);
}

const grantedTo = (principal) => unique([principal, ...roleGrantsTo(principal, true).map((edge) => edge.to)]);
const roleCell = (role) => (isRole(role) ? role : "granted directly");

/** Return the roles of a principal that give it access to a schema, and the principal if it has a grant itself. */
function findGivers(principal, schema, granted = grantedTo(principal)) {
  return granted.filter((each) => isInReview("giving", each, schema));
}

/** Return the table of a user's schemas, or of a schema's users and shares. Return false for any other entity. */
function useTable(entity) {
  const isGrantee = (each) => isUser(each) || each.type === "SHARE";
  if (!report.use || !(isGrantee(entity) || entity.type === "SCHEMA")) return false;
  const title = "Recorded use";
  if (report.use.unknown) return tableCard({ title, description: report.use.unknown, rows: [], uncertain: true });
  const pairs = isPrincipal(entity)
    ? objects.filter((each) => each.type === "SCHEMA").map((schema) => [entity, schema])
    : principals.filter(isGrantee).map((principal) => [principal, entity]);
  const rows = pairs.map((pair) => judgeUse(...pair)).filter(Boolean).sort((a, b) => a.rank - b.rank);
  return tableCard({
    title,
    description: `Reading and writing of tables and views since ${report.use.since}, in UTC. ${USE_IS_A_HINT}`,
    rows,
    columns: [
      isPrincipal(entity) ? ["Schema", (row) => row.schema] : ["User or share", (row) => row.principal],
      ["Last used", (row) => row.lastUsed],
      ["Last read", (row) => row.read],
      ["Last written", (row) => row.written],
      ["Roles that give the access", (row) => new Values(findGivers(row.principal, row.schema).map(roleCell))],
      rows.some((row) => row.note) && ["Note", (row) => row.note],
    ],
  });
}

/** Return the row for a principal that has access to a schema or has used it. Otherwise return undefined. */
function judgeUse(principal, schema) {
  const hasAccess = isInReview("having", principal, schema);
  const days = recordedUses.get(schema)?.get(principal);
  if (days) {
    const [read, written] = days;
    const note = !hasAccess && "no such access was found now";
    return { principal, schema, rank: 1, lastUsed: read > written ? read : written, read, written, note };
  }
  if (!hasAccess) return undefined;
  if (isInReview("unused", principal, schema)) return { principal, schema, rank: 0, lastUsed: NO_RECORDED_USE };
  const note = useReasons.get(principal) || (isInReview("owningViews", principal, schema) && OWNS_VIEW) ||
    report.texts[schemaReviews.get(schema).reason] || MAYBE_YOUNGER;
  return { principal, schema, rank: 2, lastUsed: badge(NOT_KNOWN, "warning"), note };
}

const peopleIn = (set) => principals.filter((each) => isInSet(report.use[set], each));
const schemasOf = (set, principal) => [...schemaReviews.keys()].filter((each) => isInReview(set, principal, each));

/** Return the columns with the schemas in whose `set` a user is. A row for each schema could be millions. */
function accessColumns(set) {
  function givers(user) {
    const schemas = schemasOf(set, user);
    return grantedTo(user).filter((role) => schemas.some((schema) => isInReview("giving", role, schema)));
  }
  return [
    ["Schemas", (user) => new Values(schemasOf(set, user), { noun: "schema", limit: 8 })],
    ["Roles that give the access", (user) => new Values(givers(user).map(roleCell))],
    factColumn("Last login"),
  ];
}

/** Return a row for each user, schema and role. `last` is the heading and the cell of one further column. */
function exportAccess(users, set, [heading, cell]) {
  const lines = users.flatMap((user) => {
    const identity = [user, user.facts.get("Email") ?? ""].map(textOf);
    const rest = [cell(user), factOf(user, "Last login")].map(textOf);
    const granted = grantedTo(user);
    return schemasOf(set, user).flatMap((schema) =>
      findGivers(user, schema, granted).map((role) => [...identity, textOf(schema), textOf(roleCell(role)), ...rest])
    );
  });
  return withOrigin([["User", "Email", "Schema", "Role", heading, "Last login"], ...lines]);
}

/** Return a table with one row for each user, so that its number is a number of people. */
function accessTable({ rows, set, last, ...table }) {
  const columns = [["User", (user) => user], ...accessColumns(set), last];
  return tableCard({ ...table, rows, columns, limit: LIST_ROWS, exported: () => exportAccess(rows, set, last) });
}

/** A zero among the few who were judged must not look like a result for all. */
const isUseUncertain = () => Boolean(report.use.unknown) || hasGap() || peopleIn("notJudged").length > 0;

function useView() {
  if (!report.use) return undefined;
  const { unknown, since } = report.use;
  const credentials = findingPages.find((each) => each.href === hrefTo(["review", "unused-credentials"]));
  const title = pageTitle(UNUSED_ACCESS, credentials && ["See also: ", findingLink(credentials), "."]);
  if (unknown) return [title, tableCard({ title: "Recorded use", description: unknown, rows: [], uncertain: true })];
  const lastLogin = (user) => textOf(factOf(user, "Last login")).replace("never", "");
  const notJudged = peopleIn("notJudged").sort((a, b) => compareText(lastLogin(a), lastLogin(b)));
  const viewOwners = peopleIn("judged").filter((user) => schemasOf("owningViews", user).length > 0);
  return [
    title,
    configure(card({ title: "Who was judged", description: report.use.coverage }), { class: "card answer" }),
    accessTable({
      title: `No recorded use since ${since}`,
      description: [
        "Each person can read or write a table or view in these schemas, and had access before that date. ",
        `${USE_IS_A_HINT} Ask the person before you change the access. `,
        "The export has a row for each person, schema and role. ",
        report.withoutUserPrivileges,
      ],
      rows: peopleIn("people"),
      uncertain: isUseUncertain(),
      set: "unused",
      last: ["Last used", () => NO_RECORDED_USE],
    }),
    notJudged.length > 0 && accessTable({
      title: "People who were not judged",
      description: "The record cannot show whether they use their access. The oldest login is first. Ask each person " +
        "whether the access is still needed.",
      rows: notJudged,
      color: "warning",
      set: "having",
      last: ["Reason", (user) => useReasons.get(user)],
    }),
    viewOwners.length > 0 && accessTable({
      title: "Access that a view may need",
      description: "A view reads with the privileges of its owner, and the record does not show that. If the role " +
        "loses these schemas, its views may stop working.",
      rows: viewOwners,
      color: "warning",
      set: "owningViews",
      last: ["Reason", () => OWNS_VIEW],
    }),
    unknownUseTable(),
  ];
}

function unknownUseTable() {
  const schemas = [...schemaReviews].map(([schema, review]) => [schema, report.texts[review.reason]]);
  const hasAccess = (principal) => [...schemaReviews.keys()].some((each) => isInReview("having", principal, each));
  const others = [...useReasons].filter(([each]) => !isInSet(report.use.notJudged, each) && hasAccess(each));
  return tableCard({
    title: "Use not known",
    description: "The lists above leave out these service users, shares and schemas, and access that is younger than " +
      "the record. The page of each shows the use that is recorded.",
    rows: [...others, ...schemas].filter(([, reason]) => reason),
    color: "warning",
    columns: [["Name", ([entity]) => entity], ["Type", ([entity]) => typeOf(entity)], ["Reason", (row) => row[1]]],
  });
}
