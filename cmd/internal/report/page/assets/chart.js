// The chart is a stack of panels over one axis of time. A panel has a height, draws itself at its
// top, and may say what is at a point: lines of text, and a row of the timeline.
const chart = $("#chart");
const plot = { left: 0, right: 0, height: 0, panels: [] };

const xOf = (at) => plot.left + ((at - view.from) / (view.to - view.from)) * (plot.right - plot.left);
const timeAt = (x) => view.from + ((x - plot.left) / (plot.right - plot.left)) * (view.to - view.from);
const panelAt = (y) => plot.panels.find((p) => p.top <= y && y < p.top + p.height);

// extent returns the left end and the width of a span, or nothing if it is out of view. None is too short to see.
function extent(at, until, least = 3) {
  if (until < view.from || at > view.to) return null;
  const left = Math.max(xOf(at), plot.left - 2);
  return [left, Math.max(Math.min(xOf(until), plot.right + 2) - left, least)];
}

// clipped draws within the range of time.
function clipped(g, draw) {
  g.save();
  g.beginPath();
  g.rect(plot.left - 1, 0, plot.right - plot.left + 8, plot.height);
  g.clip();
  draw();
  g.restore();
}

// tintFaults colours the times of all faults. Those of one kind are one shape, so that a fault of
// several machines is no darker.
function tintFaults(g, extentOf, top, height, alpha) {
  g.globalAlpha = alpha;
  for (const kind in hatches) {
    g.beginPath();
    for (const place of run.faults.filter((f) => f.kind === kind).map(extentOf)) {
      if (place) g.rect(place[0], top, place[1], height);
    }
    g.fillStyle = ink(kind);
    g.fill();
  }
  g.globalAlpha = 1;
}

// ticks returns round times in the range, and their distance.
function ticks() {
  const least = Math.max(((view.to - view.from) * 84) / (plot.right - plot.left), run.events ? SECOND : 1);
  const step = [1, 2, 5, 10].map((n) => n * 10 ** Math.floor(Math.log10(least))).find((s) => s >= least);
  const all = [];
  for (let n = Math.ceil(view.from / step); n * step <= view.to; n++) all.push(n * step);
  return [all, step];
}

const title = (g, panel, text, y = panel.top + 12) => label(g, text, 0, y, ink("quiet"), { room: plot.left - 8 });

const axisPanel = {
  height: 24,
  draw(g) {
    const [all, step] = ticks();
    fill(g, ink("quiet"), plot.left, this.top, plot.right - plot.left, 1);
    title(g, this, run.events ? "event" : "time", this.top + 13);
    for (const at of all) {
      const text = instant(at, step) + (run.events ? "" : " s");
      const half = g.measureText(text).width / 2;
      fill(g, ink("quiet"), Math.round(xOf(at)), this.top, 1, 4);
      label(g, text, Math.min(xOf(at), plot.right + 8 - half), this.top + 13, ink("quiet"), { align: "center" });
    }
  },
};

// The steps of the scenario and the violation are flags at the top, with lines through all panels.
const flagsPanel = {
  height: 26,
  flags: [],
  draw(g) {
    title(g, this, run.events ? "" : "steps");
    const steps = run.steps.filter((s) => extent(s.at, s.at));
    let [free, limit] = [0, plot.right + 8];
    this.flags = [];
    if (run.violation?.at >= view.from) {
      const later = run.violation.at > view.to;
      const text = later ? `fails at ${instant(run.violation.at, SECOND / 10)}${run.events ? "" : " s"} →` : "✕ fails";
      g.font = font(600);
      const width = g.measureText(text).width + 12;
      limit = clamp(xOf(run.violation.at) - width / 2, plot.left, limit - width);
      this.flag(g, run.violation, text, limit, width, "bad", true);
    }
    for (const [i, step] of steps.entries()) {
      const text = String(step.event);
      const width = 11 + 7 * text.length;
      const x = Math.min(xOf(step.at) - width / 2, xOf(step.at) <= limit + 60 ? limit - width - 2 : Infinity);
      if (x < free && !step.needed) continue;
      this.flag(g, step, text, Math.max(x, free), width, "ink", step.needed);
      free = Math.max(x, free) + width + 1;
      const next = steps[i + 1] ? xOf(steps[i + 1].at) - 14 : Infinity;
      const room = Math.min(next, limit > free ? limit : plot.right) - free - 10;
      if (room > 50) label(g, step.text, free + 4, this.top + 12, ink(step.needed ? "ink" : "quiet"), { room });
    }
  },
  flag(g, of, text, x, width, style, filled) {
    g.beginPath();
    g.roundRect(x, this.top + 3.5, width, 17, 8.5);
    g.fillStyle = ink(filled ? style : "bg");
    g.strokeStyle = ink(filled ? style : "quiet");
    g.lineWidth = 1;
    g.fill();
    g.stroke();
    label(g, text, x + width / 2, this.top + 12, ink(filled ? "bg" : "ink"), { align: "center", weight: 600 });
    this.flags.push({ x, width, of });
  },
  lines(g) {
    const [top, height] = [this.top + 21, axisPanel.top - this.top - 21];
    for (const step of run.steps.filter((s) => extent(s.at, s.at))) {
      fill(g, ink("ink"), Math.round(xOf(step.at)), top, 1, height, step.needed ? 0.55 : 0.14);
    }
    if (run.violation && extent(run.violation.at, run.violation.at)) fill(g, ink("bad"), Math.round(xOf(run.violation.at)) - 1, top, 2, height);
  },
  probe(x) {
    const of = this.flags.find((f) => f.x <= x && x <= f.x + f.width)?.of;
    return of && { lines: [of.text + (of.needed ? " (needed)" : "")], row: of.row };
  },
};

