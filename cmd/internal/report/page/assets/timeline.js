// The timeline lists the matches in the range on view. Only the rows in sight are elements: they
// stick to the top of a box that scrolls over an empty element as high as all rows.
const list = $("#list");
const inSight = $("#rows");
const ROW = 20; // pixels
const HIGHEST = 8e6; // below what any browser can scroll; beyond, a pixel is more than its share of a row
const LONGEST = 500; // characters of a row; the selected one is also shown in full

let listed = new Int32Array();
let first = 0; // the index of the one at the top
let anchor = null; // a row that is to come into sight, and how

const fitting = () => Math.max(1, Math.floor(list.clientHeight / ROW));
const lastFirst = () => Math.max(0, listed.length - fitting());
const scrollRange = () => Math.min(lastFirst() * ROW, HIGHEST);
const indexOf = (row) => search(listed.length, (i) => listed[i] >= row);

function whoOf(row) {
  const [from, to] = [run.machines[rows.machine[row]] ?? "", run.machines[rows.to[row]]];
  return to === undefined ? from : `${from} → ${to}`;
}

// highlighted returns the parts of a text, with the words of the filter marked.
function highlighted(text) {
  if (view.words.length === 0) return [text];
  const words = new RegExp(`(${view.words.map((w) => w.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|")})`, "i");
  return text.split(words).map((part, i) => (i % 2 ? make("mark", {}, part) : part));
}

function rowElement(row, index) {
  const cell = (className, ...text) => make("span", { className }, ...text);
  const e = make("div", { id: "row-" + row, className: `row ${kindOf(row)}${keyRows.has(row) ? " key" : ""}`, role: "option" });
  Object.assign(e, { ariaSelected: row === view.selected, ariaPosInSet: index + 1, ariaSetSize: listed.length });
  e.dataset.row = row;
  e.append(cell("at", instant(rows.at[row])), cell("who", whoOf(row)), cell("what", kindOf(row)), cell("text", ...highlighted(textOf(row).slice(0, LONGEST))));
  return e;
}

function drawRows() {
  const shown = [...listed.subarray(first, first + fitting() + 1)];
  inSight.replaceChildren(...shown.map((row, i) => rowElement(row, first + i)));
  if (shown.includes(view.selected)) list.setAttribute("aria-activedescendant", "row-" + view.selected);
  else list.removeAttribute("aria-activedescendant");
  showRange($("#sight"), lastFirst() ? rows.at[shown[0]] : undefined, rows.at[shown.at(-1)]);
}

function drawTimeline() {
  const [top, selected] = [listed[first], indexOf(view.selected)];
  const inView = listed[selected] === view.selected && first <= selected && selected < first + fitting();
  const [keep, offset] = inView ? [view.selected, selected - first] : [top ?? 0, 0];
  listed = inRange();
  first = indexOf(keep) - offset;
  if (anchor) {
    const i = indexOf(anchor.row);
    const inside = clamp(first, i - fitting() + 1, i);
    first = anchor.near || inside === first ? inside : i - (fitting() >> 2);
    anchor = null;
  }
  first = clamp(first, 0, lastFirst());
  $("#filler").style.height = scrollRange() + "px";
  list.scrollTop = lastFirst() && (first / lastFirst()) * scrollRange();
  scrolledTo = list.scrollTop;
  drawRows();

  const all = rows.at.length;
  $("#count").textContent = listed.length === all ? `${count(all)} lines` : `${count(listed.length)} of ${count(all)} lines`;
  $("#none").hidden = listed.length > 0;
  $("#clear").hidden = !filtering();
  $("#selected").textContent = view.selected < 0 ? "" : textOf(view.selected);
  showRange($("#cursor"), rows.at[view.selected], rows.at[view.selected]);
  for (const link of $$("a[data-row]")) link.ariaCurrent = Number(link.dataset.row) === view.selected ? "true" : null;
}
painters.push(drawTimeline);
new ResizeObserver(() => update()).observe(list);

let scrolledTo = 0; // by drawTimeline, whose row a rounded position must not change
list.addEventListener("scroll", () => {
  if (list.scrollTop === scrolledTo) return;
  scrolledTo = -1;
  first = scrollRange() && clamp(Math.round((list.scrollTop / scrollRange()) * lastFirst()), 0, lastFirst());
  drawRows();
});

// select marks a row and brings it into sight, whatever filter or range hides it.
function select(row, near = false) {
  if (!(row >= 0 && row < rows.at.length)) return;
  if (!passes(row)) clearFilters();
  if (rows.at[row] < view.from || rows.at[row] > view.to) panBy(rows.at[row] - (view.from + view.to) / 2);
  anchor = { row, near };
  update({ selected: row });
}

// selectNearest selects the listed row that is nearest to a time, of a machine if that has any.
function selectNearest(at, machine) {
  const own = listed.filter((row) => rows.machine[row] === machine);
  const among = own.length ? own : listed;
  const i = search(among.length, (i) => rows.at[among[i]] >= at);
  select(i === among.length || at - rows.at[among[i - 1]] < rows.at[among[i]] - at ? among[i - 1] : among[i]);
}

// stepRows moves the selection by some of the listed rows.
function stepRows(n) {
  const i = indexOf(view.selected);
  select(listed[listed[i] === view.selected ? clamp(i + n, 0, listed.length - 1) : first], true);
}

const stepKeyLines = (direction) => select(direction > 0 ? run.key.find((row) => row > view.selected) : run.key.findLast((row) => row < view.selected));

const rowAt = (event) => Number(event.target.closest("[data-row]")?.dataset.row ?? -1);
inSight.addEventListener("click", (event) => getSelection().isCollapsed && select(rowAt(event), true));
inSight.addEventListener("pointermove", (event) => showRange($("#pointer"), rows.at[rowAt(event)], rows.at[rowAt(event)]));
inSight.addEventListener("pointerleave", () => showRange($("#pointer")));

// Findings link to rows, and so can an address.
function follow() {
  const row = /^#row-(\d+)$/.exec(location.hash)?.[1];
  if (row) select(Number(row));
  return row;
}
addEventListener("hashchange", follow);
document.addEventListener("click", (event) => {
  if (!event.target.closest("a[data-row]")) return;
  event.preventDefault();
  select(rowAt(event));
  list.scrollIntoView({ block: "nearest" });
});
