// In a shut-off order, offers only those times for turning the water on that are not before the chosen shut-off.
const select = document.querySelector("[name=window_on]");
const [later, ...times] = select.options;

function offerTimes() {
  const shutOff = select.form.querySelector("[name=window]:checked")?.value ?? "";
  const chosen = select.value;
  // Options are removed, since Safari also shows hidden ones. A time that no longer fits stays selected, so that the
  // order is refused and not placed without it.
  select.replaceChildren(later, ...times.filter(({ value }) => value >= shutOff || value === chosen));
  select.value = chosen;
}

select.form.addEventListener("change", offerTimes);
offerTimes();
