// Reads a form's input and saves it in browser storage on every change.
import { storageKeyOf, read, remove, write } from "./device.js";

export const SKIPPED = "button, fieldset, object, output, [type=submit], [type=hidden], [type=file], [type=password], [autocomplete=one-time-code]";
export const TICKED = "[type=checkbox], [type=radio]";
export const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);
const clean = (text) => text.trim().replaceAll("\r\n", "\n");

// Return a field's current and initial values.
function valuesOf(field) {
  if (field.matches(TICKED)) return [field.checked, field.defaultChecked].map((ticked) => (ticked ? [field.value] : []));
  if (!field.options) return [[clean(field.value)], [clean(field.defaultValue)]];
  const first = [...field.options].filter((option) => option.defaultSelected);
  return [[...field.selectedOptions], first.length ? first : [...field.options].slice(0, 1)].map((chosen) => chosen.map((option) => option.value));
}

// Describe a choice in a field that a reload removes, so that it can be shown as unsent.
function labelOf(field) {
  const chosen = field.selectedOptions?.[0] ?? field.labels[0];
  return `${field.closest("[data-added-field]").dataset.addedField}: ${chosen?.textContent.trim() ?? field.value}`;
}

export function answersOf(form) {
  const answers = {};
  for (const field of form.elements) {
    if (!field.name || field.matches(SKIPPED)) continue;
    const [now, before] = valuesOf(field);
    const answer = (answers[field.name] ??= { now: [], before: [], text: !field.options && !field.matches(TICKED) });
    answer.now.push(...now);
    answer.before.push(...before);
    if (!answer.text && now.length && field.closest("[data-added-field]")) (answer.labels ??= []).push(labelOf(field));
  }
  return answers;
}

function filesOf(form) {
  return [...form.querySelectorAll("[data-kept] input[type=hidden]")].map((input) => (
    { field: input.name, id: input.value, name: input.closest("li").querySelector(".name").textContent.trim() }));
}

// Return the URL of the page that a form belongs to. A form that posts to its own page includes the query, since order
// forms for different kinds of work share a path.
function homeOf(form) {
  const { pathname, search } = new URL(form.getAttribute("action") ?? location.pathname, location);
  return form.dataset.home ?? location.pathname + (pathname === location.pathname ? search : "");
}

export const isFromHere = ({ from }) => [location.pathname, location.pathname + location.search].includes(from);

// Save a form's input if it has text or files. Choices alone are quick to redo, and are not saved.
export function saveInput(form) {
  const name = storageKeyOf(form);
  const entry = read(name) ?? {};
  const answers = {};
  for (const [field, answer] of Object.entries(answersOf(form))) {
    const known = entry.answers?.[field]; // a rejected form renders the input as its initial values
    if (known || !same(answer.now, answer.before)) answers[field] = { ...answer, before: known?.before ?? answer.before };
  }
  const files = filesOf(form);
  const written = Object.values(answers).some((answer) => answer.text && !same(answer.now, answer.before));
  if (!written && !files.length && !entry.left?.length) { remove(name); return; }
  const { key, version, page } = form.elements;
  write(name, {
    answers, files, left: entry.left ?? [], from: homeOf(form),
    key: key?.value, version: version?.value, page: page?.value,
    sent: same(answers, entry.answers) && same(files, entry.files) ? entry.sent : undefined,
  });
}

// List the unchanged fields in `untouched`, so that after an edit conflict the server fills them with the other user's
// values. A redisplayed form carries the earlier list, which can only shrink.
export function listUntouched(form) {
  if (!form.elements.seen && !form.elements.version_token) return;
  const known = form.elements.untouched ?? Object.assign(document.createElement("input"), { type: "hidden", name: "untouched" });
  const previous = known.isConnected ? known.value.split(" ") : null;
  const asBefore = Object.entries(answersOf(form)).filter(([, { now, before }]) => same(now, before)).map(([name]) => name);
  known.value = asBefore.filter((name) => !previous || previous.includes(name)).join(" ");
  form.append(known);
}

export const hasSavedInput = (form) => read(storageKeyOf(form)) !== null;
export const discardInput = (form) => remove(storageKeyOf(form));

// Mark saved input as sent (`pressed`, or `left` on leaving the page). The next page checks if it was accepted.
export function markSent(form, sent = "pressed") {
  const entry = read(storageKeyOf(form));
  if (entry) write(storageKeyOf(form), { ...entry, key: form.elements.key?.value, sent });
}
