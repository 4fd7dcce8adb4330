// The portal's service worker. When the network fails, it serves the pages that kept-pages.js has cached, or else the
// offline page with the user's jobs and the duty centre's number. It caches nothing itself.
const OFFLINE_PAGE = "/uten-nett";
const START_PAGE = "/saker";
const PATIENCE_MS = 8000;

// Find a cached response, preferring the user's own copy to the anonymous one.
async function findCached(request) {
  for (const cacheName of (await caches.keys()).sort().reverse()) {
    const found = await caches.match(request, { cacheName, ignoreVary: true });
    if (found) return found;
  }
  return undefined;
}

// With a weak signal a request hangs instead of failing, so the start page and cached pages wait only for a while.
async function afterWaiting(request) {
  await new Promise((done) => setTimeout(done, PATIENCE_MS));
  const isStart = request.url === self.location.origin + START_PAGE;
  return (await findCached(isStart ? OFFLINE_PAGE : request)) ?? new Promise(() => {});
}

function navigate(request) {
  const fallback = async () => (await findCached(request)) ?? (await findCached(OFFLINE_PAGE)) ?? Response.error();
  return Promise.race([fetch(request).catch(fallback), afterWaiting(request)]);
}

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));
self.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET") return;
  if (request.mode === "navigate") {
    event.respondWith(navigate(request));
  } else if (request.url.startsWith(`${self.location.origin}/static/`)) {
    event.respondWith(findCached(request).then((found) => found ?? fetch(request))); // the name holds the content's hash
  }
});
