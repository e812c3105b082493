// Tables that can be filtered, sorted and exported. Only the rows on the screen stay in the document.

const FIRST_ROWS = 15;
/** The first rows of a table that is the subject of its view. */
const LIST_ROWS = 100;
/** A table with more rows has a filter. */
const FILTERED_ROWS = 5;
const MORE_ROWS = 500;

/**
 * Return a card with a table.
 * @param {object} table
 * @param {Row[]} table.rows
 * @param {[string, (row: Row) => Cell][]} table.columns The heading and the cell of each. False is left out.
 * @param {number} [table.limit] The number of rows that are shown at first.
 * @param {Content} [table.tools] Further controls beside the heading.
 * @param {string} [table.color] The class of the number of rows, such as `warning`.
 * @param {boolean} [table.uncertain] Rows may be missing. By default, that is so if the report has a gap.
 * @param {(row: Row) => string[]} [table.keywords] Further phrases by which the filter finds a row.
 * @param {() => string[][]} [table.exported] The headings and rows of the export, if they differ from the table's.
 * @template Row
 */
function tableCard(options) {
  const { title, description, rows, tools, color, uncertain = hasGap(), keywords = () => [] } = options;
  if (!rows.length) {
    return card({ title, description, tools: uncertain ? badge("Not known", "warning") : muted("None") });
  }
  const columns = options.columns.filter(Boolean);
  const records = rows.map((row) => ({ row }));
  const valuesOf = (record) => (record.values ??= columns.map(([, cell]) => readCell(cell(record.row))));
  const state = { query: "", limit: options.limit ?? FIRST_ROWS, ...history.state?.tables.get(title) };

  const filter = html("input", { type: "search", placeholder: "Filter", "aria-label": `Filter: ${title}` });
  filter.title = "Finds a phrase within one cell. Separate several with a comma.";
  const headers = columns.map(([name], index) => {
    const click = () => change({ column: index, descending: state.column === index && !state.descending });
    return html("th", { scope: "col", "data-label": name }, button(name, click));
  });
  const body = html("tbody");
  const progress = html("span", { role: "status" });
  const more = button("Show more", () => change({ limit: state.limit + MORE_ROWS }));
  const exported = options.exported ??
    (() => [columns.map(([name]) => name), ...records.map(valuesOf).flatMap(spread)]);
  const save = button("", () => saveCsv(title, uncertain, exported()));
  const footer = html("div", { class: "more" }, progress, more);

  /** The entry of the browser's history keeps the state, so that Back returns to the same rows. */
  function change(changed) {
    Object.assign(state, changed);
    if ("column" in changed) sort();
    draw(state.limit);
    history.replaceState({ tables: new Map(history.state?.tables).set(title, state) }, "");
  }

  function sort() {
    const { column, descending } = state;
    const direction = descending ? "descending" : "ascending";
    headers.forEach((each, index) => configure(each, { "aria-sort": index === column ? direction : null }));
    const sortKey = (record) => valuesOf(record)[column][0]?.text.replaceAll(",", "") ?? "";
    records.sort((a, b) => compareText(sortKey(a), sortKey(b)) * (descending ? -1 : 1));
  }

  function contentOf(record) {
    const values = valuesOf(record).flat();
    return {
      texts: values.map((each) => wordsOf(each.text).join(" ")),
      entities: unique(values.flatMap((each) => each.entities)),
      keywords: keywords(record.row).map(simplify),
    };
  }

  function draw(maximum) {
    const phrases = phrasesOf(state.query);
    const matching = records.filter((each) =>
      phrases.every((phrase) => hasPhrase(each.content ??= contentOf(each), phrase))
    );
    const shown = matching.slice(0, maximum);
    const cellsOf = ({ row }) => columns.map(([name, cell]) => html("td", { "data-label": name }, display(cell(row))));
    fill(body, shown.map((each) => html("tr", {}, cellsOf(each))));
    const filtered = phrases.length > 0 &&
      `. ${formatNumber(matching.length)} found by the filter “${state.query.trim()}”`;
    fill(progress, `${formatNumber(shown.length)} of ${count(rows.length, "row")}`, filtered);
    fill(save, phrases.length ? `Export all ${count(rows.length, "row")}` : "Export CSV");
    more.hidden = shown.length === matching.length;
    footer.hidden = shown.length === rows.length;
  }

  filter.value = state.query;
  configure(filter, { input: () => change({ query: filter.value }) });
  if (state.column < columns.length) sort();
  draw(state.limit);
  const table = html("table", { "aria-label": title }, html("thead", {}, html("tr", {}, headers)), body);
  // main.js passes these events of the window on to each table.
  configure(table, { beforeprint: () => draw(Infinity), afterprint: () => draw(state.limit) });
  const heading = [
    title,
    " ",
    badge(formatNumber(rows.length), color),
    uncertain && [" ", badge("may be incomplete", "warning")],
  ];
  const controls = [tools, (rows.length > FILTERED_ROWS || state.query) && filter, save];
  return card({ title: heading, description, tools: controls }, html("div", { class: "scroll" }, table), footer);
}

/**
 * Return the rows that export one row of a table, with one value in each cell. Each value of a list gets a row, in
 * which the other lists are blank: two lists side by side would pair values that have nothing to do with each other.
 */
function spread(cells) {
  const single = cells.map((values) => (values.length === 1 ? values[0].text : ""));
  const rows = cells.flatMap((
    values,
    at,
  ) => (values.length > 1 ? values.map(({ text }) => single.with(at, text)) : []));
  return rows.length ? rows : [single];
}

/** Add the account and the time to an export that is compared with other records, and so leaves the report behind. */
function withOrigin([headings, ...rows]) {
  return [[...headings, "Account", "Read at"], ...rows.map((row) => [...row, report.account, report.time])];
}

/**
 * Return a field of RFC 4180. An apostrophe keeps a spreadsheet from running text as a formula. A spreadsheet that
 * expects semicolons also starts a cell after each one inside a field.
 * See https://owasp.org/www-community/attacks/CSV_Injection.
 */
function csvField(text) {
  const inert = text.replace(/[\t\n\r]/g, " ").replace(/(^|;)(?=[\s"]*[=+\-@＝＋－＠])/g, "$1'");
  return `"${inert.replaceAll('"', '""')}"`;
}

/** Download rows of texts as a file. Excel needs the byte order mark to read it as UTF-8. */
function saveCsv(title, uncertain, rows) {
  const name = [...unique([document.querySelector("h1").textContent, title]), uncertain ? "incomplete" : ""].join(" ");
  const lines = rows.map((row) => `${row.map(csvField).join(",")}\r\n`);
  const href = URL.createObjectURL(new Blob(["\ufeff", lines.join("")], { type: "text/csv" }));
  const slug = (text) => text.toLowerCase().match(/[\p{L}\p{N}_]+/gu).join("-");
  const origin = slug(`${report.account} ${report.time.split(" ")[0]}`);
  html("a", { href, download: `${origin}-${slug(name).slice(-120)}.csv` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
