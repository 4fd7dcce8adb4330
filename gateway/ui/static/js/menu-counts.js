// The count beside the start page in the staff menu. It is fetched after the page has loaded, so that a slow service
// delays nothing, and again after live events. Until then the tab shows the count of its previous page.
const FIRST_DELAY_MS = 300;
const EVENT_DELAY_MS = 3000;
const MAX_SHOWN = 99;
const EVENTS = ["case", "incident", "firm"];

export function showMenuCounts() {
  const badge = document.getElementById("menu-count");
  if (!badge) return;
  const key = `menu-count:${document.body.dataset.signedIn}`;
  let timer = 0;
  const show = (count) => {
    badge.dataset.value = count;
    badge.firstElementChild.textContent = count > MAX_SHOWN ? `${MAX_SHOWN}+` : count;
  };
  const load = async () => {
    timer = 0;
    if (document.hidden) return;
    try {
      const answer = await fetch("/api/v1/operator/menu-counts", { headers: { "X-Unattended": "1" } });
      const count = answer.ok ? (await answer.json()).total : "";
      show(count);
      sessionStorage.setItem(key, count);
    } catch { /* offline, or storage is blocked: the menu works without the count */ }
  };
  const loadAfter = (delay) => { timer ||= setTimeout(load, delay); };
  try { show(sessionStorage.getItem(key) ?? ""); } catch { /* storage is blocked */ }
  loadAfter(FIRST_DELAY_MS);
  document.addEventListener("visibilitychange", () => loadAfter(FIRST_DELAY_MS));
  new BroadcastChannel("live").onmessage = ({ data }) => { if (EVENTS.includes(data.name)) loadAfter(EVENT_DELAY_MS); };
}
