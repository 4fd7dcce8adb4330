// What was typed stands in its form again after a reload, a crash, a login, or a refusal because
// somebody else was first. What has no field any more is shown as text.
import { hold, nameOf, ownEntries, read, remove, takeOver, write } from "./device.js";
import { refresh } from "./refreshing.js";
import { addRow } from "./repeat.js";
import { SKIPPED, TICKED, answersOf, isFromHere, keep, same } from "./typed.js";

const MOST_ROWS = 30;

function addMissingRows(form, names) {
  for (const name of names) {
    const anyRow = `[name="${CSS.escape(name.replace(/\.\d+\./, ".__."))}"]`;
    const group = [...form.querySelectorAll("[data-repeat]")].find((each) => each.querySelector(":scope > template")?.content.querySelector(anyRow));
    for (let more = MOST_ROWS; group && more && !form.elements[name]; more -= 1) addRow(group);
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

// The server says in what state each file is; one that is gone there is gone here.
function putBackFiles(form, files) {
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

function putBack(form) {
  const name = nameOf(form);
  const entry = read(name);
  if (!entry) return;
  const compared = "autosave" in form.dataset; // the server holds it against what others have saved
  addMissingRows(form, Object.keys(entry.answers));
  const there = answersOf(form);
  let changed = putBackFiles(form, entry.files);
  for (const [field, { now, before, text }] of Object.entries(entry.answers)) {
    if (there[field] && same(there[field].now, now)) continue;
    const othersWrote = text && !compared && there[field]?.now.some(Boolean) && !same(there[field].now, before);
    if (there[field] && !othersWrote) {
      fill(form, field, now);
      changed = true;
    } else {
      if (text) entry.left.push(...now.filter(Boolean));
      delete entry.answers[field];
    }
  }
  const refused = document.body.hasAttribute("data-refused");
  if (!changed && !refused && !entry.left.length) { // the server has it all
    remove(name);
    return;
  }
  // With the same key, what did arrive is not taken in twice.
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

export function keepTyped(root) {
  for (const form of root.querySelectorAll("form[method=post]:not([data-unkept])")) {
    if (form.dataset.typed) continue;
    form.dataset.typed = "1";
    for (const kind of ["input", "change", "save-now"]) form.addEventListener(kind, () => keep(form));
    hold(nameOf(form));
    putBack(form);
  }
}

const formsHere = () => new Map([...document.querySelectorAll("form[data-typed]")].map((form) => [nameOf(form), form]));

// A tab that was closed, or has gone on to another page, may have left words for a form of this one.
export async function putBackFromOtherTabs() {
  const here = formsHere();
  const taken = await takeOver((name, entry) => here.has(name) || isFromHere(entry));
  for (const name of taken) if (here.has(name)) putBack(here.get(name));
  showWhatHasNoForm(taken);
}

// A colleague was first, and the page has no such form any more.
export function showWhatHasNoForm(only) {
  const here = formsHere(), refused = document.body.hasAttribute("data-refused");
  const above = document.querySelector("[data-focus]") ?? document.querySelector("main .crumbs");
  for (const [name, entry] of ownEntries()) {
    if (here.has(name) || !isFromHere(entry) || (only && !only.includes(name))) continue;
    const written = Object.values(entry.answers).filter((answer) => answer.text).flatMap((answer) => answer.now);
    const texts = [...entry.left, ...written].filter(Boolean);
    if (!texts.length) continue;
    // One that was pressed may have arrived, though nobody heard it; a refused one has not.
    if (refused) write(name, { ...entry, sent: undefined });
    const note = noteOf(entry.sent && !refused ? "typed-unsure" : "typed-left", name, texts);
    if (above) above.after(note);
    else document.querySelector("main .wrap").prepend(note);
  }
}
