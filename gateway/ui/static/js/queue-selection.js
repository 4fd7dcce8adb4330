// The queue's selected rows. The state is held here, because a live refresh replaces the table.
//
// A bulk action sends the version of each case that the user saw, and the server refuses a case that has changed since.
// A refresh must therefore not update the version of a row that is selected or was previewed.
const selected = new Map(); // case id → its version and caseworker when it was selected
const previewed = new Map(); // case id → the version that its preview showed

export const rows = () => [...document.querySelectorAll("#ko [data-row]")];
const boxOf = (row) => row.querySelector("[name=case_ids]");
const fieldOf = (row, name) => row.querySelector(`[name^="${name}."]`);

function setSelected(row, isSelected) {
  const id = row.dataset.row;
  if (!isSelected) selected.delete(id);
  else if (!selected.has(id)) selected.set(id, { token: fieldOf(row, "token").value, had: fieldOf(row, "had").value });
}

// Setting `defaultChecked` too stops refreshing.js from treating the box as unsaved input, which would pause refreshes.
function tick(box, checked) {
  box.checked = checked;
  box.defaultChecked = checked;
}

export function showSelection() {
  const form = document.getElementById("samlet");
  if (!form) return;
  const listed = new Set(rows().map((row) => row.dataset.row));
  for (const id of selected.keys()) if (!listed.has(id)) selected.delete(id);
  for (const row of rows()) {
    const { row: id, token } = row.dataset;
    const saved = selected.get(id);
    tick(boxOf(row), Boolean(saved));
    fieldOf(row, "token").value = saved?.token ?? previewed.get(id) ?? token;
    if (saved) fieldOf(row, "had").value = saved.had;
  }
  const all = document.getElementById("merk-alle");
  if (all) {
    tick(all, selected.size === listed.size);
    all.indeterminate = selected.size > 0 && !all.checked;
  }
  for (const button of form.querySelectorAll("[name=do]")) button.disabled = !selected.size;
  const status = document.getElementById("merket");
  const text = status.dataset.text.replace("@", selected.size);
  if (status.textContent !== text) status.textContent = text;
}

export function toggle(row) {
  if (!row || !boxOf(row)) return;
  setSelected(row, !selected.has(row.dataset.row));
  showSelection();
}

export function notePreviewed(id, version) {
  previewed.set(id, version);
  if (selected.has(id)) selected.get(id).token = version;
  showSelection();
}

export function watchSelection() {
  for (const row of rows()) if (boxOf(row)?.checked) setSelected(row, true);
  showSelection();
  document.addEventListener("change", ({ target }) => {
    if (!target.matches("#ko [type=checkbox]")) return;
    for (const row of target.id === "merk-alle" ? rows() : [target.closest("tr")]) setSelected(row, target.checked);
    showSelection();
  });
}
