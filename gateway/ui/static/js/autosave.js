// Autosave for drafts: shortly after the last change, and when the user leaves the page.
// The form is posted to its normal URL, so the server needs only one parser.
import { discardInput, saveInput, markSent } from "./typed.js";

const DEBOUNCE_MS = 600;
const RETRY_MS = 5000;

function contentOf(form, move = "autosave") {
  const content = new FormData(form);
  for (const [name, value] of [...content]) if (value instanceof File) content.delete(name);
  content.set("go", move);
  return content;
}

class Saver {
  constructor(form) {
    this.form = form;
    this.status = form.querySelector("[data-saved]");
    this.timer = 0;
    this.running = null;
  }

  soon(delay = DEBOUNCE_MS) {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.save(), delay);
  }

  save() {
    clearTimeout(this.timer);
    this.timer = 0;
    if (this.running) return this.soon();
    this.running = this.send().finally(() => { this.running = null; });
    return this.running;
  }

  async send() {
    this.showStatus("saving", this.status.dataset.saving);
    try {
      const answer = await fetch(this.form.action || location.href, {
        method: "POST", body: contentOf(this.form), credentials: "same-origin", keepalive: true, headers: { Accept: "application/json" },
      });
      const result = await answer.json();
      if (result.version) this.form.elements.version.value = result.version;
      if (answer.ok && !this.timer) discardInput(this.form);
      else saveInput(this.form); // store the input with the new version number
      this.behind(Boolean(result.behind));
      this.showStatus(answer.ok ? "saved" : "failed", result.words ?? this.status.dataset.failed);
      if (answer.status >= 500) this.soon(RETRY_MS);
    } catch {
      this.showStatus("failed", this.status.dataset.failed);
      this.soon(RETRY_MS);
    }
  }

  behind(is) {
    const button = this.form.querySelector("[data-catch-up]");
    if (button) button.hidden = !is;
  }

  showStatus(state, words) {
    this.status.dataset.state = state;
    this.status.querySelector("span").textContent = words;
  }

  leave(event) {
    clearTimeout(this.timer);
    this.timer = 0;
    if (!this.running) return;
    event.preventDefault();
    const button = event.submitter;
    this.running.finally(() => this.form.requestSubmit(button));
  }

  gone() {
    if (!this.timer) return;
    saveInput(this.form);
    markSent(this.form, "left");
    navigator.sendBeacon(this.form.action || location.href, contentOf(this.form, "left"));
  }
}

export function watchForm(root) {
  for (const form of root.querySelectorAll("form[data-autosave]")) {
    if (form.dataset.watched) continue;
    form.dataset.watched = "1";
    const saver = new Saver(form);
    for (const kind of ["input", "change"]) {
      form.addEventListener(kind, (event) => { if (event.target.type !== "file") saver.soon(); });
    }
    form.addEventListener("save-now", () => saver.soon(0));
    form.addEventListener("submit", (event) => saver.leave(event));
    window.addEventListener("pagehide", () => saver.gone());
  }
}
