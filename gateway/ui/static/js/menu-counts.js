// The counts in the staff menu. They are fetched after the page has loaded, so that a slow service delays nothing, and
// again after live events. Until then the tab shows the counts of its previous page.
const FIRST_DELAY_MS = 300;
const EVENT_DELAY_MS = 3000;
const MAX_SHOWN = 99;
const EVENTS = ["case", "incident", "firm"];

export function showMenuCounts() {
  const badges = document.querySelectorAll("[data-menu-count]");
  if (!badges.length) return;
  const key = `menu-counts:${document.body.dataset.signedIn}`;
  let timer = 0;
  const show = (counts) => {
    for (const badge of badges) {
      const count = counts[badge.dataset.menuCount] ?? "";
      badge.dataset.value = count;
      badge.firstElementChild.textContent = count > MAX_SHOWN ? `${MAX_SHOWN}+` : count;
    }
  };
  const load = async () => {
    timer = 0;
    if (document.hidden) return;
    try {
      const answer = await fetch("/api/v1/operator/menu-counts", { headers: { "X-Unattended": "1" } });
      const counts = answer.ok ? await answer.json() : {};
      show(counts);
      sessionStorage.setItem(key, JSON.stringify(counts));
    } catch { /* offline, or storage is blocked: the menu works without counts */ }
  };
  const loadAfter = (delay) => { timer ||= setTimeout(load, delay); };
  try { show(JSON.parse(sessionStorage.getItem(key)) ?? {}); } catch { /* storage is blocked */ }
  loadAfter(FIRST_DELAY_MS);
  document.addEventListener("visibilitychange", () => loadAfter(FIRST_DELAY_MS));
  new BroadcastChannel("live").onmessage = ({ data }) => { if (EVENTS.includes(data.name)) loadAfter(EVENT_DELAY_MS); };
}
