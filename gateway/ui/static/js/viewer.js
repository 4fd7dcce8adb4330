// The document viewer, loaded beside the case page without navigation, so that typed input is preserved.
// Every control is a link whose URL holds the viewer's full state.
import { followLetter, markPlaces } from "./marks.js";
import { measure } from "./measure.js";
import { pointAt } from "./pointing.js";

let opener = null;

const KEYS = { "+": "plus", "-": "-", r: "R", R: "R", PageUp: "PageUp", PageDown: "PageDown", Escape: "Escape" };

// Return the centre of the visible area as fractions, so that it can be preserved when zooming.
function middleOf(sheet) {
  return sheet ? [(sheet.scrollLeft + sheet.clientWidth / 2) / sheet.scrollWidth, (sheet.scrollTop + sheet.clientHeight / 2) / sheet.scrollHeight] : null;
}

function lookAt(sheet, [x, y]) {
  sheet.scrollTo(x * sheet.scrollWidth - sheet.clientWidth / 2, y * sheet.scrollHeight - sheet.clientHeight / 2);
}

function attachTools(box) {
  measure(box);
  markPlaces(box);
  pointAt(box);
}

const pictureIn = (box) => box?.querySelector("image")?.getAttribute("href").split("&")[0];

// If the viewer opens beside the page, preserve the scroll position; if above it, scroll to the viewer.
function goTo(box, link, wasAt) {
  if (getComputedStyle(box.querySelector(".viewer")).position !== "sticky") return box.scrollIntoView({ block: "start" });
  scrollBy({ top: link.getBoundingClientRect().top - wasAt, behavior: "instant" });
}

async function show(box, link) {
  const address = new URL(link.href);
  box.setAttribute("aria-busy", "true");
  const answer = await fetch(`${address.pathname}/vist${address.search}`, { headers: { "HX-Request": "true" }, credentials: "same-origin" });
  if (!answer.ok || answer.redirected) throw new Error(`${answer.status}`);
  const inside = box.contains(link), before = pictureIn(box), middle = middleOf(box.querySelector(".sheet"));
  const pressed = inside && link.querySelector(".sr")?.textContent;
  const wasAt = link.getBoundingClientRect().top;
  const onSheet = document.activeElement?.matches(".sheet");
  box.innerHTML = await answer.text();
  history.replaceState(history.state, "", address);
  attachTools(box);
  const sheet = box.querySelector(".sheet");
  if (inside && before && before === pictureIn(sheet)) lookAt(sheet, middle);
  const again = [...box.querySelectorAll("a[data-see]")].find((each) => each.querySelector(".sr")?.textContent === pressed);
  ((onSheet ? sheet : null) ?? again ?? (inside ? sheet : null) ?? box.querySelector("h2")).focus({ preventScroll: true });
  if (!inside) goTo(box, link, wasAt);
}

function close(box) {
  box.replaceChildren();
  history.replaceState(history.state, "", location.pathname);
  (opener?.isConnected ? opener : document.getElementById("innhold")).focus();
}

export function setUpViewer() {
  const box = document.getElementById("vist");
  if (!box) return;
  attachTools(box);
  followLetter(box);
  document.addEventListener("click", (event) => {
    const link = event.target.closest?.("a[data-see], a[data-close]");
    if (!link || event.button || event.ctrlKey || event.metaKey || event.shiftKey || new URL(link.href).pathname !== location.pathname) return;
    event.preventDefault();
    if (link.hasAttribute("data-close")) return close(box);
    if (!box.contains(link)) opener = link;
    show(box, link).catch(() => location.assign(link.href)).finally(() => box.removeAttribute("aria-busy"));
  });
  box.addEventListener("keydown", (event) => {
    if (event.target.matches("input") && event.key !== "Escape") return;
    if (event.ctrlKey || event.metaKey || event.altKey || !KEYS[event.key]) return;
    const link = box.querySelector(`a[aria-keyshortcuts="${KEYS[event.key]}"]`);
    if (!link) return;
    event.preventDefault();
    link.click();
  });
}
