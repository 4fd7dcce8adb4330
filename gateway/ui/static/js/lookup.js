// Fills in a firm's name and municipality from Enhetsregisteret when an organisation number is entered.
const LENGTH = 9;
const PRIVATE = 11;

export async function fetchFirm(digits) {
  try {
    const answer = await fetch(`/api/v1/registry/${digits}`, { headers: { Accept: "application/json" } });
    if (answer.status === 422) return { source: "wrong" };
    return answer.ok ? await answer.json() : { source: "unavailable" };
  } catch {
    return { source: "unavailable" };
  }
}

function words(found, status) {
  if (found.source === "wrong") return status.wrongNumber;
  if (found.source === "unavailable") return status.away;
  if (!found.found) return status.none;
  const who = `${status.found} ${found.name}${found.address ? `, ${found.address}` : ""}`;
  if (!found.warnings.length) return who;
  const warningTexts = found.warnings.map((each) => status[each.replace(/_(.)/g, (_, letter) => letter.toUpperCase())]);
  return `${who}. ${status.warnings} ${warningTexts.join(", ")}. ${status.decides}`;
}

export function lookUpFirm(root) {
  const number = root.querySelector("[data-lookup]");
  if (!number || number.dataset.ready) return;
  number.dataset.ready = "1";
  const status = document.getElementById("oppslag");
  // Overwrite the typed name with the registered one, since letters and decisions use it. The user can edit it
  // afterwards.
  const fill = (id, value) => {
    const input = document.getElementById(id);
    if (!input || (!value && input.value !== input.dataset.found)) return;
    input.value = value;
    input.dataset.found = value;
    input.dispatchEvent(new Event("input", { bubbles: true })); // saves the value in browser storage
  };
  number.addEventListener("change", async () => {
    const digits = number.value.replace(/\D/g, "");
    if (digits.length === PRIVATE) status.textContent = status.dataset.private;
    else if (digits.length !== LENGTH) status.textContent = number.value.trim() ? status.dataset.wrongNumber : "";
    else {
      status.textContent = status.dataset.asking;
      const found = await fetchFirm(digits);
      status.textContent = words(found, status.dataset);
      fill("f-firm-name", found.found ? found.suggested_name || found.name : "");
      fill("f-firm-municipality", found.found ? found.municipality : "");
    }
  });
}
