// In-page property lookup at Kartverket. Without JavaScript, the same button submits the form instead.
import "./place.js";

const PARTS = ["kommunenr", "gnr", "bnr"];
const SEARCH_RADIUS = 300; // search radius in metres

function inputOf(row, part) {
  return row.querySelector(`input[name$=".${part}"]`);
}

function numbersOf(row) {
  const numbers = PARTS.map((part) => inputOf(row, part).value.trim());
  return numbers.every(Boolean) ? numbers.join("/") : "";
}

function query(row) {
  const words = inputOf(row, "address").value.trim();
  if (words) return new URLSearchParams({ q: words });
  const numbers = PARTS.map((part) => [part, inputOf(row, part).value.trim()]);
  if (numbers.every(([, value]) => value)) return new URLSearchParams(numbers);
  const [lat, lon] = inputOf(row, "position").value.split(", ");
  return lon ? new URLSearchParams({ lat, lon, radius: SEARCH_RADIUS }) : null;
}

async function search(parameters) {
  try {
    const answer = await fetch(`/api/v1/addresses?${parameters}`, { headers: { Accept: "application/json" }, credentials: "same-origin" });
    if (answer.status === 422) return { source: "kartverket", items: [], total: 0 };
    return answer.ok ? await answer.json() : { source: "unavailable" };
  } catch {
    return { source: "unavailable" };
  }
}

function fill(row, box, hit) {
  for (const part of [...PARTS, "fnr"]) {
    const value = hit.property[part];
    inputOf(row, part).value = part === "fnr" && !value ? "" : value;
  }
  inputOf(row, "address").value = inputOf(row, "found").value = hit.address;
  inputOf(row, "position").value = hit.lat && hit.lon ? `${hit.lat}, ${hit.lon}` : "";
  markFound(row);
  const list = box.querySelector("[data-hits]");
  list.hidden = true;
  list.replaceChildren();
  box.querySelector("[data-said]").textContent = box.dataset.filled;
  box.querySelector("[data-look]").focus();
  row.dispatchEvent(new Event("change", { bubbles: true }));
}

// Record which cadastral number the coordinates belong to, so that changing the number clears them.
function markFound(row) {
  const position = inputOf(row, "position").value;
  const numbers = numbersOf(row);
  inputOf(row, "point").value = position && numbers ? `${position.replace(", ", ",")}@${numbers}` : "";
}

function normalisedValue(row, part) {
  return inputOf(row, part).value.toLowerCase().split(/\s+/).filter(Boolean).join(" ");
}

// Clear the cadastral number and coordinates if the address no longer matches the one that was looked up.
function clearIfAddressChanged(row) {
  const [found, written] = [normalisedValue(row, "found"), normalisedValue(row, "address")];
  if (!found || !written || written === found) return;
  for (const part of [...PARTS, "fnr", "snr", "position", "point", "found"]) inputOf(row, part).value = "";
  const box = row.querySelector("[data-addresses]");
  box.querySelector("[data-said]").textContent = box.dataset.emptied;
}

function syncLookupFields(row, changed) {
  const found = inputOf(row, "point").value;
  if (PARTS.some((part) => changed === inputOf(row, part))) inputOf(row, "found").value = ""; // edited manually
  if (changed === inputOf(row, "address")) clearIfAddressChanged(row);
  else if (changed === inputOf(row, "position")) markFound(row);
  else if (found && !found.endsWith(`@${numbersOf(row)}`)) inputOf(row, "position").value = inputOf(row, "point").value = "";
}

function show(row, box, answer) {
  const list = box.querySelector("[data-hits]");
  const status = box.querySelector("[data-said]");
  const hits = answer.items ?? [];
  list.replaceChildren(...hits.map((hit) => {
    const line = box.querySelector("[data-hit]").content.cloneNode(true);
    const place = hit.property;
    line.querySelector("[data-address]").textContent = hit.address;
    line.querySelector("[data-town]").textContent = `${hit.postcode} ${hit.town}`;
    line.querySelector("[data-numbers]").textContent = `${place.kommunenr}-${place.gnr}/${place.bnr}${place.fnr ? `/${place.fnr}` : ""}`;
    line.querySelector("button").addEventListener("click", () => fill(row, box, hit));
    return line;
  }));
  list.hidden = hits.length === 0;
  if (answer.source === "unavailable") status.textContent = box.dataset.away;
  else if (!hits.length) status.textContent = box.dataset.none;
  else status.textContent = answer.total > hits.length ? `${box.dataset.found} ${box.dataset.more}` : box.dataset.found;
}

async function lookUp(row) {
  const box = row.querySelector("[data-addresses]");
  const parameters = query(row);
  if (!parameters) { show(row, box, { items: [], total: 0 }); box.querySelector("[data-said]").textContent = box.dataset.nothing; return; }
  box.querySelector("[data-said]").textContent = box.dataset.asking;
  show(row, box, await search(parameters));
}

document.addEventListener("click", (event) => {
  const button = event.target.closest("[data-look]");
  if (!button) return;
  event.preventDefault();
  lookUp(button.closest("[data-set]"));
});
document.addEventListener("change", (event) => {
  const row = event.target.closest?.("[data-spot]");
  if (row && event.target !== row) syncLookupFields(row, event.target);
}, { capture: true });
document.addEventListener("located", (event) => {
  if (!inputOf(event.target, "address").value && !numbersOf(event.target)) lookUp(event.target);
});
