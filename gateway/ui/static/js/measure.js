// Measuring on a plan. Two points make a line, and the typed length of the first line sets the scale.
import { pixel, shape } from "./pointing.js";

let plan = {};

const lengthOf = ([from, to]) => Math.hypot(to.x - from.x, to.y - from.y);

function inMetres(line) {
  const known = Number(plan.known.replace(",", "."));
  if (!(known > 0)) return "";
  const metres = (known * lengthOf(line)) / lengthOf(plan.lines[0]);
  return `${metres.toLocaleString(document.documentElement.lang, { maximumFractionDigits: metres < 10 ? 2 : 1 })} m`;
}

function shapesOf(line, px) {
  const [from, to] = line;
  const words = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 - 6 * px, "font-size": 16 * px, "stroke-width": 4 * px };
  return [
    shape("line", { x1: from.x, y1: from.y, x2: to.x, y2: to.y, "stroke-width": 2 * px }),
    ...line.map((end) => shape("circle", { cx: end.x, cy: end.y, r: 4 * px })),
    shape("text", words, inMetres(line)),
  ];
}

export function measure(box) {
  const panel = box.querySelector("[data-measure]"), sheet = box.querySelector(".sheet");
  if (!panel || !sheet) return;
  const layer = sheet.querySelector("[data-lines]"), known = panel.querySelector("input"), output = panel.querySelector("output");
  const { document: file, page } = sheet.querySelector("svg").dataset;
  if (plan.of !== `${file} ${page}`) plan = { of: `${file} ${page}`, lines: [], begun: null, known: "", open: plan.open };
  known.value = plan.known;
  panel.open = Boolean(plan.open);

  function draw() {
    const px = pixel(layer), shapes = plan.lines.flatMap((line) => shapesOf(line, px));
    if (plan.begun) shapes.push(shape("circle", { cx: plan.begun.x, cy: plan.begun.y, r: 4 * px }));
    layer.replaceChildren(...(panel.open ? shapes : []));
    output.textContent = plan.lines.length ? inMetres(plan.lines.at(-1)) : "";
  }

  panel.addEventListener("toggle", () => { plan.open = panel.open; draw(); });
  known.addEventListener("input", () => { plan.known = known.value; draw(); });
  panel.querySelector("button").addEventListener("click", () => {
    Object.assign(plan, { lines: [], begun: null, known: "" });
    known.value = "";
    draw();
  });
  sheet.addEventListener("point", ({ detail: point }) => {
    if (!panel.open) return;
    if (plan.begun) plan.lines.push([plan.begun, point]);
    plan.begun = plan.begun ? null : point;
    draw();
    if (plan.lines.length === 1 && !plan.begun && !plan.known) known.focus();
  });
  draw();
}
