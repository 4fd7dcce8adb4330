// A service worker for the whole portal. By itself it keeps nothing: pages that lie on the device (kept-pages.js)
// open when the network does not answer. In the place of others stands a page with the duty centre's number.
const AWAY = "/uten-nett";

// A person's own copy before everybody's: it knows who they are.
async function findKept(request) {
  for (const cacheName of (await caches.keys()).sort().reverse()) {
    const found = await caches.match(request, { cacheName, ignoreVary: true });
    if (found) return found;
  }
  return request.mode === "navigate" ? caches.match(AWAY, { ignoreVary: true }) : undefined;
}

self.addEventListener("install", () => self.skipWaiting());
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));
self.addEventListener("fetch", (event) => {
  const { request } = event;
  const mayBeKept = request.mode === "navigate" || request.url.startsWith(`${self.location.origin}/static/`);
  if (request.method !== "GET" || !mayBeKept) return;
  event.respondWith(fetch(request).catch(async () => (await findKept(request)) ?? Response.error()));
});
