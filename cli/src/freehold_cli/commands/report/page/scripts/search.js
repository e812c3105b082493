// The search field, a combobox as in https://www.w3.org/WAI/ARIA/apg/patterns/combobox/.

const SUGGESTIONS = { names: 8, findings: 3 };

/** Return the principals and objects whose type or names have every word of a query, the best match first. */
function search(query) {
  const words = wordsOf(query);
  if (!words.length) return [];
  const matches = [];
  for (const entity of entities.values()) {
    if (entity.future || !isMatch(words, searchableEntity(entity))) continue;
    const [word, name, lastPart] = [words.at(-1), simplify(entity.name), simplify(shortName(entity))];
    const criteria = [
      name === word,
      `.${name}`.endsWith(`.${word}`),
      lastPart.startsWith(word),
      lastPart.includes(word),
    ];
    matches.push({ entity, rank: [...criteria, true].indexOf(true) });
  }
  return matches.sort((a, b) => a.rank - b.rank).map((each) => each.entity);
}

/** Return the findings and rules that have every word of a query. Those with them in the title are first. */
function searchFindings(query) {
  const words = wordsOf(query);
  const having = (textsOf) =>
    findingPages.filter((each) => isMatch(words, searchable(textsOf(each), [], ["finding", "findings"])));
  return words.length ? unique([...having((each) => [each.title]), ...having((each) => [each.title, each.text])]) : [];
}

function startSearch() {
  const input = document.getElementById("search");
  const list = document.getElementById("matches");
  let active = 0;

  function setOpen(open) {
    list.hidden = !open;
    configure(input, { "aria-expanded": open, "aria-activedescendant": null });
  }

  function activate(index) {
    const options = [...list.children];
    active = (index + options.length) % options.length;
    options.forEach((each, at) => configure(each, { id: `match-${at}`, "aria-selected": at === active }));
    input.setAttribute("aria-activedescendant", `match-${active}`);
  }

  function option(href, ...content) {
    function click() {
      input.value = "";
      document.querySelector("main").focus({ preventScroll: true });
      location.hash = href;
    }
    return html("li", { role: "option", click }, content);
  }

  function suggest() {
    const query = input.value.trim();
    setOpen(Boolean(query));
    if (!query) return;
    const found = search(query);
    const findings = searchFindings(query);
    const options = [
      ...found.slice(0, SUGGESTIONS.names).map((each) =>
        option(hrefOf(each), html("span", {}, each.name), typeBadge(each))
      ),
      ...findings.slice(0, SUGGESTIONS.findings).map((each) =>
        option(each.href, html("span", {}, each.title), badge("Finding"))
      ),
    ];
    fill(list, options);
    const [all, total] = [hrefTo(["search", query]), found.length + findings.length];
    if (!total) list.append(option(all, muted("No name or finding in this report matches")));
    if (total > options.length) list.append(option(all, muted(`Show all ${formatNumber(total)} matches`)));
    activate(0);
  }

  function keydown(event) {
    if (list.hidden || event.isComposing) return;
    if (event.key === "ArrowDown") activate(active + 1);
    else if (event.key === "ArrowUp") activate(active - 1);
    else if (event.key === "Enter") list.children[active].click();
    else if (event.key === "Escape") setOpen(false);
    else return;
    event.preventDefault();
  }

  configure(input, { input: suggest, focus: suggest, blur: () => setOpen(false), keydown });
  // The field keeps the focus, or the list would close before the click.
  configure(list, { mousedown: (event) => event.preventDefault() });
  document.addEventListener("keydown", (event) => {
    if (event.key !== "/" || event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    input.focus();
  });
}
