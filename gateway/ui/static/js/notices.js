// Sends the one-page forms that wait in IndexedDB, and shows their state. app.js loads this only if one waits.
// Every attempt posts the same fields with the same key, so the server creates the case once.
//
// A record has `key`, `whose`, `at`, `title`, `home` (the form's page), `fields` (with the files) and a `state`:
// `filling`, `queued`, or `refused` with the `url` of the page on which to correct it.
import { csrf, isFinal } from "./requests.js";
import { loaded, shelf } from "./shelf.js";

const RETRY_MS = 10_000;
const TIMEOUT_MS = 180_000; // two photos at 50 kbit/s
const person = document.body.dataset.signedIn;
export const notices = shelf("notices");
export const ownNotices = async () => (await notices.all()).filter(({ whose }) => whose === person).sort((one, other) => one.at - other.at);
const sent = new Map(); // sent from this page, and shown until it is left
let needsLogin = false;
let timer = 0;

// Post a form. The outcome is `accepted` with the next page's `url`, `refused`, or `later` if it should be retried.
// A refusal has a `url` if the server stored the answers as a draft, and a `reason` or the answers' `errors`.
export async function post({ home, fields }) {
  const body = new FormData();
  try {
    for (const [name, value] of await loaded(fields)) body.append(name, value);
    body.set("csrf", csrf());
    const headers = { Prefer: "return=minimal" };
    const answer = await fetch(home, { method: "POST", headers, body, redirect: "manual", signal: AbortSignal.timeout(TIMEOUT_MS) });
    needsLogin = answer.type === "opaqueredirect" || answer.status === 401;
    if (answer.status === 201) return { outcome: "accepted", url: answer.headers.get("location") };
    if (!isFinal(answer.status)) return { outcome: "later" };
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    const { savedAt, reason } = page.querySelector("form[data-quick]")?.dataset ?? { reason: page.querySelector("h1")?.textContent };
    const errors = [...page.querySelectorAll(".summary li")].map((each) => each.textContent.trim()).join(" ");
    return { outcome: "refused", url: savedAt, reason, errors };
  } catch {
    return { outcome: "later" };
  }
}

// Record a refusal. The answers and files stay on the device unless the server has them.
export async function markRefused(notice, { url, reason, errors }) {
  const where = url ? { url, home: url, fields: [] } : { url: `${notice.home}#${notice.key}` };
  await notices.change(notice.key, { state: "refused", reason, errors, ...where });
  return where.url;
}

async function dismiss(key) {
  if (!sent.delete(key)) await notices.remove(key);
  await show();
}

// List the forms that are queued, refused or just sent, except the one that this page shows.
async function show() {
  const bar = document.getElementById("notices");
  const form = document.querySelector("form[data-quick]");
  const isListed = ({ key, state, url }) => state !== "filling" && key !== form?.elements.key.value && url !== location.pathname;
  const listed = [...await ownNotices(), ...sent.values()].filter(isListed);
  const lines = listed.map(({ key, state, title, url, fields, reason, errors }) => {
    const name = state === "queued" && needsLogin ? "login" : state;
    const line = bar.querySelector("template").content.querySelector(`[data-state=${name}]`).cloneNode(true);
    line.querySelector("b").textContent = title;
    line.querySelector("[data-cause]")?.append(reason || errors || "");
    if (url) line.querySelector("a").href = url;
    if (fields.length) line.querySelector("button")?.remove(); // the device has the only copy
    line.querySelector("button")?.addEventListener("click", () => dismiss(key));
    return line;
  });
  // On the start page, a refused form is a task above the others.
  const tasks = document.getElementById("ikke-sendt");
  bar.querySelector("[data-list]").replaceChildren(...lines);
  tasks?.replaceChildren(...lines.filter((line) => line.dataset.state === "refused"));
  bar.hidden = !bar.querySelector("[data-list] > *");
}

async function sendQueued() {
  for (const notice of (await ownNotices()).filter(({ state }) => state === "queued")) {
    const result = await post(notice);
    if (result.outcome === "later") return;
    if (result.outcome === "refused") {
      result.url = await markRefused(notice, result);
    } else {
      await notices.remove(notice.key);
      sent.set(notice.key, { ...notice, state: "sent", url: result.url, fields: [] });
    }
    document.dispatchEvent(new CustomEvent("notice-settled", { detail: { key: notice.key, url: result.url } }));
  }
}

// Send what waits, from one tab at a time, and retry until nothing does.
export async function sendNotices() {
  await show();
  await navigator.locks.request("notices", sendQueued);
  await show();
  clearTimeout(timer);
  if ((await ownNotices()).some(({ state }) => state === "queued")) timer = setTimeout(sendNotices, RETRY_MS);
}
