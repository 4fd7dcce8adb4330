// Reports that this page is open while it is visible, and shows who else has the case open. A report lasts a minute.
const INTERVAL_MS = 20_000;
// After a reload, the previous page's withdrawal must arrive first.
const FIRST_MS = 2000;

// Requests with an expired session count against the office's limit on failed authentications.
const isSignedOut = () => !document.getElementById("signed-out").hidden;

export function reportPresence(box) {
  const post = (fields) => fetch(box.dataset.presence, {
    method: "POST",
    body: new URLSearchParams({ csrf: document.querySelector('meta[name="csrf"]').content, ...fields }),
    headers: { "X-Unattended": "1" }, // does not extend the session
    redirect: "error",
    keepalive: true,
  });
  let isReported = false;
  const renew = async () => {
    if (document.hidden || isSignedOut()) return;
    isReported = true;
    const html = await post({}).then((answer) => (answer.ok ? answer.text() : "")).catch(() => "");
    const fresh = Object.assign(document.createElement("template"), { innerHTML: html }).content;
    // The box is a live region: replacing equal content would announce it again.
    if (fresh.textContent.trim() !== box.textContent.trim()) box.replaceChildren(fresh);
  };
  setTimeout(renew, FIRST_MS);
  setInterval(renew, INTERVAL_MS);
  document.addEventListener("visibilitychange", renew);
  window.addEventListener("pagehide", () => { if (isReported && !isSignedOut()) post({ leaving: "yes" }).catch(() => {}); });
}
