// A character counter for fields with `data-limit`. Unlike `maxlength`, it never truncates pasted text.
import { cleanLine, cleanText } from "./clean-text.js";

const NEAR = 20; // characters left
const SHORT_LIMIT = 60; // a shorter field shows its counter only when it is over the limit
const PAUSE_MS = 1000; // screen readers announce the count when typing pauses
const labels = document.getElementById("counter-status");
const numbers = new Intl.NumberFormat(document.documentElement.lang === "en" ? "en-GB" : "nb");
let timer = 0;

// The server counts the code points of the normalised text, and never normalises a password.
function charactersLeft(field) {
  const clean = field.tagName === "TEXTAREA" ? cleanText : cleanLine;
  return Number(field.dataset.limit) - [...(field.type === "password" ? field.value : clean(field.value))].length;
}

function counterOf(field) {
  const id = `${field.id}-count`;
  const known = document.getElementById(id);
  if (known) return known;
  const counter = Object.assign(document.createElement("p"), { id, className: "counter" });
  (field.parentElement.matches(".field") ? field : field.parentElement).after(counter);
  field.setAttribute("aria-describedby", `${field.getAttribute("aria-describedby") ?? ""} ${id}`.trim());
  return counter;
}

// Update a field's counter. Returns the text for screen readers, which is empty until the limit is near.
function update(field) {
  const count = charactersLeft(field);
  const isUrgent = count < 0 || (count <= NEAR && Number(field.dataset.limit) >= SHORT_LIMIT);
  const isShown = isUrgent || (field.tagName === "TEXTAREA" && field.value !== "");
  if (!isShown && !document.getElementById(`${field.id}-count`)) return "";
  const counter = counterOf(field);
  const label = count < 0 ? labels.dataset.over : labels.dataset.left;
  counter.textContent = isShown ? label.replace("@", numbers.format(Math.abs(count))) : "";
  counter.toggleAttribute("data-over", count < 0);
  return isUrgent ? counter.textContent : "";
}

function onInput({ target }) {
  if (!target.matches("[data-limit]")) return;
  const status = update(target);
  clearTimeout(timer);
  timer = setTimeout(() => { labels.textContent = status; }, PAUSE_MS);
}

// Block a submit with overlong text: a server rejection would drop the chosen files, and may come hours later if the
// phone is offline. Drafts are exempt, since they may hold unfinished answers.
function blockIfTooLong(event) {
  if (event.target.matches("[data-autosave]")) return;
  const field = [...event.target.querySelectorAll("[data-limit]")].find((each) => each.offsetParent && charactersLeft(each) < 0);
  if (!field) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  labels.textContent = update(field);
  field.focus();
  counterOf(field).scrollIntoView({ block: "nearest" });
}

export function countCharacters(root) {
  for (const field of root.querySelectorAll("[data-limit]")) update(field);
}

export function watchLimits() {
  document.addEventListener("input", onInput);
  document.addEventListener("change", ({ target }) => countCharacters(target)); // a script filled in the form
  document.addEventListener("submit", blockIfTooLong, true);
}
