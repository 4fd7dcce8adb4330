// Repeating groups (properties, missing items): adds and removes rows without a round trip.
function renumber(group) {
  const sets = [...group.querySelectorAll("[data-set]")];
  sets.forEach((set, at) => {
    for (const element of set.querySelectorAll("[name], [id], [for], [aria-describedby]")) {
      for (const attribute of ["name", "id", "for", "aria-describedby"]) {
        const value = element.getAttribute(attribute);
        // An attribute may hold several IDs; the first number in each is the row index.
        if (value) element.setAttribute(attribute, value.replace(/(\S*?[.-])(?:\d+|__)([.-]\S*)/g, `$1${at}$2`));
      }
    }
    const number = set.querySelector("[data-number]");
    if (number) number.textContent = String(at + 1);
    const remove = set.querySelector("[data-remove]");
    if (remove) {
      remove.hidden = sets.length === 1;
      if (remove.value) remove.value = remove.value.replace(/:(\d+|__)$/, `:${at}`);
    }
  });
  const add = group.querySelector("[data-add]");
  if (add) add.hidden = group.dataset.most !== undefined && sets.length >= Number(group.dataset.most);
}

export function addRow(group) {
  const sets = group.querySelectorAll("[data-set]");
  // `:scope >` is needed because rows may contain their own templates.
  sets[sets.length - 1].after(group.querySelector(":scope > template").content.cloneNode(true));
  renumber(group);
  return group.querySelectorAll("[data-set]")[sets.length];
}

export function repeatGroups(root) {
  for (const group of root.querySelectorAll("[data-repeat]")) {
    if (group.dataset.ready) continue;
    group.dataset.ready = "1";
    group.addEventListener("add-row", () => addRow(group));
    group.addEventListener("renumber", () => renumber(group));
    group.addEventListener("click", (event) => {
      const add = event.target.closest("[data-add]");
      const remove = event.target.closest("[data-remove]");
      if (add) {
        event.preventDefault();
        addRow(group).querySelector("input:not([type=hidden]), textarea, select")?.focus();
      } else if (remove) {
        event.preventDefault();
        const form = group.closest("form");
        remove.closest("[data-set]").remove();
        renumber(group);
        group.querySelector("[data-add]")?.focus();
        form?.dispatchEvent(new Event("change", { bubbles: true }));
      }
    });
    renumber(group);
  }
}
