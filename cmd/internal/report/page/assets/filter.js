// The filters. Of a group of buttons, none pressed is the same as all.
const field = $("#search");
let lowered; // run.texts, once there is a search

const filtering = () => view.machines.size + view.kinds.size + view.words.length > 0 || view.onlyKey;

// matcher returns a function that reports whether a row passes. Rows of no machine, such as steps,
// concern all.
function matcher() {
  const found = view.words.length ? (lowered ??= run.texts.map((t) => t.toLowerCase())).map((t) => view.words.every((w) => t.includes(w))) : null;
  return (row) =>
    (!found || found[rows.text[row]]) &&
    admits(view.kinds, rows.kind[row]) &&
    (rows.machine[row] < 0 || admits(view.machines, rows.machine[row]) || view.machines.has(rows.to[row])) &&
    (!view.onlyKey || keyRows.has(row));
}

let passes;
const allRows = Int32Array.from(rows.at.keys());

function refilter() {
  view.words = field.value.toLowerCase().split(/\s+/).filter(Boolean);
  passes = matcher();
  for (const button of $$("button[data-set]")) button.ariaPressed = view[button.dataset.set].has(memberOf(button));
  $("#key").ariaPressed = view.onlyKey;
  update({ matches: allRows.filter(passes) });
}

// A button stands for a member of a set in the view: a name, or else an index.
const memberOf = ({ dataset }) => dataset.name ?? Number(dataset.index);

function toggle(set, member) {
  if (!set.delete(member)) set.add(member);
  refilter();
}

function toggleKeyLines() {
  view.onlyKey = !view.onlyKey;
  refilter();
}

function clearFilters() {
  view.machines.clear();
  view.kinds.clear();
  view.onlyKey = false;
  field.value = "";
  refilter();
}

for (const button of $$("button[data-set]")) button.addEventListener("click", () => toggle(view[button.dataset.set], memberOf(button)));
field.addEventListener("input", refilter);
$("#key").addEventListener("click", toggleKeyLines);
$("#clear").addEventListener("click", clearFilters);
