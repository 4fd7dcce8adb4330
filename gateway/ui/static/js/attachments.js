// Many files at once for a draft: they are listed with a guess at each one's attachment field, and uploaded by the
// fields (upload.js) when the user confirms or continues. Files that end up in no field are named until dismissed.
import { keyOf, read, remove, write } from "./device.js";
import { guessField } from "./file-kinds.js";

const note = document.querySelector("[data-left-out]");
const sorter = document.querySelector("[data-sorter]");
const form = document.querySelector("form[data-autosave]");
const waiting = new Map(); // the file of each row in the sorter

const KEY = keyOf(`left-out/${note.dataset.leftOut}`);
const attached = JSON.parse(note.dataset.attached);
let earlier = (read(KEY)?.names ?? []).filter((name) => !attached.includes(name));

// Store the names of all chosen files that are not attached, so that they are reported even if the page is closed.
function recordLeftOut() {
  const namesIn = (list) => [...(form?.querySelectorAll(`${list} [data-name]`) ?? [])].map((each) => each.textContent);
  const uploaded = namesIn("[data-kept]");
  earlier = earlier.filter((name) => !uploaded.includes(name));
  const names = [...new Set([...earlier, ...namesIn("[data-going]"), ...namesIn("[data-unsorted]")])];
  if (names.length) write(KEY, { names });
  else remove(KEY);
  note.hidden = !earlier.length;
  note.querySelector("ul").replaceChildren(...earlier.map((name) => Object.assign(document.createElement("li"), { textContent: name })));
}

function shownFields() {
  return [...form.querySelectorAll("[data-files]:not([hidden])")].map((box) => {
    const input = box.querySelector("input[type=file]");
    return { box, input, name: box.dataset.field, kind: box.dataset.kind, label: box.dataset.label, accept: input.accept };
  });
}

function addRows(files) {
  const fields = shownFields();
  for (const file of files) {
    const row = sorter.querySelector("template").content.firstElementChild.cloneNode(true);
    const select = row.querySelector("select");
    row.querySelector("[data-name]").textContent = file.name;
    select.setAttribute("aria-label", sorter.dataset.label.replace("@", () => file.name));
    select.append(...fields.map(({ label, name }) => new Option(label, name)));
    select.value = guessField(file, fields)?.name ?? "";
    row.querySelector("button").addEventListener("click", () => {
      (row.nextElementSibling?.querySelector("button") ?? sorter.querySelector("input")).focus();
      removeRow(row);
    });
    waiting.set(row, file);
    sorter.querySelector("[data-unsorted]").append(row);
  }
  sorter.querySelector("[data-attach]").hidden = !waiting.size;
  sorter.querySelector("[role=status]").textContent = waiting.size ? sorter.dataset.check : "";
}

function removeRow(row) {
  waiting.delete(row);
  row.remove();
  sorter.querySelector("[data-attach]").hidden = !waiting.size;
  if (!waiting.size) sorter.querySelector("[role=status]").textContent = "";
}

// Hand each file to its field. A file without a field, or whose field is full, stays in the list with the reason.
// Returns the first row that stayed for a reason that it had not shown before.
function attach() {
  const stayed = [];
  const fields = shownFields();
  for (const [row, file] of waiting) {
    const field = fields.find(({ name }) => name === row.querySelector("select").value);
    const taken = field?.box.querySelectorAll("[data-kept] .file, [data-going] .file:not([data-state=rejected])").length;
    if (field && taken < Number(field.box.dataset.most)) {
      field.box.dispatchEvent(new CustomEvent("take-file", { detail: file }));
      removeRow(row);
    } else {
      if (!row.dataset.state) stayed.push(row);
      row.dataset.state = "rejected";
      row.querySelector(".state").textContent = field ? field.box.dataset.full : sorter.dataset.noField;
    }
  }
  stayed[0]?.querySelector("select").focus();
  return stayed[0];
}

function setUpSorter() {
  const input = sorter.querySelector("input");
  const drop = sorter.querySelector(".drop");
  const takeChosen = () => {
    addRows([...input.files]);
    input.value = "";
  };
  input.addEventListener("change", takeChosen);
  takeChosen(); // files may have been chosen before this script loaded
  drop.addEventListener("dragover", (event) => { event.preventDefault(); drop.classList.add("over"); });
  drop.addEventListener("dragleave", () => drop.classList.remove("over"));
  drop.addEventListener("drop", (event) => {
    event.preventDefault();
    drop.classList.remove("over");
    addRows([...event.dataTransfer.files]);
  });
  sorter.querySelector("[data-attach]").addEventListener("click", () => {
    if (attach() || waiting.size) return;
    sorter.querySelector("[role=status]").textContent = sorter.dataset.done;
    input.focus();
  });
  // This runs before the form's own listeners, which then hold the submission until the uploads have finished.
  document.addEventListener("submit", (event) => {
    if (event.target !== form || !attach()) return;
    event.preventDefault();
    event.stopPropagation();
  }, { capture: true });
}

note.querySelector("button").addEventListener("click", () => {
  earlier = [];
  recordLeftOut();
  document.querySelector("main").focus();
});
const observer = new MutationObserver(recordLeftOut);
for (const list of document.querySelectorAll("[data-going], [data-unsorted]")) observer.observe(list, { childList: true });
if (sorter) setUpSorter();
recordLeftOut();
