// Loads a case into the pane beside the queue.
import { notePreviewed, rows } from "./queue-selection.js";

const DELAY_MS = 120; // holding down j or k loads only the row that the user stops on
const pane = document.getElementById("forhandsvisning");
let wanted = pane.querySelector("[data-previewed]")?.dataset.previewed;
let loading = new AbortController();
let timer = 0;

export const previewedRow = () => rows().find((row) => row.dataset.row === wanted);

// Mark the previewed row, and warn if its case has changed since the preview was loaded.
export function markPreviewed() {
  const current = previewedRow();
  for (const row of rows()) row.ariaCurrent = row === current ? "true" : null;
  const shown = pane.querySelector("[data-previewed]");
  if (!shown || shown.dataset.previewed !== wanted) return;
  const warning = shown.querySelector(".queue-stale");
  const isStale = current && current.dataset.token > shown.dataset.token;
  warning.textContent = isStale ? warning.dataset.text : "";
}

function noteShown() {
  const shown = pane.querySelector("[data-previewed]")?.dataset;
  if (shown) notePreviewed(shown.previewed, shown.token);
}

function cancel() {
  clearTimeout(timer);
  loading.abort();
  loading = new AbortController();
}

async function load(url, signal, focus) {
  const response = await fetch(url, { headers: { "HX-Request": "true", "HX-Target": pane.id }, signal });
  if (!response.ok || response.redirected) throw new Error(response.statusText);
  window.htmx.swap({ target: pane, text: await response.text(), swap: "innerHTML" });
  pane.inert = pane.hidden = false;
  pane.scrollTop = 0;
  noteShown();
  markPreviewed();
  if (focus) pane.focus();
}

export function closePreview() {
  const row = previewedRow();
  if (pane.contains(document.activeElement)) row?.querySelector("a.cover").focus();
  cancel();
  wanted = undefined;
  pane.hidden = true;
  pane.replaceChildren();
  markPreviewed();
}

// Preview a row. With `focus`, the user asked for it explicitly, so a failure opens the full page, which explains it.
export function preview(row, { focus = false } = {}) {
  cancel();
  wanted = row.dataset.row;
  pane.inert = true; // until the new case is shown, Ctrl+Enter must not act on the previous one
  markPreviewed();
  const { signal } = loading;
  const url = row.querySelector("[data-peek]").href;
  timer = setTimeout(() => load(url, signal, focus).catch(() => {
    if (signal.aborted) return;
    closePreview();
    if (focus) location.assign(url);
  }), DELAY_MS);
}

export function watchPreview() {
  noteShown();
  pane.addEventListener("click", (event) => {
    if (!event.target.closest("[data-close]")) return;
    event.preventDefault();
    closePreview();
  });
}
