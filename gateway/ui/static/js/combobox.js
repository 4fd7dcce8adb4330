// An editable combobox with a list of suggestions, after the pattern in the ARIA Authoring Practices Guide. The focus
// stays in the input; the arrow keys move through the suggestions, Enter picks one and Escape closes the list.
let count = 0;

export class Combobox {
  // `onPick` receives the value of the picked suggestion. `onEnter` is called for Enter without a selection.
  constructor(input, list, { onPick, onEnter }) {
    Object.assign(this, { input, list, onPick, onEnter, values: [], at: -1 });
    count += 1;
    list.id = `suggestions${count}`;
    input.setAttribute("role", "combobox");
    input.setAttribute("aria-autocomplete", "list");
    input.setAttribute("aria-controls", list.id);
    this.close();
    input.addEventListener("keydown", (event) => this.press(event));
    input.addEventListener("blur", () => this.close());
    list.addEventListener("mousedown", (event) => event.preventDefault()); // the input keeps the focus
    list.addEventListener("click", (event) => this.pick([...list.children].indexOf(event.target.closest("li"))));
  }

  // Replace the suggestions, each given as `{ value, title, detail }`.
  suggest(suggestions) {
    this.values = suggestions.map(({ value }) => value);
    this.list.replaceChildren(...suggestions.map(({ title, detail }, at) => {
      const option = Object.assign(document.createElement("li"), { id: `${this.list.id}_${at}` });
      const span = (className, textContent) => Object.assign(document.createElement("span"), { className, textContent });
      option.setAttribute("role", "option");
      option.append(span("strong", title), " ", span("quiet", detail));
      return option;
    }));
    this.close();
    this.open();
  }

  open() {
    if (!this.values.length || document.activeElement !== this.input) return;
    this.list.hidden = false;
    this.input.setAttribute("aria-expanded", "true");
    this.list.firstElementChild.scrollIntoView({ block: "nearest" });
  }

  close() {
    this.list.hidden = true;
    this.input.setAttribute("aria-expanded", "false");
    this.select(-1);
  }

  select(at) {
    this.at = at;
    [...this.list.children].forEach((option, index) => option.setAttribute("aria-selected", String(index === at)));
    const option = this.list.children[at];
    if (option) this.input.setAttribute("aria-activedescendant", option.id);
    else this.input.removeAttribute("aria-activedescendant");
    option?.scrollIntoView({ block: "nearest" });
  }

  pick(at) {
    if (at < 0) return;
    this.close();
    this.onPick(this.values[at]);
  }

  press(event) {
    const { length } = this.values;
    if (event.key === "Enter" && this.at >= 0) this.pick(this.at);
    else if (event.key === "Enter") this.onEnter();
    else if (event.key === "Escape") this.close();
    else if (length && ["ArrowDown", "ArrowUp"].includes(event.key)) {
      this.open();
      this.select(event.key === "ArrowDown" ? (this.at + 1) % length : (this.at <= 0 ? length : this.at) - 1);
    } else return;
    event.preventDefault();
  }
}
