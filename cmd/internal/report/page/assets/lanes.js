// A lane has a machine's faults as shaded spans, a band for each state that is shown, and at the
// bottom how many of the lines that pass the filters are its own.
const FAULT_ROW = 20, BAND = 17, ACTIVITY = 11;
const MOST_ARROWS = 120;
const TINTS = 6; // that the style sheet has for states

const lanes = run.machines.map((name, machine) => ({
  name,
  machine,
  faults: run.faults.filter((f) => f.machine === machine),
  marks: run.marks.filter((m) => rows.machine[m.row] === machine).sort((a, b) => a.lead - b.lead),
  tracks: [], // of the states that are shown
  activity: new Uint32Array(), // lines for each two pixels

  draw(g) {
    const dimmed = view.machines.size > 0 && !view.machines.has(machine);
    fill(g, ink("line"), 0, this.top, plot.right, 1);
    label(g, name, 0, this.top + 12, ink(dimmed ? "quiet" : "ink"), { room: plot.left - 8, weight: dimmed ? 400 : 600, size: 12 });
    for (const [i, { state }] of this.tracks.entries()) {
      label(g, state.name, plot.left - 8, this.bandTop(i) + 7, ink("quiet"), { room: plot.left - 12, align: "right", size: 10 });
    }
    clipped(g, () => {
      for (const f of this.faults) {
        const place = extent(f.at, f.until);
        if (place) shade(g, f.kind, place[0], this.top + 1, place[1], this.height - 1);
      }
      this.tracks.forEach((track, i) => drawTrack(g, track, this.bandTop(i)));
      this.drawActivity(g);
      if (dimmed) fill(g, ink("bg"), plot.left - 1, this.top + 1, plot.right, this.height - 1, 0.6);
    });
  },

  above(g) {
    let free = plot.left;
    for (const f of this.faults) {
      const place = extent(f.at, f.until);
      if (!place) continue;
      g.font = font(600);
      const inside = g.measureText(f.label).width + 14 < place[1] || place[1] > 60;
      const x = Math.max(place[0] + (inside ? 7 : place[1] + 5), free);
      if (x > place[0] + place[1] + 6) continue;
      const width = label(g, (inside ? "" : "← ") + f.label, x, this.top + 10, ink(f.kind), { room: plot.right - x, weight: 600, plate: ink("bg") });
      free = x + width + 10;
    }
    for (const m of this.marks) mark(g, m.kind, xOf(rows.at[m.row]), this.markY(), m.lead ? 5 : 3.5, true);
  },

  bandTop(i) {
    return this.top + FAULT_ROW + i * BAND;
  },

  markY() {
    return this.top + this.height - 7;
  },

  drawActivity(g) {
    const bottom = this.top + this.height;
    g.fillStyle = ink(filtering() ? "accent" : "activity");
    for (const [i, n] of this.activity.entries()) {
      const height = Math.min(ACTIVITY - 2, 2 + Math.log2(n));
      if (n) g.fillRect(plot.left + 2 * i, bottom - height, 1.5, height);
    }
  },

  probe(x, y) {
    const at = timeAt(x);
    const row = this.marks.findLast((m) => Math.hypot(xOf(rows.at[m.row]) - x, this.markY() - y) < 7)?.row;
    if (row !== undefined) return { lines: [textOf(row)], row };
    const faults = this.faults.filter((f) => xOf(f.at) - 2 <= x && x <= Math.max(xOf(f.until), xOf(f.at) + 3) + 1);
    const states = this.tracks.flatMap(({ state, at: starts, until, value }) => {
      const i = search(starts.length, (i) => starts[i] > at) - 1;
      return at <= until[i] ? [`${state.name} = ${state.values[value[i]]}, since ${instant(starts[i])}`] : [];
    });
    return { lines: [...faults.map((f) => `${f.text}: ${duration(f.until - f.at)} from ${instant(f.at)}`), ...states], machine };
  },
}));

// The values of a state get their tints in the order of how long they last.
for (const state of run.states) {
  const time = state.values.map(() => 0);
  for (const t of state.tracks) t.value.forEach((v, i) => (time[v] += t.until[i] - t.at[i]));
  state.tints = [];
  [...time.keys()].sort((a, b) => time[b] - time[a]).forEach((v, rank) => (state.tints[v] = rank % TINTS));
}

function drawTrack(g, { state, at, until, value }, top) {
  for (let i = search(at.length, (i) => until[i] >= view.from); at[i] <= view.to; i++) {
    const [x, width] = extent(at[i], until[i], 1.5);
    const tint = state.tints[value[i]];
    fill(g, ink("state" + tint), x, top, Math.max(width - 1, 1), BAND - 2);
    if (width > 24) label(g, state.values[value[i]], x + 6, top + 7, ink(tint === 1 ? "on-dark" : "ink"), { room: width - 10 });
  }
}

// lanePanels returns the lanes, with what the view changes of them.
function lanePanels() {
  const buckets = Math.max(1, Math.ceil((plot.right - plot.left) / 2) + 1);
  for (const lane of lanes) {
    lane.tracks = run.states.flatMap((state, i) => (view.states.has(i) ? state.tracks.filter((t) => t.machine === lane.machine).map((t) => ({ state, ...t })) : []));
    lane.height = FAULT_ROW + lane.tracks.length * BAND + ACTIVITY;
    lane.activity = new Uint32Array(buckets);
  }
  for (const row of inRange()) {
    const lane = lanes[rows.machine[row]];
    if (lane) lane.activity[(xOf(rows.at[row]) - plot.left) >> 1]++;
  }
  return lanes;
}

// drawMessages draws an arrow for each, at the time when it arrives, once there are few enough.
function drawMessages(g) {
  const messages = inRange().filter((row) => kindOf(row) === "message" || kindOf(row) === "lost");
  if (messages.length > Math.min(MOST_ARROWS, (plot.right - plot.left) / 6)) return;
  g.strokeStyle = g.fillStyle = ink("quiet");
  g.lineWidth = 1;
  g.globalAlpha = 0.75;
  for (const row of messages) {
    const x = Math.round(xOf(rows.at[row])) + 0.5;
    const [from, to] = [rows.machine[row], rows.to[row]].map((m) => lanes[m].markY() + 2);
    const sign = Math.sign(to - from);
    g.setLineDash(kindOf(row) === "lost" ? [2, 3] : []);
    g.beginPath();
    g.moveTo(x, from);
    g.lineTo(x, to);
    g.stroke();
    g.beginPath();
    if (kindOf(row) === "lost") shapes.rejected(g, x, to, 3);
    else polygon(g, x, to, 3, [[0, 0], [-1, -2 * sign], [1, -2 * sign]]);
    g.fill();
  }
}
