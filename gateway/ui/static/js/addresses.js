// The property field: suggestions while typing, the address nearest to a position, and one line once chosen.
// Without JavaScript, the server looks the address up when the form is submitted.
import { Combobox } from "./combobox.js";
import "./place.js";

const NUMBERS = ["kommunenr", "gnr", "bnr"];
const FINER = ["fnr", "snr"];
const RADIUS_METRES = 300;
const MIN_LENGTH = 3;
const DEBOUNCE_MS = 200;
const TIMEOUT_MS = 10000;
const UNAVAILABLE = { source: "unavailable", items: [], total: 0 };
const fields = new WeakMap();

async function search(parameters) {
  try {
    const query = new URLSearchParams({ ...parameters, local: true });
    const answer = await fetch(`/api/v1/addresses?${query}`, { headers: { Accept: "application/json" }, signal: AbortSignal.timeout(TIMEOUT_MS) });
    if (answer.status === 422) return { ...UNAVAILABLE, source: "kartverket" };
    return answer.ok ? await answer.json() : UNAVAILABLE;
  } catch {
    return UNAVAILABLE;
  }
}

const normalised = (text) => text.toLowerCase().split(/\s+/).filter(Boolean).join(" ");
const capitalised = (name) => name.toLowerCase().replace(/(?<=^|[\s-])\p{L}/gu, (letter) => letter.toUpperCase());

// Collapsing moves the page's content, so it waits until the mouse button is up and the click has reached its target.
let press = { target: null, done: Promise.resolve() };
document.addEventListener("mousedown", ({ target }) => {
  press = { target, done: new Promise((done) => document.addEventListener("mouseup", () => setTimeout(done), { once: true })) };
}, { capture: true });
document.addEventListener("keydown", () => { press = { target: null, done: Promise.resolve() }; }, { capture: true });

class PropertyField {
  constructor(box) {
    this.box = box;
    this.words = box.dataset;
    this.editor = box.querySelector("[data-editor]");
    this.summary = this.editor.querySelector("summary");
    this.address = this.input("address");
    this.latest = null; // the search for the current text: `{ q, answer }`, where `answer` is a promise
    this.isEdited = false; // whether the text has changed since the last choice
    this.isManual = false; // whether the user typed the numbers, which only an explicit choice may replace
    this.combobox = new Combobox(this.address, box.querySelector("[role=listbox]"), {
      onPick: (hit) => this.choose(hit) && this.collapse(),
      onEnter: () => this.confirm(),
    });
    this.address.addEventListener("input", () => this.typed());
    this.address.addEventListener("blur", () => this.left());
    this.address.form?.addEventListener("change", () => this.showLine()); // also after input is restored
    box.addEventListener("change", ({ target }) => this.changed(target), { capture: true });
    box.addEventListener("located", () => this.chooseNearest());
    box.addEventListener("pointed", () => this.numbers || this.chooseNearest({ collapse: false }));
    this.summary.addEventListener("click", (event) => { event.preventDefault(); this.expand(); });
    this.showLine();
  }

  input(part) {
    return this.box.querySelector(`input[name$=".${part}"]`);
  }

  // The cadastral number as `4601/164/123`; empty while it is incomplete.
  get numbers() {
    const numbers = NUMBERS.map((part) => this.input(part).value.trim());
    return numbers.every(Boolean) ? numbers.join("/") : "";
  }

  line(place) {
    const finer = FINER.filter((part) => Number(place[part])).map((part) => ` ${part}. ${place[part]}`).join("");
    return `${this.words.line.replace("@", place.gnr).replace("#", place.bnr)}${finer} (${place.kommunenr})`;
  }

  showLine() {
    const place = Object.fromEntries([...NUMBERS, ...FINER].map((part) => [part, this.input(part).value.trim()]));
    this.summary.hidden = !this.numbers;
    this.editor.open ||= !this.numbers;
    this.summary.querySelector("[data-address]").textContent = this.address.value;
    this.summary.querySelector("[data-numbers]").textContent = this.numbers && this.line(place);
  }

  // Show a message under the field, and have screen readers announce it, or `announced` in its place.
  say(shown, announced = shown) {
    const said = this.box.querySelector("[data-said]");
    said.textContent = shown;
    said.className = "quiet";
    this.box.querySelector("[data-announced]").textContent = announced;
  }

  typed() {
    clearTimeout(this.timer);
    this.isEdited = true;
    this.latest = null;
    this.combobox.select(-1);
    for (const listed of this.box.querySelectorAll("[data-listed]")) listed.remove();
    this.box.querySelector("[data-note]").textContent = "";
    const [found, written] = [this.input("found").value, this.address.value].map(normalised);
    if (found && written && written !== found) { // the numbers belong to the previous address
      for (const part of [...NUMBERS, ...FINER, "position", "point", "found"]) this.input(part).value = "";
    }
    if (written.length >= MIN_LENGTH) this.timer = setTimeout(() => this.lookUp(), DEBOUNCE_MS);
    else this.combobox.suggest([]);
    this.say("");
  }

  // Search for the current text and suggest the hits. Resolves to null if the text changes meanwhile.
  async lookUp() {
    clearTimeout(this.timer);
    const isNew = !this.latest;
    const answering = (this.latest ??= search({ q: this.address.value.trim() }));
    const answer = await answering;
    if (this.latest !== answering) return null;
    if (answer.source === "unavailable") this.latest = null; // the next attempt asks again
    if (isNew) this.show(answer);
    return answer;
  }

