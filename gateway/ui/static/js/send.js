// Form submission that prevents double submits and waits while offline. A waiting form is sent when the connection
// returns, unless the user edits it first. A later submit replaces the waiting one, except in `data-queued` forms,
// where every submit is sent, in order.
import { focusProblem } from "./refused.js";
import { csrf, isFinal } from "./requests.js";
import { discardInput, hasSavedInput, markSent, listUntouched } from "./typed.js";

const TIMEOUT_MS = 4000;
const RETRY_MS = 5000;
const STUCK = 8000;
const WRITTEN = "form[data-typed] :is(textarea, input:not([type=hidden]))";
let waiting = []; // pending submissions, oldest first
let refusal = ""; // the HTML response to a queued submission that was rejected
let isTrying = false;
let timer = 0;
let passing = false; // true while a checked form is being submitted natively

export async function isOnline() {
  const icon = document.querySelector("link[rel=icon]").href;
  try {
    const answer = await fetch(icon, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
    return answer.status < 500; // a proxy answers while the gateway is down
  } catch {
    return false;
  }
}

const isQueued = (form) => form.hasAttribute("data-queued");

function showBar() {
  const bar = document.getElementById("offline");
  bar.hidden = !waiting.length && (navigator.onLine || !document.querySelector(WRITTEN));
  bar.querySelector("[data-waiting]").hidden = !waiting.length;
  const list = bar.querySelector("ul");
  list.hidden = !waiting.some(({ form }) => isQueued(form));
  list.replaceChildren(...waiting.map(({ label }) => Object.assign(document.createElement("li"), { textContent: label })));
}

// Queue a submission. The fields are read now, as a live refresh may replace the form before it is sent.
function enqueue(form, button) {
  const fields = new URLSearchParams(new FormData(form));
  if (button?.name) fields.append(button.name, button.value);
  const earlier = waiting.filter((press) => isQueued(press.form) && (press.form !== form || press.button !== button));
  for (const press of waiting) if (press.form !== form) delete press.form.dataset.sending;
  waiting = [...earlier, { form, button, fields, pressedAt: Date.now(), label: button?.textContent.trim() ?? "" }];
}

// A form with the field `waited` gets the seconds since its submit instead of a timestamp, as the phone's clock may be wrong.
function noteWait({ form, fields, pressedAt }) {
  if (!fields.has("waited")) return;
  form.elements.waited.value = Math.max(0, Math.floor((Date.now() - pressedAt) / 1000));
  fields.set("waited", form.elements.waited.value);
}

// Post a queued submission with fetch. Throws if it should be retried.
async function postInBackground(press) {
  const { form, fields } = press;
  noteWait(press);
  fields.set("csrf", csrf());
  const answer = await fetch(form.getAttribute("action"), { method: "POST", body: fields, signal: AbortSignal.timeout(STUCK) });
  const hasEnded = new URL(answer.url).pathname.startsWith("/logg-inn");
  if (hasEnded || !(answer.ok || isFinal(answer.status))) throw new Error(answer.statusText);
  if (answer.ok) {
    form.reset();
    discardInput(form);
  } else {
    refusal ||= await answer.text();
  }
}

// Send the queue in order. The last form is submitted natively, to load the next page, unless one was rejected.
async function sendInOrder() {
  const isForBackground = ({ form }) => isQueued(form) && (waiting.length > 1 || refusal || !form.isConnected);
  let hasPosted = false;
  while (waiting.length && isForBackground(waiting[0])) {
    const [press] = waiting;
    await postInBackground(press);
    waiting = waiting.filter((each) => each !== press);
    hasPosted = true;
  }
  const last = waiting.pop();
  if (refusal) {
    window.htmx.swap({ target: "main", select: "main", text: refusal, swap: "outerHTML" });
    refusal = "";
    scrollTo(0, 0);
    focusProblem();
  } else if (last?.form.isConnected) {
    passing = true;
    noteWait(last);
    delete last.form.dataset.sending;
    last.form.requestSubmit(last.button);
    passing = false;
  } else if (hasPosted) {
    location.reload();
  }
}

async function tryToSend() {
  if (isTrying || !waiting.length) return;
  clearTimeout(timer);
  isTrying = true;
  if (await isOnline()) await sendInOrder().catch(() => {});
  isTrying = false;
  for (const { form } of waiting) delete form.dataset.sending;
  if (waiting.length) timer = setTimeout(tryToSend, RETRY_MS);
  showBar();
}

function refreshCsrf(form) {
  if (form.elements.csrf) form.elements.csrf.value = csrf() || form.elements.csrf.value;
}

function leave(form) {
  refreshCsrf(form);
  listUntouched(form);
  markSent(form);
  form.dataset.sending = "1";
  setTimeout(() => { delete form.dataset.sending; }, STUCK);
}

function send(event) {
  const { target: form, submitter: button } = event;
  if (event.defaultPrevented) return;
  if (button?.formTarget) { refreshCsrf(form); return; } // opens in another window; this form stays
  const atOnce = navigator.onLine && !hasSavedInput(form) && !isQueued(form) && !waiting.length;
  if (passing || (atOnce && !form.dataset.sending)) { leave(form); return; }
  event.preventDefault();
  if (form.dataset.sending) return;
  form.dataset.sending = "1";
  enqueue(form, button);
  tryToSend();
}

export function sendSafely(root) {
  for (const form of root.querySelectorAll('form[method=post]:not([data-urgent=""])')) {
    if (form.dataset.safe) continue;
    form.dataset.safe = "1";
    form.addEventListener("submit", send);
    form.addEventListener("input", () => {
      if (form.dataset.sending || !waiting.some((press) => press.form === form)) return;
      waiting = waiting.filter((press) => press.form !== form);
      showBar();
    });
  }
}

export function watchConnection() {
  window.addEventListener("offline", showBar);
  window.addEventListener("online", () => { showBar(); tryToSend(); });
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) for (const form of document.querySelectorAll("form[data-sending]")) delete form.dataset.sending;
  });
  showBar();
}
