// Idle timeout handling, shared by all tabs. Activity on the page extends the session. An idle user is warned a minute
// before it ends, and can extend it without leaving the page.
const WARNING_MS = 60_000;
const CHECK_MS = 5_000;
const ACTIVITY_EVENTS = ["pointerdown", "keydown", "scroll"];

export function watchIdle() {
  const bar = document.getElementById("idle");
  if (!bar) return;
  const limit = Number(bar.dataset.seconds) * 1000;
  const tabs = new BroadcastChannel("idle");
  let endsAt = 0;
  let inUse = false;
  const extendTo = (moment) => {
    endsAt = Math.max(endsAt, moment);
    bar.hidden = endsAt - Date.now() > WARNING_MS;
  };
  const extendSession = async () => {
    inUse = false;
    const answer = await fetch("/api/v1/me", { cache: "no-store" }).catch(() => null);
    if (!answer?.ok) return;
    extendTo(Date.now() + limit);
    tabs.postMessage(endsAt);
  };
  tabs.onmessage = ({ data }) => extendTo(data);
  extendTo(Date.now() + limit);
  tabs.postMessage(endsAt);
  for (const name of ACTIVITY_EVENTS) {
    window.addEventListener(name, () => { inUse = true; }, { capture: true, passive: true });
  }
  bar.querySelector("button").addEventListener("click", extendSession);
  setInterval(() => {
    const left = endsAt - Date.now();
    if (left <= 0) bar.hidden = true; // the signed-out notice takes over
    else if (inUse && left < limit / 2) extendSession();
    else bar.hidden = left > WARNING_MS;
  }, CHECK_MS);
}
