// Fills in names from Enhetsregisteret: in the registration form, and `x_name` for `x_orgnr` in a case form or its rows.
import { fetchFirm, lookUpFirm } from "./lookup.js";

const LENGTH = 9;
const NUMBER = /orgnr$/;
const statuses = new WeakMap();
const typedByUser = new WeakSet();

const digitsOf = (input) => input.value.replace(/\D/g, "");

function statusOf(number) {
  if (!statuses.has(number)) {
    const status = document.getElementById("name-lookup").content.firstElementChild.cloneNode();
    number.after(status);
    statuses.set(number, status);
  }
  return statuses.get(number);
}

function describe(found, texts) {
  if (found.source === "wrong" || found.source === "unavailable") return texts[found.source];
  return found.found ? `${texts.found} ${found.name}` : texts.none;
}

async function lookUp(number, name) {
  const digits = digitsOf(number);
  const status = statusOf(number);
  status.textContent = digits.length === LENGTH ? status.dataset.asking : "";
  if (digits.length !== LENGTH) return;
  const found = await fetchFirm(digits);
  if (digitsOf(number) !== digits) return;
  status.textContent = describe(found, status.dataset);
  if (typedByUser.has(name) && name.value) return;
  // A name fetched for the previous number must not stay beside an unknown one.
  if (!found.found && name.value !== name.dataset.found) return;
  name.value = name.dataset.found = found.found ? found.suggested_name || found.name : "";
  typedByUser.delete(name);
  name.dispatchEvent(new Event("input", { bubbles: true })); // triggers autosave
}

document.addEventListener("input", ({ target, isTrusted }) => {
  if (!isTrusted || !target.form) return;
  typedByUser.add(target);
  const name = NUMBER.test(target.name) && target.form.elements.namedItem(target.name.replace(NUMBER, "name"));
  if (name && document.getElementById("name-lookup")) lookUp(target, name);
});

lookUpFirm(document);
