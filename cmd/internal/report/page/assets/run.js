// The run, as Go has written it into the document, and the part of it that is on view.
// Times are in microseconds. A run of bytes or nodes has events instead, each of which takes a second.
const run = JSON.parse($("#run").textContent);
const rows = run.rows; // columns of equal length
const SECOND = 1e6;

const view = {
  from: run.start,
  to: run.focus || run.end,
  machines: new Set(), // none is all
  kinds: new Set(),
  words: [],
  onlyKey: false,
  results: new Set(), // of operations
  operations: new Set(), // their kinds
  states: new Set(run.states.flatMap((state, i) => (state.shown ? [i] : []))),
  matches: new Int32Array(), // the rows that pass the filters, at any time
  selected: -1, // a row
};

// update changes the view, and draws it in the next frame.
const painters = [];
let painting = false;
function update(changes) {
  Object.assign(view, changes);
  if (painting) return;
  painting = true;
  requestAnimationFrame(drawChanges);
}

// drawChanges draws the view now, if it has changed since it was last drawn.
function drawChanges() {
  if (!painting) return;
  painting = false;
  for (const paint of painters) paint();
}

const clamp = (x, least, most) => Math.max(least, Math.min(most, x));

// search returns the least index below n for which a condition holds that holds for all later ones, or n.
function search(n, holds) {
  let low = 0;
  while (low < n) {
    const middle = (low + n) >> 1;
    if (holds(middle)) n = middle;
    else low = middle + 1;
  }
  return low;
}

// inRange returns the matches between two times.
function inRange(from = view.from, to = view.to) {
  const m = view.matches;
  return m.subarray(search(m.length, (i) => rows.at[m[i]] >= from), search(m.length, (i) => rows.at[m[i]] > to));
}

// zoomTo shows a range of time, moved and cut so that it is within the run.
function zoomTo(from, to) {
  const narrowest = run.events ? SECOND : 10;
  const length = clamp(to - from, narrowest, run.end - run.start);
  from = clamp((from + to - length) / 2, run.start, run.end - length);
  update({ from, to: from + length });
}

// zoomBy divides the range by a factor. One time keeps its place: by default that of the selected row.
function zoomBy(factor, at = rows.at[view.selected]) {
  if (!(view.from <= at && at <= view.to)) at = (view.from + view.to) / 2;
  zoomTo(at - (at - view.from) / factor, at + (view.to - at) / factor);
}

const panBy = (time) => zoomTo(view.from + time, view.to + time);
const zoomOut = () => zoomTo(run.start, run.end);
const zoomed = () => view.to - view.from < run.end - run.start;

// instant writes a time of the run, with as many digits as tell times apart that are a step apart.
function instant(at, step = 1) {
  if (run.events) return at < 0 ? "" : String(Math.floor(at / SECOND));
  return (at / SECOND).toFixed(clamp(Math.ceil(-Math.log10(step / SECOND) - 1e-9), 0, 6));
}

function duration(time) {
  const [unit, name] = time >= SECOND ? [SECOND, "s"] : time >= 1e3 ? [1e3, "ms"] : [1, "µs"];
  return `${Number((time / unit).toPrecision(3))} ${name}`;
}

const count = (n) => n.toLocaleString("en");
const textOf = (row) => run.texts[rows.text[row]];
const kindOf = (row) => run.kinds[rows.kind[row]];
const keyRows = new Set(run.key);
