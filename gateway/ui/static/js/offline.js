// The portal's service worker. When the portal is unreachable, it serves the pages that kept-pages.js has cached, or else
// the offline page with the user's jobs and the duty centre's number. It caches nothing itself.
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

// The gateway's own error pages have a request id, and show the cause and the duty number.
const isFromProxy = ({ status, headers }) => [502, 503, 504].includes(status) && !headers.has("X-Request-Id");

function navigate(request) {
  const cachedOr = async (failure) => (await findCached(request)) ?? (await findCached(OFFLINE_PAGE)) ?? failure;
  const fetched = fetch(request).then((answer) => (isFromProxy(answer) ? cachedOr(answer) : answer), () => cachedOr(Response.error()));
  return Promise.race([fetched, afterWaiting(request)]);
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