const chancePanel = {
  height: 54,
  draw(g) {
    const bottom = this.top + this.height - 8;
    const yOf = (hits) => bottom - ((this.height - 14) * hits) / run.runs;
    title(g, this, "chance of", this.top + 19);
    title(g, this, "failure", this.top + 33);
    for (const hits of [0, run.runs]) fill(g, ink("line"), plot.left, Math.round(yOf(hits)), plot.right - plot.left, 1);
    clipped(g, () => {
      const line = new Path2D();
      const parts = run.chances.map((c, i) => [c, extent(c.at, run.chances[i + 1]?.at ?? run.end, 0)]).filter(([, e]) => e);
      for (const [c, [x, width]] of parts) {
        fill(g, ink("bad"), x, yOf(c.hits), width, bottom - yOf(c.hits), 0.1);
        line.lineTo(x, yOf(c.hits));
        line.lineTo(x + width, yOf(c.hits));
      }
      g.strokeStyle = ink("bad");
      g.lineWidth = 1.5;
      g.stroke(line);
      for (const [c, [x, width]] of parts) {
        const text = percent(c);
        g.font = font(600);
        if (g.measureText(text).width + 8 < width) label(g, text, x + 6, yOf(c.hits) + (2 * c.hits > run.runs ? 10 : -8), ink("bad"), { weight: 600 });
      }
    });
  },
  probe(x) {
    const c = run.chances.findLast((c) => c.at <= timeAt(x));
    return c && { lines: [`${c.hits} of ${run.runs} runs fail that are the same until here`] };
  },
};
const percent = (chance) => Math.floor((100 * chance.hits) / run.runs) + "%";

// The overview has the whole run, with the range on view as a frame that can be dragged.
const overviewPanel = {
  height: 22,
  xOf: (at) => plot.left + ((at - run.start) / (run.end - run.start)) * (plot.right - plot.left),
  timeAt: (x) => run.start + ((x - plot.left) / (plot.right - plot.left)) * (run.end - run.start),
  draw(g) {
    const [top, height] = [this.top + 5, 12];
    const range = (from, to) => [this.xOf(from), Math.max(this.xOf(to) - this.xOf(from), 2)];
    title(g, this, "whole run", top + 6);
    fill(g, ink("faint"), plot.left, top, plot.right - plot.left, height);
    tintFaults(g, (f) => range(f.at, f.until), top, height, 0.4);
    if (run.violation) fill(g, ink("bad"), this.xOf(run.violation.at) - 1, top, 2, height);
    const [x, width] = range(view.from, view.to);
    fill(g, ink("accent"), x, top - 2, width, height + 4, zoomed() ? 0.15 : 0);
    g.strokeStyle = ink(zoomed() ? "accent" : "line");
    g.lineWidth = 1.5;
    g.strokeRect(x, top - 2, width, height + 4);
  },
};

// The recovery lies behind all panels.
function drawRecovery(g) {
  const place = run.recovery && extent(run.recovery.at, run.recovery.until);
  if (!place) return;
  const top = flagsPanel.top + flagsPanel.height;
  clipped(g, () => {
    for (let y = top; y < axisPanel.top && run.recovery.at >= view.from; y += 6) fill(g, ink("good"), Math.round(place[0]), y, 1, 3);
    label(g, "faults are over", place[0] + 6, axisPanel.top - 9, ink("good"), { room: place[1] - 12, plate: ink("bg") });
  });
}

function drawChart() {
  const width = chart.clientWidth;
  plot.left = width < 560 ? 64 : 112;
  plot.right = width - 10;
  plot.panels = [flagsPanel, run.chances.length && chancePanel, ...lanePanels(), run.operations.at.length && operationsPanel, axisPanel, overviewPanel].filter(Boolean);
  plot.height = 0;
  for (const p of plot.panels) [p.top, plot.height] = [plot.height, plot.height + p.height];
  const g = surface($("canvas", chart), width, plot.height);
  for (const at of ticks()[0]) fill(g, ink("faint"), Math.round(xOf(at)), flagsPanel.height, 1, axisPanel.top - flagsPanel.height);
  for (const p of plot.panels) p.draw(g);
  clipped(g, () => drawMessages(g));
  flagsPanel.lines(g);
  drawRecovery(g);
  clipped(g, () => plot.panels.forEach((p) => p.above?.(g)));
  $("#range").textContent = `${run.events ? "events " : ""}${instant(Math.max(view.from, 0), ticks()[1] / 10)} to ${instant(view.to, ticks()[1] / 10)}${run.events ? "" : " s"}`;
  $("#whole").disabled = !zoomed();
}

painters.push(drawChart);
new ResizeObserver(() => chart.clientWidth !== plot.right + 10 && update()).observe(chart);
