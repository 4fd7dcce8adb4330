// A press on send: once, and not into the void. Without a line the page stays as it is, and its form
// goes when the line is back, unless somebody writes on in it.
import { forgetPerson } from "./device.js";
import { tellLoggedOut } from "./events.js";
import { csrf } from "./requests.js";
import { isKept, markSent, nameUntouched } from "./typed.js";

const TIMEOUT_MS = 4000;
const AGAIN = 5000;
const STUCK = 8000;
const WRITTEN = "form[data-typed] :is(textarea, input:not([type=hidden]))";
let waiting = null;
let passing = false; // true while a form that has been checked is handed to the browser

export async function hasLine() {
  const icon = document.querySelector("link[rel=icon]").href;
  try {
    await fetch(icon, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(TIMEOUT_MS) });
    return true;
  } catch {
    return false;
  }
}

function showBar() {
  const bar = document.getElementById("offline");
  bar.hidden = !waiting && (navigator.onLine || !document.querySelector(WRITTEN));
  bar.querySelector("[data-waiting]").hidden = !waiting;
}

function wait(form, button) {
  waiting = { form, button };
  showBar();
  setTimeout(tryAgain, AGAIN);
}

function tryAgain() {
  const { form, button } = waiting ?? {};
  waiting = null;
  if (form?.isConnected) form.requestSubmit(button);
}

function renewProof(form) {
  if (form.elements.csrf) form.elements.csrf.value = csrf() || form.elements.csrf.value;
}

function leave(form) {
  renewProof(form);
  nameUntouched(form);
  markSent(form);
  if (form.hasAttribute("data-logs-out")) {
    forgetPerson();
    tellLoggedOut();
  }
  form.dataset.sending = "1";
  setTimeout(() => { delete form.dataset.sending; }, STUCK);
}

async function send(event) {
  const { target: form, submitter: button } = event;
  if (event.defaultPrevented) return;
  if (button?.formTarget) { renewProof(form); return; } // the answer goes to another window, and the form stays
  const atOnce = navigator.onLine && !isKept(form);
  if (passing || (atOnce && !form.dataset.sending)) { leave(form); return; }
  event.preventDefault();
  if (form.dataset.sending) return;
  form.dataset.sending = "1";
  const found = await hasLine();
  delete form.dataset.sending;
  if (found) {
    passing = true;
    form.requestSubmit(button);
    passing = false;
  } else {
    wait(form, button);
  }
}

export function sendSafely(root) {
  for (const form of root.querySelectorAll('form[method=post]:not([data-urgent=""])')) {
    if (form.dataset.safe) continue;
    form.dataset.safe = "1";
    form.addEventListener("submit", send);
    form.addEventListener("input", () => {
      if (waiting?.form !== form) return;
      waiting = null;
      showBar();
    });
  }
}

export function watchLine() {
  window.addEventListener("offline", showBar);
  window.addEventListener("online", () => { showBar(); tryAgain(); });
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) for (const form of document.querySelectorAll("form[data-sending]")) delete form.dataset.sending;
  });
  showBar();
}
