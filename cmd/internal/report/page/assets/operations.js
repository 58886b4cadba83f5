// Operations, as Jepsen plots them: each at the time when it began, as high as its latency on a
// logarithmic scale, with the faults shaded behind.
const operations = run.operations; // columns, in order of time
const results = ["ok", "rejected", "unknown"]; // the rarer ones are drawn last

const latencyOf = (i) => Math.max(operations.latency[i], 1);
const decades = operations.at.reduce(
  ([least, most], _, i) => [Math.min(least, Math.floor(Math.log10(latencyOf(i)))), Math.max(most, Math.floor(Math.log10(latencyOf(i))) + 1)],
  [Infinity, -Infinity],
);

const admits = (chosen, value) => chosen.size === 0 || chosen.has(value);

// shownOperations returns the indexes of those in the range that pass the filters.
function shownOperations() {
  const shown = [];
  for (let i = search(operations.at.length, (i) => operations.at[i] >= view.from); operations.at[i] <= view.to; i++) {
    const passes = admits(view.results, operations.results[operations.result[i]]) && admits(view.operations, operations.kind[i]);
    if (passes && (admits(view.machines, operations.machine[i]) || view.machines.has(run.clients))) shown.push(i);
  }
  return shown;
}

const operationsPanel = {
  height: 156,
  shown: [],

  yOf(latency) {
    const share = (Math.log10(latency) - decades[0]) / (decades[1] - decades[0]);
    return this.top + this.height - 20 - share * (this.height - 36);
  },

  draw(g) {
    fill(g, ink("line"), 0, this.top, plot.right, 1);
    if (plot.left > 100) title(g, this, "latency", this.top + 16);
    for (let n = decades[0]; n <= decades[1]; n++) {
      const y = Math.round(this.yOf(10 ** n));
      fill(g, ink("faint"), plot.left, y, plot.right - plot.left, 1);
      label(g, duration(10 ** n), plot.left - 8, y, ink("quiet"), { align: "right", size: 10 });
    }
    clipped(g, () => tintFaults(g, (f) => extent(f.at, f.until), this.top + 1, this.height - 1, 0.1));
    this.shown = shownOperations();
    const radius = this.shown.length > 3000 ? 1.4 : this.shown.length > 400 ? 2 : 2.8;
    for (const result of results) {
      const taken = new Set(); // pixels
      g.globalAlpha = result === "ok" ? 0.7 : 0.9;
      for (const i of this.shown) {
        if (operations.results[operations.result[i]] !== result) continue;
        const [x, y] = this.pointOf(i);
        if (taken.size < taken.add((x << 12) + Math.round(y - this.top)).size) mark(g, result, x, y, result === "ok" ? radius : radius + 0.6);
      }
    }
    g.globalAlpha = 1;
  },

  // The operations among the key lines have rings, and the selected one a line until its end.
  above(g) {
    for (const i of this.shown) {
      const row = operations.row[i];
      const selected = row >= 0 && row === view.selected;
      if (!selected && !keyRows.has(row)) continue;
      const [x, y] = this.pointOf(i);
      if (selected) fill(g, ink("ink"), x, y - 0.5, xOf(operations.at[i] + operations.latency[i]) - x, 1);
      g.beginPath();
      g.arc(x, y, 6, 0, 2 * Math.PI);
      g.strokeStyle = ink("ink");
      g.lineWidth = 1.25;
      g.stroke();
    }
  },

  pointOf(i) {
    return [xOf(operations.at[i]), this.yOf(latencyOf(i))];
  },

  probe(x, y) {
    let [nearest, least] = [-1, 10];
    for (const i of this.shown) {
      const [px, py] = this.pointOf(i);
      const distance = Math.hypot(px - x, py - y);
      if (distance < least) [nearest, least] = [i, distance];
    }
    if (nearest < 0) return null;
    const result = `${operations.results[operations.result[nearest]]} after ${duration(operations.latency[nearest])}`;
    return { lines: [run.texts[operations.text[nearest]], result], row: operations.row[nearest] };
  },
};
