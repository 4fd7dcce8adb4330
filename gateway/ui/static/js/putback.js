// Restores saved form input after a reload, a crash, a login or an edit conflict. Input whose field no longer exists is
// shown as text.
import { entriesOf, hold, storageKeyOf, ownEntries, read, remove, takeOver, write } from "./device.js";
import { refresh } from "./refreshing.js";
import { addRow } from "./repeat.js";
import { SKIPPED, TICKED, answersOf, isFromHere, saveInput, same } from "./typed.js";

const MAX_ROWS = 30;

function addMissingRows(form, names) {
  for (const name of names) {
    const anyRow = `[name="${CSS.escape(name.replace(/\.\d+\./, ".__."))}"]`;
    const group = [...form.querySelectorAll("[data-repeat]")].find((each) => each.querySelector(":scope > template")?.content.querySelector(anyRow));
    for (let more = MAX_ROWS; group && more && !form.elements[name]; more -= 1) addRow(group);
  }
}

export function fill(form, name, values) {
  const left = [...values];
  for (const field of form.elements) {
    if (field.name !== name || field.matches(SKIPPED)) continue;
    if (field.matches(TICKED)) field.checked = values.includes(field.value);
    else if (field.options) for (const option of field.options) option.selected = values.includes(option.value);
    else field.value = left.shift() ?? "";
  }
}

// Restore a form's uploaded files, then refresh their state from the server, which drops deleted ones.
function restoreFiles(form, files) {
  const missing = files.filter((file) => !document.getElementById(`fil-${file.id}`));
  for (const file of missing) {
    const list = form.querySelector(`[data-field="${CSS.escape(file.field)}"] [data-kept]`);
    const row = document.createElement("li");
    const input = Object.assign(document.createElement("input"), { type: "hidden", name: file.field, value: file.id });
    const name = Object.assign(document.createElement("span"), { className: "name", textContent: file.name });
    Object.assign(row, { id: `fil-${file.id}`, className: "file" }).append(name, input);
    list?.append(row);
  }
  if (missing.length) refresh("[data-kept]");
  return missing.length > 0;
}

function noteOf(template, name, texts = []) {
  const note = document.getElementById(template).content.firstElementChild.cloneNode(true);
  note.querySelector("[data-text]")?.append(texts.join("\n\n"));
  note.querySelector("[data-discard]").addEventListener("click", () => {
    remove(name);
    location.replace(location.pathname + location.search);
  });
  return note;
}

function restore(form) {
  const name = storageKeyOf(form);
  const entry = read(name);
  if (!entry) return;
  const compared = "autosave" in form.dataset; // the server merges autosaved forms with others' changes
  addMissingRows(form, Object.keys(entry.answers));
  const there = answersOf(form);
  let changed = restoreFiles(form, entry.files);
  for (const [field, { now, before, text, labels = [] }] of Object.entries(entry.answers)) {
    if (there[field] && same(there[field].now, now)) continue;
    const othersWrote = text && !compared && there[field]?.now.some(Boolean) && !same(there[field].now, before);
    if (there[field] && !othersWrote) {
      fill(form, field, now);
      changed = true;
    } else {
      entry.left.push(...(text ? now.filter(Boolean) : labels));
      delete entry.answers[field];
    }
  }
  const refused = document.body.hasAttribute("data-refused");
  if (!changed && !refused && !entry.left.length) { // the server already has all of the input
    remove(name);
    return;
  }
  // Restore the original idempotency key or draft version, so that a submission that did arrive is not applied twice.
  const own = compared ? (changed ? ["version", "page"] : []) : ["key"];
  for (const each of own) if (entry[each] && form.elements[each]) form.elements[each].value = entry[each];
  if (refused) entry.sent = undefined;
  write(name, entry);
  if (changed) {
    for (let part = form.closest("details"); part; part = part.parentElement.closest("details")) part.open = true;
    form.dispatchEvent(new Event("change", { bubbles: true }));
  }
  if (entry.left.length) form.prepend(noteOf("typed-left", name, entry.left));
  if (changed && !compared) form.prepend(noteOf("typed-back", name));
}

// Show the unsent input of other forms that this form also submits. It is deleted once this form is accepted.
function carryOver(form) {
  for (const part of form.querySelectorAll("[data-carried-from]")) {
    const fields = [...part.querySelectorAll("[name]")];
    for (const [name, entry] of entriesOf(part.dataset.carriedFrom)) {
      for (const field of fields) field.defaultValue ||= entry.answers[field.name]?.now[0] ?? "";
      form.addEventListener("submit", () => write(name, { ...entry, key: form.elements.key.value, sent: "pressed" }));
    }
    part.hidden = !fields.some((field) => field.value);
  }
}

export function saveInputOnChange(root) {
  for (const form of root.querySelectorAll("form[method=post]:not([data-unkept])")) {
    if (form.dataset.typed) continue;
    form.dataset.typed = "1";
    for (const kind of ["input", "change", "save-now"]) form.addEventListener(kind, () => saveInput(form));
    hold(storageKeyOf(form));
    carryOver(form);
    restore(form);
  }
}

const formsHere = () => new Map([...document.querySelectorAll("form[data-typed]")].map((form) => [storageKeyOf(form), form]));

// Restore input for this page's forms that was left by a tab that has closed or navigated away.
export async function restoreFromOtherTabs() {
  const here = formsHere();
  const taken = await takeOver((name, entry) => here.has(name) || isFromHere(entry));
  for (const name of taken) if (here.has(name)) restore(here.get(name));
  showOrphanedInput(taken);
}

// Show saved input as text when its form is gone, for example because a colleague acted first.
export function showOrphanedInput(only) {
  if (document.querySelector("[data-shows-input]")) return;
  const here = formsHere(), refused = document.body.hasAttribute("data-refused");
  const above = document.querySelector("[data-focus]") ?? document.querySelector("main .crumbs");
  for (const [name, entry] of ownEntries()) {
    if (here.has(name) || !isFromHere(entry) || (only && !only.includes(name))) continue;
    const written = Object.values(entry.answers).filter((answer) => answer.text).flatMap((answer) => answer.now);
    const texts = [...entry.left, ...written].filter(Boolean);
    if (!texts.length) continue;
    // A submitted form may have arrived even without a response; a rejected one certainly was not applied.
    if (refused) write(name, { ...entry, sent: undefined });
    const note = noteOf(entry.sent && !refused ? "typed-unsure" : "typed-left", name, texts);
    if (above) above.after(note);
    else document.querySelector("main .wrap").prepend(note);
  }
}
