// Caches pages for offline use. Every device gets the anonymous emergency form and the page with the duty number. A
// signed-in user also gets the prefilled emergency form and visited photo checklist pages, until the user changes.
import { isOnline } from "./send.js";

const person = document.body.dataset.signedIn ?? "";
const practises = Boolean(document.querySelector("aside.practice")); // the training portal has no anonymous pages
const PUBLIC_PAGES = practises ? [] : document.body.matches(".contractor") ? ["/akutt", "/uten-nett"] : ["/uten-nett"];
const DAY = 86_400_000;
const CHECK_MS = 5000;
const storeOf = (whose) => `pages:${whose}`;

// Whether this page came from the offline cache, in which case it cannot know who is signed in.
export const isFromDevice = document.body.hasAttribute("data-from-device");

const ownerOf = (page) => page.match(/<body[^>]* data-signed-in="([^"]*)"/)?.[1] ?? "";

// Return the static files that the current page loaded, plus those referenced by the page being cached.
function filesOf(page) {
  const loaded = performance.getEntriesByType("resource").map(({ name }) => new URL(name));
  const here = loaded.filter(({ origin, pathname }) => origin === location.origin && pathname.startsWith("/static/"));
  return [...new Set([...here.map(({ pathname }) => pathname), ...page.match(/\/static\/[\w.-]+/g)])];
}

// Cache a page and its assets, unless it was rendered for a different user who has logged in meanwhile.
async function cachePage(path, whose) {
  const headers = { "Accept-Language": document.documentElement.lang };
  const answer = await fetch(path, { headers, credentials: whose ? "same-origin" : "omit", cache: "no-store" });
  const page = await answer.text();
  if (!answer.ok || answer.redirected || ownerOf(page) !== whose) return;
  const store = await caches.open(storeOf(whose));
  await store.addAll(filesOf(page));
  await store.put(path, new Response(page.replace("<body", "<body data-from-device"), { headers: answer.headers }));
}

async function isFresh(path, whose) {
  const kept = await caches.match(path, { cacheName: storeOf(whose), ignoreVary: true });
  return Boolean(kept) && Date.now() - Date.parse(kept.headers.get("date")) < DAY;
}

async function cacheAll() {
  await navigator.serviceWorker.register("asset:offline.js", { scope: "/" });
  for (const path of PUBLIC_PAGES) if (!(await isFresh(path, ""))) await cachePage(path, "");
  const form = PUBLIC_PAGES.find((path) => path === "/akutt");
  if (person && form && !(await isFresh(form, person))) await cachePage(form, person);
  if (person && document.querySelector("[data-photos][data-item]")) await cachePage(location.pathname, person);
}

// Reload the offline placeholder page once the network is back.
async function reloadIfOnline() {
  if (await isOnline()) location.reload();
}

export async function cachePages() {
  if (isFromDevice && document.querySelector("[data-away]")) setInterval(reloadIfOnline, CHECK_MS);
  if (isFromDevice || !window.caches || !navigator.serviceWorker) return;
  const ours = [storeOf(""), storeOf(person)];
  for (const name of await caches.keys()) if (!ours.includes(name)) await caches.delete(name);
  if (navigator.onLine) await cacheAll().catch(() => {}); // best effort; sending does not depend on the cache
}
