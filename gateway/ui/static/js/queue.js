// The staff queue: row shortcuts, the preview, and a live refresh that preserves selection and focus.
import { onKey } from "./keys.js";
import { closePreview, markPreviewed, preview, previewedRow, watchPreview } from "./queue-preview.js";
import { rows, showSelection, toggle, watchSelection } from "./queue-selection.js";
import { refresh } from "./refreshing.js";

const hasRoomForPreview = matchMedia("(min-width: 64rem)");
const currentRow = () => document.activeElement.closest("#ko [data-row]") ?? previewedRow();

function goTo(row) {
  if (!row) return;
  row.querySelector("a.cover").focus();
  if (hasRoomForPreview.matches) preview(row);
}

function move(step) {
  const all = rows();
  const at = all.indexOf(currentRow());
  goTo(at < 0 ? all[0] : all[at + step]);
}

function handleClick(event) {
  const row = event.target.closest("#ko [data-row]");
  if (!row || event.ctrlKey || event.metaKey || event.shiftKey) return;
  if (event.target.closest("[data-peek]")) {
    event.preventDefault();
    preview(row, { focus: true });
  } else if (!event.target.closest("a, .queue-select") && getSelection().isCollapsed) {
    goTo(row);
  }
}

function handleKey(event) {
  if (event.ctrlKey || event.metaKey) return;
  if (event.key === "Escape" && !document.querySelector("dialog[open], details[data-dropdown][open]")) closePreview();
  if (event.key === "Enter" && event.target.matches("#ko [name=case_ids]")) currentRow().querySelector("a.cover").click();
}

// Return a function that puts the focus back after a swap: on the same control, or else on the row that took its place.
function rememberFocus() {
  const focused = document.activeElement;
  const place = rows().indexOf(focused.closest("[data-row]"));
  const href = focused.getAttribute("href");
  return () => {
    if (focused.isConnected) return;
    const all = rows();
    const same = document.getElementById(focused.id) ?? [...document.querySelectorAll("#ko a")].find((link) => link.getAttribute("href") === href);
    const neighbour = all[Math.min(place, all.length - 1)];
    if (!same && neighbour) goTo(neighbour);
    else (same ?? document.getElementById("ko")).focus({ preventScroll: true });
  };
}

function preserveAcrossRefresh() {
  let latest = "";
  let isPressed = false;
  document.addEventListener("pointerdown", () => { isPressed = true; });
  for (const name of ["pointerup", "pointercancel", "pointermove"]) {
    document.addEventListener(name, (event) => { isPressed &&= event.buttons > 0; });
  }
  document.body.addEventListener("htmx:before:swap", (event) => {
    const { target, text, swap } = event.detail.ctx;
    if (target.id !== "ko" || swap === "none" || event.defaultPrevented) return;
    // Replacing a row between press and release would lose the click, so the refresh is repeated instead.
    if (isPressed) refresh("#ko");
    if (isPressed || text === latest) {
      event.preventDefault();
      return;
    }
    latest = text;
    const restoreFocus = rememberFocus();
    const scrolled = document.querySelector("#ko .scroll")?.scrollLeft ?? 0;
    queueMicrotask(() => { // runs after htmx's synchronous swap
      showSelection();
      markPreviewed();
      document.querySelector("#ko .scroll")?.scrollTo(scrolled, 0);
      restoreFocus();
    });
  });
}

// The results of a bulk action are the response to a POST. Replacing the history entry makes a reload a plain GET.
if (document.getElementById("resultat")) history.replaceState(null, "", location.href);
watchSelection();
watchPreview();
preserveAcrossRefresh();
onKey("j", () => move(1));
onKey("k", () => move(-1));
onKey("x", () => toggle(currentRow()));
document.addEventListener("click", handleClick);
document.addEventListener("keydown", handleKey, { capture: true }); // before a dropdown closes on the same Escape
