// The views of the whole account: the overview, its findings, the changes, and the lists.

const OVERVIEW_ROWS = 10;
const SEVERITY_COLORS = { high: "danger", medium: "warning", low: "", info: "" };

function sentenceCard(title, sentences) {
  const list = html("ul", { class: "sentences" }, sentences.map((each) => html("li", {}, each)));
  return sentences.length > 0 && card({ title }, list);
}

function overview() {
  const databases = objects.filter((each) => each.type === "DATABASE");
  const totals = [
    count(principals.filter(isUser).length, "user"),
    count(principals.filter(isRole).length, "role"),
    count(databases.length, "database"),
    count(objects.filter(isReadable).length, "table or view", "tables and views"),
    count(report.grantCount, "grant"),
  ];
  const isClear = (finding) => !finding.rows.length && !finding.caveat;
  const open = report.findings.filter((finding) => !isClear(finding));
  const tiles = open.filter((finding) => finding.severity).map(findingTile);
  if (report.changes) {
    const { since, rows, warnings } = report.changes;
    tiles.push(tile(["changes"], `Changes since ${since}`, rows.length, warnings.length > 0));
  }
  if (report.use) tiles.push(tile(["use"], UNUSED_ACCESS, peopleIn("people").length, isUseUncertain()));
  // The databases of Snowflake, of Freehold and of each person would displace the company's own.
  const startingPoints = databases.filter((database) =>
    !/^"?(SNOWFLAKE(_|$)|FREEHOLD_USAGE$|(USER|DROPPED_USER|ORGDATACLOUD|NATIVEAPP)\$)/.test(database.name)
  );
  const invitation = {
    title: "Who can read a table, and why?",
    description: [
      "Search for its name above",
      startingPoints.length > 0 && [", or start at a database: ", enumerate(startingPoints.map(link), 10)],
      ".",
    ],
    tools: button("Search", () => document.getElementById("search").focus()),
  };
  return [
    pageTitle(`Snowflake account ${report.account}`, [report.time, ...totals].join(" · ")),
    ruleCards(OVERVIEW_ROWS),
    tiles.length > 0 && html("div", { class: "tiles" }, tiles),
    configure(card(invitation), { class: "card answer hint" }),
    open.map((finding) => findingCard(finding, OVERVIEW_ROWS)),
    sentenceCard("Checked, and none found", report.findings.filter(isClear).map((finding) => finding.title)),
    sentenceCard(
      "Not checked",
      [
        !report.rules && "Access rules, because the report was written without --rules.",
        !report.use && "Recorded use, because the account was read without --usage.",
        !report.hasCluster && "Undeclared grants and drift, because no cluster was read.",
        report.withoutLines,
      ].filter(Boolean),
    ),
    limitCards(),
  ];
}

/** Return a link with a number. A zero that is uncertain must not look like a passed check. */
function tile(segments, title, number, uncertain, severity = "info") {
  const shown = uncertain && !number ? "?" : formatNumber(number);
  const notes = [
    severity !== "info" && `${capitalize(severity)} severity`,
    uncertain && (number ? "May be incomplete" : "Not known"),
  ];
  const label = html("span", {}, title, notes.filter(Boolean).map((note) => html("small", {}, note)));
  return html("a", { class: `card tile ${SEVERITY_COLORS[severity]}`, href: hrefTo(segments) }, strong(shown), label);
}

function findingTile({ key, title, rows, caveat, severity }) {
  return tile(["review", key], title, rows.length, caveat, severity);
}

function findingCard({ severity, title, description, action, caveat, columns, rows }, limit) {
  const remedy = rows.length > 0 && html("span", { class: "action" }, strong("What to do: "), action);
  const cell = (
    value,
  ) => ("users" in value || value.principals?.length === 0 ? orNone(cellOf(value), caveat) : cellOf(value));
  return tableCard({
    title,
    description: [description, " ", caveat && badge(caveat, "warning"), remedy],
    rows,
    limit,
    uncertain: Boolean(caveat),
    color: SEVERITY_COLORS[severity],
    columns: columns.map((name, at) => [name, (row) => cell(row[at])]),
  });
}

const orNone = (values, uncertain) => (values.items.length ? values : muted(uncertain ? NOT_KNOWN : "none found"));

function findingView(key) {
  const finding = report.findings.find((each) => each.key === key);
  if (!finding) return undefined;
  const kind = finding.severity ? `Finding · Severity: ${finding.severity}` : "For the record";
  return [pageTitle(finding.title, kind), findingCard(finding, LIST_ROWS)];
}

function searchView(query) {
  const findings = searchFindings(query);
  return [
    pageTitle(["Search for ", query]),
    sentenceCard("Findings", findings.map(findingLink)),
    entityTable("Matches", search(query)),
  ];
}

function limitCards() {
  return [
    sentenceCard("What the login could not see", report.incomplete),
    sentenceCard("What this report does not cover", report.limits),
  ];
}

function changesView() {
  if (!report.changes) return undefined;
  const { since, rows, warnings } = report.changes;
  const byName = groupBy(principals, (each) => each.name);
  // A name is no link if it was dropped, or if both a user and a role have it.
  const named = (name) => (byName.get(name)?.length === 1 ? link(byName.get(name)[0]) : name);
  const user = (name) => byName.get(name)?.find(isUser) ?? name;
  const textsAt = (indexes) => indexes.map((index) => report.texts[index]);
  const columns = [
    ["Subject", (row) => named(row.subject)],
    ["Change", (row) => new Values(row.changes, { stacked: true })],
    ["Affected users", (row) => userList(textsAt(row.users).map(user))],
    ["Privileges", (row) => new Values(textsAt(row.privileges), { noun: "privilege", limit: 1 })],
  ];
  const classes = [["gains-access", "Gains access"], ["loses-access", "Loses access"], [null, "Other changes"]];
  const uncertain = warnings.length > 0;
  const limits =
    "Not compared: reading through views, changed passwords, single sign-on, and access that began and ended in between.";
  return [
    pageTitle("Changes", `From ${since} to ${report.time}. ${limits}`),
    sentenceCard("This comparison may be wrong", warnings),
    classes.map(([key, title]) =>
      tableCard({ title, rows: rows.filter((each) => each.class === key), columns, uncertain })
    ),
  ];
}

function rolesView() {
  const users = principals.filter(isUser);
  const columns = [
    ["Name", link],
    ["Type", typeOf],
    ["Users who hold it", (role) => uncertainCount(users.filter((each) => rolePaths(each).has(role)).length)],
    factColumn("Owner"),
    report.hasCluster && factColumn("Declared by"),
    factColumn("Comment"),
  ];
  const types = ["ROLE", "DATABASE ROLE", "SHARE", "APPLICATION"];
  const rows = types.flatMap((type) => principals.filter((each) => each.type === type));
  return [pageTitle("Roles"), tableCard({ title: "Roles, shares and applications", rows, columns, limit: LIST_ROWS })];
}

function objectsView() {
  const isOther = (each) => !isPrincipal(each) && !each.parent && each.type !== "DATABASE";
  return [
    pageTitle("Objects"),
    objectTable("Databases", objects.filter((each) => each.type === "DATABASE")),
    objectTable("Tables and views", objects.filter(isReadable)),
    entityTable("The account and its other objects", [...entities.values()].filter(isOther)),
  ];
}

function entityTable(title, rows) {
  const columns = [["Name", link], ["Type", typeOf], factColumn("Comment")];
  return tableCard({ title, rows, columns, limit: LIST_ROWS });
}
