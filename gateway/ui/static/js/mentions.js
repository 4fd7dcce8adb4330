// Suggests colleagues after "@" in an internal note. Choosing one inserts the full name, which the server matches.
const BEFORE_CARET = /(?:^|[^\p{L}\p{N}_.])@([^@\n]{0,40})$/u;
const MAX_SHOWN = 8;

export function suggestColleagues(list) {
  if (!list) return;
  const field = document.getElementById(list.dataset.mentions);
  const options = [...list.children];
  const typed = () => field.value.slice(0, field.selectionStart).match(BEFORE_CARET)?.[1];
  let shown = [];
  let active = 0;

  const show = (matches, at = 0) => {
    [shown, active] = [matches, at];
    for (const option of options) {
      option.hidden = !shown.includes(option);
      option.setAttribute("aria-selected", option === shown[active]);
    }
    list.hidden = !shown.length;
    if (shown.length) field.setAttribute("aria-activedescendant", shown[active].id);
    else field.removeAttribute("aria-activedescendant");
    shown[active]?.scrollIntoView({ block: "nearest" });
  };
  const choose = (option) => {
    const start = typed();
    if (start === undefined) return show([]);
    field.setRangeText(`${option.textContent} `, field.selectionStart - start.length, field.selectionStart, "end");
    return field.dispatchEvent(new Event("input", { bubbles: true }));
  };

  field.setAttribute("aria-autocomplete", "list");
  field.setAttribute("aria-controls", list.id);
  field.addEventListener("input", () => {
    const start = typed()?.toLowerCase();
    const fits = (option) => ` ${option.textContent.toLowerCase()}`.includes(` ${start}`);
    show(start === undefined ? [] : options.filter(fits).slice(0, MAX_SHOWN));
  });
  field.addEventListener("keydown", (event) => {
    if (!shown.length || event.ctrlKey || event.metaKey) return;
    const step = { ArrowDown: 1, ArrowUp: shown.length - 1 }[event.key];
    if (step !== undefined) show(shown, (active + step) % shown.length);
    else if (event.key === "Enter") choose(shown[active]);
    else if (event.key === "Escape") show([]);
    else return;
    event.preventDefault();
  });
  field.addEventListener("blur", () => show([]));
  list.addEventListener("mousedown", (event) => {
    event.preventDefault(); // keeps the focus and the caret in the field
    if (options.includes(event.target)) choose(event.target);
  });
}
