// What the parts of the chart draw with. A colour is never the only sign: faults have patterns,
// results have shapes, and states have their names.
let colours = new Map();
let patterns = new Map();
themed.push(() => {
  colours = new Map();
  patterns = new Map();
  update();
});

function ink(name) {
  if (!colours.has(name)) colours.set(name, colour("--" + name));
  return colours.get(name);
}

const family = getComputedStyle(document.body).fontFamily;
const font = (weight = 400, size = 11) => `${weight} ${size}px ${family}`;

// surface clears a canvas and gives it a size, in the pixels of CSS.
function surface(canvas, width, height) {
  canvas.width = Math.round(width * devicePixelRatio);
  canvas.height = Math.round(height * devicePixelRatio);
  canvas.style.width = width + "px";
  canvas.style.height = height + "px";
  const g = canvas.getContext("2d");
  g.scale(devicePixelRatio, devicePixelRatio);
  g.textBaseline = "middle";
  g.font = font();
  return g;
}

function fill(g, style, x, y, width, height, alpha = 1) {
  g.fillStyle = style;
  g.globalAlpha = alpha;
  g.fillRect(x, y, width, height);
  g.globalAlpha = 1;
}

// label writes text, shortened to a width, and returns the width that it takes.
function label(g, text, x, y, style, { room = Infinity, align = "left", weight = 400, size = 11, plate } = {}) {
  g.font = font(weight, size);
  let width = g.measureText((text = text.slice(0, 200))).width;
  if (width > room) {
    const fits = search(text.length, (n) => g.measureText(text.slice(0, n + 1) + "…").width > room);
    if (fits < 2) return 0;
    width = g.measureText((text = text.slice(0, fits) + "…")).width;
  }
  const left = x - width * { left: 0, center: 0.5, right: 1 }[align];
  if (plate) {
    g.fillStyle = plate;
    g.beginPath();
    g.roundRect(left - 3, y - 7, width + 6, 14, 3);
    g.fill();
  }
  g.fillStyle = style;
  g.fillText(text, left, y + 0.5);
  return width;
}

// The strokes of each kind of fault, in a tile of 8 by 8.
const hatches = {
  down: [[-2, 2, 2, -2], [-2, 6, 6, -2], [-2, 10, 10, -2], [2, 10, 10, 2], [6, 10, 10, 6]],
  paused: [[1.5, 0, 1.5, 8], [5.5, 0, 5.5, 8]],
  partitioned: [[-2, -2, 10, 10], [6, -2, 10, 2], [-2, 6, 2, 10]],
  network: [[1, 2, 3, 2], [5, 6, 7, 6]],
  disk: [[-2, -2, 10, 10], [-2, 10, 10, -2]],
  clock: [[0, 1.5, 8, 1.5], [0, 5.5, 8, 5.5]],
};

function hatch(g, kind) {
  if (!patterns.has(kind)) {
    const tile = make("canvas");
    const t = surface(tile, 8, 8);
    t.strokeStyle = ink(kind);
    for (const [x0, y0, x1, y1] of hatches[kind]) {
      t.moveTo(x0, y0);
      t.lineTo(x1, y1);
    }
    t.stroke();
    const pattern = g.createPattern(tile, "repeat");
    pattern.setTransform(new DOMMatrix().scale(8 / tile.width));
    patterns.set(kind, pattern);
  }
  return patterns.get(kind);
}

function shade(g, kind, x, y, width, height) {
  fill(g, ink(kind), x, y, width, height, 0.13);
  fill(g, hatch(g, kind), x, y, width, height, 0.4);
  fill(g, ink(kind), x, y, 1.5, height);
}

// The outline of each kind of mark, around a point.
const shapes = {
  ok: (g, x, y, r) => g.arc(x, y, r, 0, 2 * Math.PI),
  unknown: (g, x, y, r) => polygon(g, x, y, r * 1.4, [[0, -1], [0.95, 0.75], [-0.95, 0.75]]),
  rejected: (g, x, y, r) => polygon(g, x, y, r * 1.15, cross),
  finding: (g, x, y, r) => polygon(g, x, y, r * 1.3, [[0, -1], [1, 0], [0, 1], [-1, 0]]),
  value: (g, x, y, r) => g.rect(x - r * 0.9, y - r * 0.9, r * 1.8, r * 1.8),
};
const cross = [[0, -0.4], [0.6, -1], [1, -0.6], [0.4, 0], [1, 0.6], [0.6, 1], [0, 0.4], [-0.6, 1], [-1, 0.6], [-0.4, 0], [-1, -0.6], [-0.6, -1]];

function polygon(g, x, y, r, corners) {
  for (const [dx, dy] of corners) g.lineTo(x + r * dx, y + r * dy);
  g.closePath();
}

function mark(g, kind, x, y, r, halo) {
  g.beginPath();
  shapes[kind](g, x, y, r);
  if (halo) {
    g.strokeStyle = ink("bg");
    g.lineWidth = 3;
    g.stroke();
  }
  g.fillStyle = ink(kind);
  g.fill();
}

// The legend has a small canvas for each kind.
painters.push(() => {
  for (const canvas of $$("canvas[data-sign]")) {
    const kind = canvas.dataset.sign;
    if (kind in hatches) shade(surface(canvas, 20, 12), kind, 0, 0, 20, 12);
    else mark(surface(canvas, 12, 12), kind, 6, 6, 3.8);
  }
});
