// Picking standard texts in a case's forms. A tick writes the text into the form, where it can be edited, and removing
// the tick takes it out again. The checkboxes lose their names, so that the server does not add the text a second time.

const ITEM_FIELDS = ["code", "reason", "target", "text"];
const letter = () => document.getElementById("f-missing");
const rows = () => [...(letter()?.querySelectorAll("[data-set]") ?? [])];
const fieldIn = (row, name) => row.querySelector(`[name$='.${name}']`);
const announce = (field) => field.dispatchEvent(new Event("input", { bubbles: true }));

// Importing repeat.js here would split it into a chunk of its own, and cost every contractor page another request.
const requestFromGroup = (name) => letter().dispatchEvent(new Event(name));

function addRow() {
  requestFromGroup("add-row");
  return rows().at(-1);
}

// Find the row of an item: the one made from it, or one with its text that came from a draft or was restored.
function rowOf(encoded) {
  const text = new URLSearchParams(encoded).get("text");
  return rows().find((row) => row.dataset.item === encoded || fieldIn(row, "text").value === text);
}

function addItem(encoded) {
  const item = new URLSearchParams(encoded);
  const row = rows().find((each) => ["text", "target", "mark"].every((name) => !fieldIn(each, name).value.trim())) ?? addRow();
  for (const name of ITEM_FIELDS) fieldIn(row, name).value = item.get(name);
  row.dataset.item = encoded;
  announce(fieldIn(row, "text"));
  return row;
}

function removeItem(box) {
  const row = rowOf(box.value);
  if (!row) return;
  if (rows().length === 1) addRow(); // the form always has a row
  row.remove();
  requestFromGroup("renumber");
  announce(box);
}

function toggleText(box) {
  const area = box.form.elements[box.dataset.field], separator = area.name === "text" ? "\n\n" : "\n";
  const [before, ...after] = box.checked ? [area.value, box.value] : area.value.split(box.value);
  area.value = [before, ...after].map((part) => part.trim()).filter(Boolean).join(separator);
  const { outcome } = box.form.elements;
  const isCondition = ["conditions", "undocumented"].includes(area.name);
  if (box.checked && isCondition && outcome && ["", "approved"].includes(outcome.value)) outcome.value = "approved_with_conditions";
  announce(area);
}

// Tick exactly the texts that the form holds.
function showTicks(root) {
  for (const box of root.querySelectorAll("[data-pick-items] input")) {
    const row = rowOf(box.value);
    if (row) row.dataset.item = box.value;
    box.checked = Boolean(row);
  }
  for (const box of root.querySelectorAll("[data-pick-texts] input")) box.checked = box.form.elements[box.dataset.field].value.includes(box.value);
}

function takeOver() {
  for (const box of document.querySelectorAll(":is([data-pick-items], [data-pick-texts]) input[name]")) {
    box.dataset.field = box.name.replace("standard.", "");
    box.removeAttribute("name");
  }
  showTicks(document);
}

function askAbout(event) {
  const link = event.target.closest?.("a[data-item]");
  if (!link || !letter()) return;
  event.preventDefault();
  const row = rowOf(link.dataset.item) ?? addItem(link.dataset.item);
  for (let part = row.closest("details"); part; part = part.parentElement.closest("details")) part.open = true;
  fieldIn(row, "text").focus();
}

export function pickStandardTexts() {
  takeOver();
  document.body.addEventListener("htmx:after:process", takeOver);
  document.addEventListener("click", askAbout);
  document.addEventListener("change", ({ target }) => {
    if (target.closest("[data-pick-texts]")) toggleText(target);
    else if (target.closest("[data-pick-items]")) (target.checked ? addItem(target.value) : removeItem(target));
    else if (target.closest("form")) showTicks(target.closest("form"));
  });
}
