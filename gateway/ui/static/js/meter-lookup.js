// Fills in the old meter's number from the register, once the form knows its property. A typed or scanned number stays.
import { csrf, newKey } from "./requests.js";

export function fillOldMeter() {
  const note = document.querySelector("[data-meter-lookup]");
  if (!note) return;
  const input = note.parentElement.querySelector("input");
  const { form } = input;
  const read = (part) => [part, form.querySelector(`[data-property] [name$=".${part}"]`)?.value];
  let asked = "";
  const fill = (number) => {
    if (input.value && input.value !== input.dataset.suggested) return;
    input.value = input.dataset.suggested = number;
    note.hidden = !number;
    input.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const lookUp = async () => {
    const place = form.querySelector("[data-property]") ? Object.fromEntries(["kommunenr", "gnr", "bnr", "address"].map(read)) : JSON.parse(note.dataset.meterLookup);
    const body = JSON.stringify({ property: { ...place, gnr: Number(place.gnr), bnr: Number(place.bnr) } });
    if (body === asked || input.disabled) return;
    asked = body;
    if (input.dataset.suggested) fill("");
    if (input.value || !(place.kommunenr && place.gnr && place.bnr && navigator.onLine)) return;
    const headers = { "Content-Type": "application/json", "X-CSRF-Token": csrf(), "Idempotency-Key": newKey() };
    const found = await fetch("/api/v1/meter-lookups", { method: "POST", headers, body }).then((answer) => answer.json()).catch(() => ({}));
    if (found.number && body === asked) fill(found.number);
  };
  form.addEventListener("change", lookUp);
  input.addEventListener("input", () => { note.hidden ||= input.value !== input.dataset.suggested; });
  lookUp();
}
