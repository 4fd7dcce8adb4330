// In an order form, disables the times that are taken on the chosen day. For a shut-off, offers only those times for
// turning the water on that are not before it.
const day = document.querySelector("select[name=day]");
const turnOn = document.querySelector("[name=window_on]");
const [later, ...times] = turnOn?.options ?? [];

function offerTimes() {
  const taken = day.selectedOptions[0]?.dataset.taken.split(" ") ?? [];
  for (const radio of day.form.querySelectorAll("[name=window]")) {
    radio.disabled = taken.includes(radio.value);
    if (radio.disabled) radio.checked = false;
  }
  if (!turnOn) return;
  const shutOff = `${day.value}T${day.form.querySelector("[name=window]:checked")?.value ?? ""}`;
  const chosen = turnOn.value;
  // Options are removed, since Safari also shows hidden ones. A time that no longer fits stays selected, so that the
  // order is refused and not placed without it.
  turnOn.replaceChildren(later, ...times.filter(({ value }) => value >= shutOff || value === chosen));
  turnOn.value = chosen;
}

if (day) {
  day.form.addEventListener("change", offerTimes);
  offerTimes();
}
