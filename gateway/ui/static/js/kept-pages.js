// Caches pages for offline use. Every device gets the anonymous emergency form and the page with the duty number. A
// firm's user also gets their jobs, the prefilled emergency form, the pages linked with `data-offline` and the visited
// photo checklists, until the user changes.
import { isOnline } from "./send.js";

const person = document.body.dataset.signedIn ?? "";
const practises = Boolean(document.querySelector("aside.practice")); // the training portal has no anonymous pages
const PUBLIC_PAGES = practises ? [] : document.body.matches(".contractor") ? ["/akutt", "/uten-nett"] : ["/uten-nett"];
const DAY = 86_400_000;
const JOBS_PAGE = "/uten-nett";
const JOBS_MS = 600_000;
const OUTDATED = "jobs-outdated";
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

// Cache the modules that the cached scripts import at startup, which the page itself does not name.
async function cacheImports(store, files) {
  const scripts = new Set(files.filter((file) => file.endsWith(".js")));
  for (const script of scripts) {
    if (!(await store.match(script, { ignoreVary: true }))) await store.add(script);
    const source = await (await store.match(script, { ignoreVary: true })).text();
    for (const [, imported] of source.matchAll(/(?:from|import) ?"(\/static\/[\w.-]+)"/g)) scripts.add(imported);
  }
}

// Cache a page and its assets, unless it was rendered for a different user who has logged in meanwhile.
async function cachePage(path, whose) {
  const headers = { "Accept-Language": document.documentElement.lang, "X-Unattended": "1" };
  const answer = await fetch(path, { headers, credentials: whose ? "same-origin" : "omit", cache: "no-store" });
  const page = await answer.text();
  if (!answer.ok || answer.redirected || ownerOf(page) !== whose) return;
  const store = await caches.open(storeOf(whose));
  const stored = new Set((await store.keys()).map(({ url }) => new URL(url).pathname));
  await store.addAll(filesOf(page).filter((file) => !stored.has(file)));
  await cacheImports(store, filesOf(page));
  await store.put(path, new Response(page.replace("<body", `<body data-from-device="${Date.now()}"`), { headers: answer.headers }));
}

const readCached = async (path, whose) => (await caches.match(path, { cacheName: storeOf(whose), ignoreVary: true }))?.text();

// Cache a page unless the copy is younger than `maxAge`. The age is by the device's clock, which may be wrong.
async function refresh(path, whose, maxAge = DAY) {
  const savedAt = Number((await readCached(path, whose))?.match(/<body data-from-device="(\d+)"/)?.[1] ?? 0);
  if (Math.abs(Date.now() - savedAt) >= maxAge) await cachePage(path, whose);
}

async function cacheWork() {
  if (document.querySelector("[data-photos][data-item]") && location.pathname !== JOBS_PAGE) await cachePage(location.pathname, person);
  await refresh(JOBS_PAGE, person, sessionStorage.getItem(OUTDATED) ? 0 : JOBS_MS);
  sessionStorage.removeItem(OUTDATED);
  await refresh("/akutt", person);
  const jobs = new DOMParser().parseFromString(await readCached(JOBS_PAGE, person) ?? "", "text/html");
  const links = [jobs, document].flatMap((page) => [...page.querySelectorAll("a[data-offline]")]);
  for (const path of new Set(links.map((link) => link.getAttribute("href")))) await refresh(path, person);
}

async function cacheAll() {
  await navigator.serviceWorker.register("asset:offline.js", { scope: "/" });
  for (const path of PUBLIC_PAGES) await refresh(path, "");
  if (person && PUBLIC_PAGES.includes("/akutt")) await cacheWork();
  else if (person && document.querySelector("[data-photos][data-item]")) await cachePage(location.pathname, person);
}

// Replace the user's cached copies of these pages after a change. Best effort; pages that are not cached are skipped.
export async function updateCached(paths) {
  for (const path of person && window.caches ? paths : []) {
    const isCached = await caches.match(path, { cacheName: storeOf(person), ignoreVary: true });
    if (isCached) await cachePage(path, person).catch(() => {});
  }
}

// Show how old a cached page is.
function showAge() {
  const savedAt = Number(document.body.dataset.fromDevice);
  const line = document.getElementById("saved-at");
  if (!line || !savedAt) return;
  const minutes = Math.max(1, Math.round((Date.now() - savedAt) / 60_000));
  const [length, unit] = minutes < 90 ? [1, "minute"] : minutes < 36 * 60 ? [60, "hour"] : [24 * 60, "day"];
  const format = new Intl.RelativeTimeFormat([document.documentElement.lang, "nb"]);
  line.querySelector("time").textContent = format.format(-Math.round(minutes / length), unit);
  line.hidden = false;
}

// Reload the offline page once the network is back, unless the camera was opened: a reload would lose the photo.
function reloadWhenOnline() {
  const timer = setInterval(async () => {
    if (await isOnline() && !document.body.dataset.usesCamera) location.reload();
  }, CHECK_MS);
  document.addEventListener("click", ({ target }) => {
    if (!target.closest("[data-photos]")) return;
    document.body.dataset.usesCamera = "1";
    clearInterval(timer);
  });
}

// Delete every signed-in user's cached pages.
export async function purgeCachedPages() {
  for (const name of (await window.caches?.keys()) ?? []) if (name !== storeOf("")) await caches.delete(name);
}

export async function cachePages() {
  if (isFromDevice) {
    showAge();
    setInterval(showAge, 60_000);
    if (document.querySelector('[data-away=""]')) reloadWhenOnline();
  }
  if (isFromDevice || !window.caches || !navigator.serviceWorker) return;
  if (person) document.addEventListener("submit", () => sessionStorage.setItem(OUTDATED, "1"));
  const ours = [storeOf(""), storeOf(person)];
  for (const name of await caches.keys()) if (!ours.includes(name)) await caches.delete(name);
  if (navigator.onLine) await cacheAll().catch(() => {}); // best effort; sending does not depend on the cache
}
