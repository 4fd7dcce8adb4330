// Fills in the old meter's number from the register, or offers those that it may be, once the form knows its property.
// A typed or scanned number stays.
import { csrf, newKey } from "./requests.js";

export function fillOldMeter() {
  const note = document.querySelector("[data-meter-lookup]");
  if (!note) return;
  const input = note.parentElement.querySelector("input");
  const choices = note.parentElement.querySelector("[data-meter-choices]");
  const { form } = input;
  const read = (part) => [part, form.querySelector(`[data-property] [name$=".${part}"]`)?.value];
  let asked = "";
  const fill = (number) => {
    if (input.value && input.value !== input.dataset.suggested) return;
    input.value = input.dataset.suggested = number;
    note.hidden = !number;
    input.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const offer = (meters) => {
    choices.hidden = !meters.length;
    choices.lastElementChild.replaceChildren(...meters.map(({ number, flat }) => {
      const button = Object.assign(document.createElement("button"), { type: "button", className: "ds-button" });
      button.textContent = `${flat} …${number.slice(-4)}`;
      button.dataset.variant = "secondary";
      button.addEventListener("click", () => { input.value = ""; fill(number); });
      return button;
    }));
  };
  const lookUp = async () => {
    const place = form.querySelector("[data-property]") ? Object.fromEntries(["kommunenr", "gnr", "bnr", "fnr", "snr", "address"].map(read)) : JSON.parse(note.dataset.meterLookup);
    const numbers = ["gnr", "bnr", "fnr", "snr"].map((part) => [part, Number(place[part] ?? 0)]);
    const body = JSON.stringify({ property: { ...place, ...Object.fromEntries(numbers) } });
    if (body === asked || input.disabled) return;
    asked = body;
    if (input.dataset.suggested) fill("");
    offer([]);
    if (input.value || !(place.kommunenr && place.gnr && place.bnr && navigator.onLine)) return;
    const headers = { "Content-Type": "application/json", "X-CSRF-Token": csrf(), "Idempotency-Key": newKey() };
    const found = await fetch("/api/v1/meter-lookups", { method: "POST", headers, body }).then((answer) => answer.json()).catch(() => ({}));
    if (body !== asked) return;
    if (found.number) fill(found.number);
    offer(found.choices ?? []);
  };
  form.addEventListener("change", lookUp);
  input.addEventListener("input", () => { note.hidden ||= input.value !== input.dataset.suggested; });
  lookUp();
}
