// Marking of deficiencies on a drawing. A mark is stored in an item of the deficiency letter as document, page, and x
// and y fractions from the top left. The firm sees it once the letter is sent.
import { shape, sizeOf } from "./pointing.js";
import { addRow } from "./repeat.js";

let open = false;

const letter = () => document.getElementById("f-missing");
const rows = () => [...(letter()?.querySelectorAll("[data-set]") ?? [])];
const placeIn = (row) => row.querySelector("[name$='.mark']");

function showPlace(row) {
  const place = placeIn(row), [file, page] = place.value.split(" ");
  place.parentElement.hidden = !place.value;
  place.parentElement.querySelector("a").search = place.value ? new URLSearchParams({ dokument: file, side: page }) : "";
}

function mark(file, page, x, y) {
  const row = rows().find((each) => !placeIn(each).value && !each.querySelector("textarea").value.trim()) ?? addRow(letter());
  const about = row.querySelector("[name$='.target']");
  if (!about.value && [...about.options].some((option) => option.value === file)) {
    about.value = file;
    row.querySelector("[name$='.code']").value = "replace_document"; // the document exists but is inadequate
    row.querySelector("[name$='.reason']").value = "incomplete";
  }
  placeIn(row).value = [file, page, x.toFixed(4), y.toFixed(4)].join(" ");
  letter().closest("details").open = true;
  row.querySelector("textarea").focus();
  placeIn(row).dispatchEvent(new Event("input", { bubbles: true }));
}

function draw(sheet) {
  const layer = sheet.querySelector("[data-marks]"), [width, height] = sizeOf(sheet);
  const { document: file, page } = sheet.querySelector("svg").dataset;
  const pins = rows().map((row, at) => [at + 1, ...placeIn(row).value.split(" ")]).filter((each) => each[1] === file && each[2] === page);
  layer.replaceChildren(...pins.map(([number, , , x, y]) => {
    const pin = shape("g", { transform: `translate(${x * width} ${y * height}) rotate(${-layer.dataset.turned}) scale(${layer.dataset.marks})` });
    pin.append(shape("circle", { r: 12 }), shape("text", { y: 5 }, number));
    return pin;
  }));
}

export function markPlaces(box) {
  const panel = box.querySelector("[data-marking]"), sheet = box.querySelector(".sheet");
  if (!panel || !letter()) return;
  panel.open = open;
  panel.addEventListener("toggle", () => { open = panel.open; });
  sheet.addEventListener("point", ({ detail: { x, y } }) => {
    const [width, height] = sizeOf(sheet), { document: file, page } = sheet.querySelector("svg").dataset;
    if (panel.open && x >= 0 && y >= 0 && x <= width && y <= height) mark(file, page, x / width, y / height);
  });
  draw(sheet);
}

// Redraw the marks when the letter changes. A mark is removed with its item, or by its own button.
export function followLetter(box) {
  const follow = () => {
    rows().forEach(showPlace);
    if (box.querySelector("[data-marks]")) draw(box.querySelector(".sheet"));
  };
  for (const change of ["input", "change"]) {
    document.addEventListener(change, (event) => { if (letter()?.closest("form").contains(event.target)) follow(); });
  }
  document.addEventListener("click", (event) => {
    const button = event.target.closest?.("[data-unmark]");
    if (!button) return;
    placeIn(button.closest("[data-set]")).value = "";
    button.closest("[data-set]").querySelector("textarea").focus();
    placeIn(button.closest("[data-set]")).dispatchEvent(new Event("input", { bubbles: true }));
  });
  follow();
}
