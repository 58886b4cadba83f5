// The pointer on the chart. What follows it are elements above the canvas, which is not drawn again for them.
const tip = $("#tip");
const DRAG = 4; // pixels that make a click a drag

// showRange puts an element over the chart from one time to another, or hides it.
function showRange(e, from, to) {
  const place = from !== undefined && extent(from, to, 1);
  e.hidden = !place;
  if (!place) return;
  Object.assign(e.style, { left: place[0] + "px", width: place[1] + "px", top: flagsPanel.height + "px", height: axisPanel.top - flagsPanel.height + "px" });
}

function pointOf(event) {
  const box = chart.getBoundingClientRect();
  return [event.clientX - box.left, event.clientY - box.top];
}

function showTip(x, y) {
  const inPlot = plot.left - 10 <= x && y < axisPanel.top;
  const lines = (inPlot && panelAt(y)?.probe?.(x, y)?.lines) || [];
  showRange($("#pointer"), inPlot ? timeAt(x) : undefined, timeAt(x));
  chart.style.cursor = inPlot ? "crosshair" : panelAt(y) === overviewPanel ? "grab" : panelAt(y)?.name ? "pointer" : "";
  tip.hidden = lines.length === 0;
  tip.replaceChildren(...lines.slice(0, 8).map((line) => make("div", {}, line.slice(0, LONGEST))));
  tip.style.left = tip.style.top = 0; // for its natural width
  tip.style.left = Math.max(0, x + 14 + tip.offsetWidth < chart.clientWidth ? x + 14 : x - 14 - tip.offsetWidth) + "px";
  tip.style.top = y + 14 + "px";
}

function click(x, y) {
  const panel = panelAt(y);
  if (x < plot.left - 10) return panel?.name && toggle(view.machines, panel.machine);
  const found = panel?.probe?.(x, y);
  if (found?.row >= 0) select(found.row);
  else selectNearest(timeAt(x), found?.machine);
}

// A drag selects a range. With Shift it moves the one on view, and so it does in the overview.
let drag = null;
const centreAt = (x) => panBy(overviewPanel.timeAt(x) - (view.from + view.to) / 2);

chart.addEventListener("pointerdown", (event) => {
  if (event.button !== 0) return;
  const [x, y] = pointOf(event);
  drag = { x, y, last: x, overview: panelAt(y) === overviewPanel, pans: event.shiftKey, moved: false };
  chart.setPointerCapture(event.pointerId);
  if (drag.overview) centreAt(x);
});

const dragged = (x) => [drag.x, x].map((x) => timeAt(clamp(x, plot.left, plot.right))).sort((a, b) => a - b);

chart.addEventListener("pointermove", (event) => {
  const [x, y] = pointOf(event);
  if (!drag) return showTip(x, y);
  drag.moved ||= Math.abs(x - drag.x) >= DRAG;
  tip.hidden = true;
  if (drag.overview) centreAt(x);
  else if (drag.pans) panBy(timeAt(drag.last) - timeAt(x));
  else if (drag.moved) showRange($("#brush"), ...dragged(x));
  drag.last = x;
});

chart.addEventListener("pointerup", (event) => {
  if (!drag || drag.overview) return;
  if (!drag.moved) click(drag.x, drag.y);
  else if (!drag.pans) zoomTo(...dragged(pointOf(event)[0]));
});

for (const name of ["pointerup", "pointercancel"]) {
  chart.addEventListener(name, () => {
    drag = null;
    showRange($("#brush"));
  });
}

chart.addEventListener("pointerleave", () => showTip(-1, -1));
chart.addEventListener("dblclick", zoomOut);

// The wheel zooms, and sideways it moves the range. It scrolls the page if there is nothing left to zoom out.
chart.addEventListener(
  "wheel",
  (event) => {
    const [x] = pointOf(event);
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : ROW;
    const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.shiftKey ? event.deltaY : 0;
    if (x < plot.left || (!zoomed() && (sideways || event.deltaY >= 0))) return;
    event.preventDefault();
    tip.hidden = true;
    if (sideways) panBy(timeAt(sideways * unit) - timeAt(0));
    else zoomBy(2 ** ((-event.deltaY * unit) / 240), timeAt(x));
  },
  { passive: false },
);

$("#in").addEventListener("click", () => zoomBy(2));
$("#out").addEventListener("click", () => zoomBy(1 / 2));
$("#whole").addEventListener("click", zoomOut);
