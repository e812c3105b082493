// The value of a table's cell or of a fact: how it is shown, exported, and matched by a filter or a search.

/** @typedef {Content | Entity | Values} Cell A number is shown with separators, and exported without. */

/** The most values that a list shows. A filter and an export have all. */
const MOST_VALUES = 300;

/** Several values in one cell. An export gives each of them a row. */
class Values {
  /**
   * @param {Cell[]} items
   * @param {object} [options]
   * @param {string} [options.noun] With it, a list of more than `limit` items is folded behind their number.
   * @param {boolean} [options.stacked] Each item gets a line of its own.
   */
  constructor(items, { noun, limit = 5, stacked } = {}) {
    Object.assign(this, { items, noun, limit, stacked });
  }

  draw() {
    const { items, noun, limit, stacked } = this;
    const shown = items.slice(0, MOST_VALUES).map(display);
    if (items.length > MOST_VALUES) {
      shown.push(muted(`and ${formatNumber(items.length - MOST_VALUES)} more in the export`));
    }
    // The spaces separate the lines for a screen reader, and in copied text.
    const list = stacked ? separated(shown.map((each) => html("p", {}, each)), " ") : separated(shown, ", ");
    if (!noun || items.length <= limit) return list;
    return html("details", {}, html("summary", {}, count(items.length, noun)), " ", list);
  }
}

const isEntity = (cell) => cell?.facts instanceof Map;

/** Return the content that shows a cell. */
function display(cell) {
  if (cell instanceof Values) return cell.draw();
  if (isEntity(cell)) return link(cell);
  return typeof cell === "number" ? formatNumber(cell) : cell;
}

/** Return `{text, entities}` for each value of a cell. A user or role alone has the name that other systems know. */
function readCell(cell) {
  if (cell instanceof Values) return cell.items.flatMap(readCell);
  if (isEntity(cell)) return [{ text: visible(cell.exactName ?? cell.name), entities: [cell] }];
  if (typeof cell === "string" || typeof cell === "number") return [{ text: visible(cell), entities: [] }];
  const element = html("span", {}, cell);
  const entities = [...element.querySelectorAll("a")].map((each) => linkTargets.get(each)).filter(Boolean);
  if (entities.length === 1 && visible(entities[0].name) === element.textContent) return readCell(entities[0]);
  return [{ text: element.textContent, entities }];
}

const textOf = (cell) => readCell(cell)[0].text;
const simplify = (text) => text.toLowerCase().replaceAll('"', "");
const wordsOf = (query) => simplify(query).split(/\s+/).filter(Boolean);

/** Return what a search is compared with. A word matches a part of any text or name, or a whole keyword or type. */
function searchable(texts, entities = [], keywords = []) {
  const aliases = (entity) => ["Display name", "Login name", "Email"].map((name) => entity.facts.get(name) ?? "");
  const names = entities.flatMap((entity) => [entity.name, ...aliases(entity).filter((each) => each !== NOT_KNOWN)]);
  const types = unique(entities.map((entity) => entity.type));
  return { text: simplify([...texts, ...names].join(" ")), keywords: wordsOf([...keywords, ...types].join(" ")) };
}

function isMatch(words, { text, keywords }) {
  return words.every((word) => text.includes(word) || keywords.includes(word));
}

const searchableEntity = (entity) => (entity.searchable ??= searchable([], [entity]));

/** Return the phrases of a filter, which a comma and a space separate. */
const phrasesOf = (query) => query.split(/,(?:\s|$)/).map((each) => wordsOf(each).join(" ")).filter(Boolean);

/**
 * Return true if one value of a row has a phrase, or is found by a search for it, or if a keyword starts with it.
 * Otherwise `not enrolled` would find "is not shown" beside "enrolled". A negated phrase does not count either, or
 * `enrolled` would find "not enrolled".
 */
function hasPhrase({ texts, entities, keywords }, phrase) {
  const words = phrase.split(" ");
  const isIn = (text) => text.split(phrase).slice(0, -1).some((before) => !/(^|\s)not $/.test(before));
  return texts.some(isIn) || keywords.some((each) => `${each} `.startsWith(`${phrase} `)) ||
    entities.some((entity) => isMatch(words, searchableEntity(entity)));
}

const NOT_KNOWN = "not known";

/** An entity without facts is known only from its grants. A blank would say that it has no owner. */
function factOf(entity, name) {
  const value = entity.facts.get(name);
  if (!entity.facts.size && name !== "Comment") return NOT_KNOWN;
  if (name === "Drift" || value === "disabled" && name === "State") return badge(value, "warning");
  return Array.isArray(value) ? new Values(value) : value;
}

const factColumn = (name) => [name, (entity) => factOf(entity, name)];
const warningBadges = (texts) => new Values(texts.map((each) => badge(each, "warning")));

const userList = (users) => new Values(users, { noun: "user", limit: 3 });

/** Return the cell for a value of data.py. */
function cellOf(value) {
  if ("path" in value) return pathLinks(value.path.map((index) => principals[index]));
  if ("principals" in value) return new Values(value.principals.map((index) => principals[index]));
  if ("users" in value) return userList(principals.filter((each) => isInSet(value.users, each)));
  if ("texts" in value) return new Values(value.texts);
  if ("steps" in value) {
    const steps = value.steps.map(([text, isSql]) => (isSql ? html("code", {}, text) : text));
    return new Values(steps, { noun: "step", limit: 3, stacked: true });
  }
  if ("object" in value) return link(objects[value.object]);
  return value.text;
}
