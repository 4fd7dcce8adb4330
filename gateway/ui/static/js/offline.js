// The portal's service worker. When the network fails, it serves the pages that kept-pages.js has cached, or else a
// page with the duty centre's number. It caches nothing itself.
const OFFLINE_PAGE = "/uten-nett";

// Find a cached response, preferring the user's own copy to the anonymous one.
async function findCached(request) {
  for (const cacheName of (await caches.keys()).sort().reverse()) {
    const found = await caches.match(request, { cacheName, ignoreVary: true });
    if (found) return found;
  }
  return request.mode === "navigate" ? caches.match(OFFLINE_PAGE, { ignoreVary: true }) : undefined;
}

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));
self.addEventListener("fetch", (event) => {
  const { request } = event;
  const mayBeCached = request.mode === "navigate" || request.url.startsWith(`${self.location.origin}/static/`);
  if (request.method !== "GET" || !mayBeCached) return;
  event.respondWith(fetch(request).catch(async () => (await findCached(request)) ?? Response.error()));
});
