// Picking a point in the document viewer, by click or with the arrow keys and Enter.
// The open tool receives a `point` event in page units, which do not depend on zoom or rotation.
const NS = "http://www.w3.org/2000/svg";
const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
let cross = {};

export function shape(name, attributes, words = "") {
  const made = document.createElementNS(NS, name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.textContent = words;
  return made;
}

// Return the size of one screen pixel in page units.
export function pixel(layer) {
  const to = layer.getScreenCTM();
  return 1 / Math.hypot(to.a, to.b);
}

export function sizeOf(sheet) {
  const picture = sheet.querySelector("image");
  return ["width", "height"].map((side) => Number(picture.getAttribute(side)));
}

export function pointAt(box) {
  const sheet = box.querySelector(".sheet"), layer = sheet?.querySelector("[data-cross]");
  if (!layer) return;
  const [width, height] = sizeOf(sheet), { document: file, page } = sheet.querySelector("svg").dataset;
  if (cross.of !== `${file} ${page}`) cross = { of: `${file} ${page}`, x: width / 2, y: height / 2 };
  const isOn = () => box.querySelector("[data-points][open]") !== null;

  function draw() {
    const px = pixel(layer), arm = 12 * px, { x, y } = cross;
    const lines = shape("path", { d: `M${x - arm} ${y}h${2 * arm}M${x} ${y - arm}v${2 * arm}`, "stroke-width": px });
    layer.replaceChildren(...(isOn() && document.activeElement === sheet ? [lines] : []));
  }

  function take(x, y) {
    cross = { ...cross, x, y };
    draw();
    sheet.dispatchEvent(new CustomEvent("point", { detail: { x, y } }));
  }

  sheet.addEventListener("click", (event) => {
    if (!isOn()) return;
    const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(layer.getScreenCTM().inverse());
    take(x, y);
  });
  sheet.addEventListener("keydown", (event) => {
    if (!isOn() || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === "Enter") take(cross.x, cross.y);
    else if (ARROWS[event.key]) {
      const [right, down] = ARROWS[event.key], step = (width / 1000) * (event.shiftKey ? 20 : 1);
      cross = { ...cross, x: cross.x + right * step, y: cross.y + down * step };
      draw();
    } else return;
    event.preventDefault();
  });
  for (const change of ["focus", "blur"]) sheet.addEventListener(change, draw);
}
