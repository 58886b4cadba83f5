// Keys, and the first view.
const help = $("#help");
$("#keys").addEventListener("click", () => help.showModal());
$("button", help).addEventListener("click", () => help.close());

const actions = {
  "+": () => zoomBy(2),
  "=": () => zoomBy(2),
  "-": () => zoomBy(1 / 2),
  0: zoomOut,
  ArrowLeft: () => panBy((view.from - view.to) / 4),
  ArrowRight: () => panBy((view.to - view.from) / 4),
  j: () => stepRows(1),
  k: () => stepRows(-1),
  n: () => stepKeyLines(1),
  p: () => stepKeyLines(-1),
  o: toggleKeyLines,
  "/": () => (field.focus(), field.select()),
  Escape: clearFilters,
  t: nextTheme,
  "?": () => help.showModal(),
};

// Elsewhere these scroll the page.
const listActions = {
  ArrowDown: () => stepRows(1),
  ArrowUp: () => stepRows(-1),
  PageDown: () => stepRows(fitting()),
  PageUp: () => stepRows(-fitting()),
  Home: () => select(listed[0], true),
  End: () => select(listed.at(-1), true),
};

const leaveField = () => list.focus({ preventScroll: true });
const fieldActions = { Enter: () => (leaveField(), select(listed[0])), Escape: leaveField };

document.addEventListener("keydown", (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || help.open) return;
  const action = event.target === field ? fieldActions[event.key] : (event.target === list && listActions[event.key]) || actions[event.key];
  if (!action) return;
  event.preventDefault();
  // Actions read the rows as they were last drawn, and several keys can arrive before the next frame.
  drawChanges();
  action();
});

refilter();
if (!follow()) select(run.first);
