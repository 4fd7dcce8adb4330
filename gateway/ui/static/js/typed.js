// Reads what somebody has typed in a form, and keeps it on the device with every change.
import { nameOf, read, remove, write } from "./device.js";

export const SKIPPED = "button, fieldset, object, output, [type=submit], [type=hidden], [type=file], [type=password], [autocomplete=one-time-code]";
export const TICKED = "[type=checkbox], [type=radio]";
export const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);
const clean = (text) => text.trim().replaceAll("\r\n", "\n");

// What a field says now, and what it said when the page came.
function valuesOf(field) {
  if (field.matches(TICKED)) return [field.checked, field.defaultChecked].map((ticked) => (ticked ? [field.value] : []));
  if (!field.options) return [[clean(field.value)], [clean(field.defaultValue)]];
  const first = [...field.options].filter((option) => option.defaultSelected);
  return [[...field.selectedOptions], first.length ? first : [...field.options].slice(0, 1)].map((chosen) => chosen.map((option) => option.value));
}

export function answersOf(form) {
  const answers = {};
  for (const field of form.elements) {
    if (!field.name || field.matches(SKIPPED)) continue;
    const [now, before] = valuesOf(field);
    const answer = (answers[field.name] ??= { now: [], before: [], text: !field.options && !field.matches(TICKED) });
    answer.now.push(...now);
    answer.before.push(...before);
  }
  return answers;
}

function filesOf(form) {
  return [...form.querySelectorAll("[data-kept] input[type=hidden]")].map((input) => (
    { field: input.name, id: input.value, name: input.closest("li").querySelector(".name").textContent.trim() }));
}

// One that is sent to its own page belongs to that page as it was asked for: the order form of another
// kind of work has the same path.
function homeOf(form) {
  const { pathname, search } = new URL(form.getAttribute("action") ?? location.pathname, location);
  return form.dataset.home ?? location.pathname + (pathname === location.pathname ? search : "");
}

export const isFromHere = ({ from }) => [location.pathname, location.pathname + location.search].includes(from);

// A choice alone is soon made again; text and files are kept, and the choices with them.
export function keep(form) {
  const name = nameOf(form);
  const entry = read(name) ?? {};
  const answers = {};
  for (const [field, answer] of Object.entries(answersOf(form))) {
    const known = entry.answers?.[field]; // a refused page brings it as if it had always stood there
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

// Tells the server which fields one has left alone: should a colleague have been first, the form comes
// again with what they saved in those. A refused page brings the names it was told.
export function nameUntouched(form) {
  if (!form.elements.seen) return;
  const known = form.elements.untouched ?? Object.assign(document.createElement("input"), { type: "hidden", name: "untouched" });
  const told = known.isConnected ? known.value.split(" ") : null;
  const asBefore = Object.entries(answersOf(form)).filter(([, { now, before }]) => same(now, before)).map(([name]) => name);
  known.value = asBefore.filter((name) => !told || told.includes(name)).join(" ");
  form.append(known);
}

export const isKept = (form) => read(nameOf(form)) !== null;
export const forget = (form) => remove(nameOf(form));

// The next page hears from the server whether it was taken in: `pressed`, or `left` with the page.
export function markSent(form, sent = "pressed") {
  const entry = read(nameOf(form));
  if (entry) write(nameOf(form), { ...entry, key: form.elements.key?.value, sent });
}
