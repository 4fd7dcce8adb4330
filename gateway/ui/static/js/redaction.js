// Dragging over a page marks an area to redact. Each area is a checkbox with the value "page,left,top,right,bottom".
const MIN_SIDE = 0.003;
const form = document.querySelector("form.redaction");

function place(box, [left = 0, top = 0, right = 1, bottom = 1]) {
  Object.assign(box.style, { left: `${left * 100}%`, top: `${top * 100}%`, width: `${(right - left) * 100}%`, height: `${(bottom - top) * 100}%` });
  return box;
}

function showAreas(page) {
  const sheet = page.querySelector(".redaction-page");
  const boxes = [...page.querySelectorAll("input:checked")].map((input) => place(document.createElement("span"), input.value.split(",").slice(1).map(Number)));
  sheet.replaceChildren(...sheet.querySelectorAll("img, svg"), ...boxes);
}

function addArea(page, sides) {
  const choices = page.querySelector(".choices");
  const choice = choices.firstElementChild.cloneNode(true);
  Object.assign(choice.querySelector("input"), { value: [page.dataset.page, ...sides.map((side) => side.toFixed(4))].join(), checked: true });
  choice.querySelector("span").textContent = `${form.dataset.areaLabel} ${choices.children.length}`;
  choices.append(choice);
}

function enableDrawing(page) {
  const sheet = page.querySelector(".redaction-page");
  const within = (value) => Math.min(1, Math.max(0, value));
  const pointOf = (event) => {
    const frame = sheet.querySelector("img").getBoundingClientRect();
    return [within((event.clientX - frame.left) / frame.width), within((event.clientY - frame.top) / frame.height)];
  };
  let start = null;
  const box = document.createElement("span");
  const sidesTo = (event) => {
    const [x, y] = pointOf(event);
    return [Math.min(start[0], x), Math.min(start[1], y), Math.max(start[0], x), Math.max(start[1], y)];
  };
  sheet.dataset.drawable = "";
  sheet.addEventListener("pointerdown", (event) => {
    if (event.button !== 0) return;
    start = pointOf(event);
    sheet.setPointerCapture(event.pointerId);
    sheet.append(place(box, sidesTo(event)));
  });
  sheet.addEventListener("pointermove", (event) => start && place(box, sidesTo(event)));
  sheet.addEventListener("pointerup", (event) => {
    const sides = start && sidesTo(event);
    if (sides && sides[2] - sides[0] > MIN_SIDE && sides[3] - sides[1] > MIN_SIDE) addArea(page, sides);
  });
  sheet.addEventListener("lostpointercapture", () => {
    start = null;
    showAreas(page);
  });
}

for (const page of form.querySelectorAll("[data-page]")) {
  enableDrawing(page);
  showAreas(page);
  page.addEventListener("change", () => showAreas(page));
}
form.querySelector("[data-drag-help]").hidden = false;
