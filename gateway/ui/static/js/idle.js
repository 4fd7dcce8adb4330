// Idle timeout handling, shared by all tabs. Activity extends the session at once and never later, so that the timeout
// counts from the last activity. An idle user is warned a minute before the end, and can extend the session in place.
const WARNING_MS = 60_000;
const CHECK_MS = 5_000;
const THROTTLE_MS = 30_000;
const ACTIVITY_EVENTS = ["pointerdown", "keydown", "scroll"];

export function watchIdle() {
  const bar = document.getElementById("idle");
  if (!bar) return;
  const tabs = new BroadcastChannel("idle");
  let endsAt = 0;
  let extendedAt = Date.now();
  const showWarning = () => {
    const left = endsAt - Date.now();
    bar.hidden = left <= 0 || left > WARNING_MS; // after the end, the signed-out notice takes over
  };
  const extendTo = (moment) => {
    endsAt = Math.max(endsAt, moment);
    showWarning();
  };
  const extendBy = (seconds) => {
    extendTo(Date.now() + seconds * 1000);
    tabs.postMessage(endsAt);
  };
  const extendSession = async () => {
    extendedAt = Date.now();
    const answer = await fetch("/api/v1/me", { cache: "no-store" }).catch(() => null);
    if (answer?.ok) extendBy(Number(answer.headers.get("X-Idle-Seconds")));
  };
  tabs.onmessage = ({ data }) => extendTo(data);
  extendBy(Number(bar.dataset.seconds));
  for (const name of ACTIVITY_EVENTS) {
    window.addEventListener(name, () => {
      if (Date.now() - extendedAt >= THROTTLE_MS && Date.now() < endsAt) extendSession();
    }, { capture: true, passive: true });
  }
  bar.querySelector("button").addEventListener("click", extendSession);
  setInterval(showWarning, CHECK_MS);
}