  show({ source, items, total }) {
    this.suggest(items);
    const more = total > items.length ? ` ${this.words.more}` : "";
    if (source === "unavailable") {
      this.say(this.words.away);
      if (!this.box.hasAttribute("data-found-later")) this.box.querySelector("[data-manual]").open = true;
    } else if (items.length) this.say("", this.words.found.replace("@", items.length) + more);
    else this.say(this.words.none);
  }

  suggest(hits) {
    this.combobox.suggest(hits.map((hit) => ({
      value: hit,
      title: hit.address || this.line(hit.property),
      detail: [hit.address ? `${capitalised(hit.town)}, ${this.line(hit.property)}` : this.words.noAddress, !hit.served && this.words.unserved].filter(Boolean).join(". "),
    })));
  }

  // Choose the hit that the text names exactly, if there is one. Resolves to whether a property was chosen.
  async chooseExact() {
    if (!this.isEdited || this.address.value.trim().length < MIN_LENGTH) return false;
    const answer = await this.lookUp();
    const isSending = this.address.form?.dataset.sending; // the server then looks the address up
    return Boolean(answer?.exact && !this.isManual && !isSending && this.choose(answer.items[0]));
  }

  async confirm() {
    if ((await this.chooseExact()) || (this.numbers && !this.isEdited)) this.collapse();
    else this.combobox.open();
  }

  async left() {
    if (!document.hasFocus()) return; // the user switched to another app, perhaps to read the rest of the address
    const { target } = press;
    const staysHere = target !== this.address && this.editor.contains(target);
    await press.done;
    if (!(await this.chooseExact())) return;
    await press.done;
    if (!staysHere) this.collapse();
  }

  async chooseNearest({ collapse = true } = {}) {
    if (this.isManual && this.numbers) return; // the position belongs to the typed numbers
    const [lat, lon] = this.input("position").value.split(", ");
    clearTimeout(this.timer);
    this.say(this.words.asking);
    const answering = (this.latest = search({ lat, lon, radius: RADIUS_METRES }));
    const { source, items } = await answering;
    if (this.latest !== answering) return;
    this.latest = null;
    if (!items.length) this.say(source === "unavailable" ? this.words.away : this.words.noneNear);
    if (!items.length || !this.choose(items[0])) return;
    this.suggest(items); // the neighbours are offered if the user changes the address
    const note = this.words.nearest.replace("@", Math.round(items[0].metres));
    this.box.querySelector("[data-note]").textContent = note;
    this.box.querySelector("[data-announced]").append(` ${note}`);
    if (collapse) this.collapse();
  }

  // Fill in a hit, or explain that the utility does not serve it. Returns whether it was filled in.
  choose(hit) {
    if (!hit.served) {
      const municipality = capitalised(hit.municipality) || hit.property.kommunenr;
      this.say(this.words.outside.replace("#", municipality).replace("@", hit.address || this.line(hit.property)));
      this.box.querySelector("[data-said]").className = "wrong";
      return false;
    }
    clearTimeout(this.timer);
    Object.assign(this, { latest: null, isEdited: false, isManual: false });
    this.combobox.suggest([]);
    for (const part of [...NUMBERS, ...FINER]) this.input(part).value = hit.property[part] || "";
    this.address.value = this.input("found").value = hit.address;
    this.input("position").value = hit.lat && hit.lon ? `${hit.lat}, ${hit.lon}` : "";
    this.input("position").dispatchEvent(new Event("change", { bubbles: true }));
    for (const stale of this.box.querySelectorAll("[data-listed], .field > .wrong")) stale.remove();
    for (const marked of this.box.querySelectorAll("[data-wrong], [aria-invalid]")) {
      marked.removeAttribute("data-wrong");
      marked.removeAttribute("aria-invalid");
    }
    this.box.querySelector("[data-note]").textContent = "";
    this.showLine();
    this.say(`${this.words.chosen} ${[hit.address, this.line(hit.property)].filter(Boolean).join(", ")}.`);
    return true;
  }

  collapse() {
    const hadFocus = this.editor.contains(document.activeElement);
    this.showLine();
    this.editor.open = false;
    if (hadFocus) this.summary.focus();
  }

  expand() {
    this.editor.open = true;
    if (!this.input("found").value) this.box.querySelector("[data-manual]").open = true;
    this.address.focus();
    this.address.select();
    this.combobox.open();
  }

  // The hidden `point` records which cadastral number the coordinates belong to; another number clears them.
  changed(target) {
    const [position, point] = [this.input("position"), this.input("point")];
    if (target === position) {
      point.value = position.value && this.numbers ? `${position.value.replace(", ", ",")}@${this.numbers}` : "";
    } else if (NUMBERS.some((part) => target === this.input(part))) {
      this.isManual = NUMBERS.some((part) => this.input(part).value.trim());
      this.input("found").value = "";
      if (point.value && !point.value.endsWith(`@${this.numbers}`)) position.value = point.value = "";
    }
  }
}

function enhance() {
  for (const box of document.querySelectorAll("[data-property]")) {
    if (!fields.has(box)) fields.set(box, new PropertyField(box));
  }
}

enhance();
document.addEventListener("focusin", enhance); // a row that was added since
document.addEventListener("htmx:after:process", enhance);
