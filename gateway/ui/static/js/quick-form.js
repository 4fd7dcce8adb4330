// The one-page form. Its answers and photos are stored on the device from the first input, and notices.js sends them.
import { markRefused, notices, ownNotices, post, sendNotices } from "./notices.js";
import { showPhotos, watchCameras } from "./quick-camera.js";
import { focusNext, markMissing, summarise, unfoldMissing, unmarkAnswered } from "./quick-fields.js";
import { newKey } from "./requests.js";
import { loaded } from "./shelf.js";

const HANDOVER_MS = 1000; // time for a reloaded page to release its lock
const FROM_PAGE = ["csrf", "version", "whose"];
const form = document.querySelector("form[data-quick]");
const isFromDevice = document.body.hasAttribute("data-from-device");
const home = form.getAttribute("action");
const waiting = document.querySelector("[data-waiting][tabindex]");
let isSending = false;

const keyOf = () => form.elements.key.value;

function noticeOf(state, button) {
  const fields = [...new FormData(form)].filter(([, value]) => typeof value === "string" || value.name);
  const place = form.querySelector("[name$='.address']")?.value;
  const title = [form.dataset.title, place].filter(Boolean).join(", ");
  if (button) fields.push([button.name, button.value]);
  return { key: keyOf(), whose: document.body.dataset.signedIn, at: Date.now(), title, home, fields, state };
}

function showFailure(text, { focus = true } = {}) {
  const box = form.querySelector("[data-failure]");
  box.querySelector("p").textContent = text ?? "";
  box.hidden = false;
  if (focus) box.focus();
}

function store() {
  if (!isSending) notices.put(noticeOf("filling")).catch(() => showFailure(form.dataset.notStored, { focus: false }));
}

// Lock a record for as long as this page is open. Resolves to false if another tab has it.
function claim(key) {
  return new Promise((done) => {
    const hold = () => { done(true); return new Promise(() => {}); };
    navigator.locks.request(`notice:${key}`, { signal: AbortSignal.timeout(HANDOVER_MS) }, hold).catch(() => done(false));
  });
}

function fill(fields) {
  for (const input of form.elements) {
    if (!input.name || FROM_PAGE.includes(input.name) || input.matches("button, [data-kept] *")) continue;
    const values = fields.filter(([name]) => name === input.name).map(([, value]) => value);
    if (input.type === "file") {
      const chosen = new DataTransfer();
      for (const file of values) chosen.items.add(file);
      input.files = chosen.files;
    } else if (input.matches("[type=checkbox], [type=radio]")) input.checked = values.includes(input.value);
    else if (values.length) [input.value] = values;
  }
  form.dispatchEvent(new Event("change", { bubbles: true }));
  for (const editor of form.querySelectorAll("[data-editor]:has(> summary:not([hidden]))")) editor.open = false;
  showPhotos(form);
}

// Continue the form that the URL's fragment names, or else the newest one that was left on this page.
async function restore() {
  const left = (await ownNotices()).filter((each) => each.home === home && each.state !== "queued").reverse();
  for (const notice of [...left.filter(({ key }) => location.hash === `#${key}`), ...left]) {
    if (!(await claim(notice.key))) continue;
    if (notice.reason) showFailure(notice.reason);
    if (!notice.fields.length) { // the page already shows the refused draft
      await notices.remove(notice.key);
      continue;
    }
    fill(await loaded(notice.fields).catch(() => notice.fields.filter(([, value]) => typeof value === "string")));
    form.querySelector("[data-restored]").hidden = false;
    return;
  }
  await claim(keyOf());
}

async function startOver() {
  isSending = true;
  await notices.remove(keyOf());
  location.replace(home);
}

function showWaiting(state) {
  isSending = form.hidden = Boolean(state);
  waiting.hidden = !state;
  for (const part of waiting.children) part.hidden = part.dataset.state !== state;
  if (state) waiting.focus();
}

function leaveFor(url) {
  location.replace(url);
  if (url.startsWith(`${location.pathname}#`)) location.reload(); // a new fragment alone loads nothing
}

// Post once, without the queue: for the other buttons, and for a device that cannot store the form.
async function postNow(notice) {
  const result = await post(notice);
  if (result.outcome === "accepted") await notices.remove(notice.key).catch(() => {});
  else if (result.url) await markRefused(notice, result).catch(() => {});
  if (result.url) return leaveFor(result.url);
  showWaiting(undefined);
  return showFailure(result.reason ?? form.dataset.unreachable);
}

async function submit(button) {
  const isSend = button.value === "send";
  await cameras.idle();
  if (isSending || (isSend && markMissing(form))) return;
  const notice = noticeOf("queued", button);
  waiting.querySelector("[data-job]").textContent = notice.title;
  showWaiting("sending");
  if (!isSend || !(await notices.put(notice).then(() => true, () => false))) {
    await postNow(notice);
    return;
  }
  navigator.storage?.persist?.();
  await sendNotices();
  if ((await notices.get(notice.key))?.state === "queued") showWaiting("queued");
}

// A cached page is used many times and on later days, so it needs its own key and date.
function refreshCachedPage() {
  form.elements.key.value = newKey();
  const today = new Date().toLocaleDateString("sv", { timeZone: "Europe/Oslo" }); // Swedish dates are in ISO format
  for (const name of form.dataset.today.split(" ").filter(Boolean)) form.elements[name].value = today;
}

// Offline, the server looks up the address later. It accepts a bare position only if that is accurate enough.
function watchProperty(box) {
  const unavailable = box.dataset.away;
  const explain = () => {
    const isOffline = box.toggleAttribute("data-found-later", isFromDevice || !navigator.onLine);
    box.dataset.away = isOffline ? form.dataset.foundLater : unavailable;
  };
  for (const kind of ["online", "offline"]) window.addEventListener(kind, explain);
  explain();
  box.querySelector("[data-position]").addEventListener("change", () => { form.elements.accuracy.value = ""; });
  box.addEventListener("located", () => navigator.geolocation.getCurrentPosition(({ coords }) => {
    form.elements.accuracy.value = Math.ceil(coords.accuracy);
    store();
  }, () => {}, { maximumAge: Infinity }));
}

if (isFromDevice) refreshCachedPage();
form.querySelectorAll("[data-property]").forEach(watchProperty);
const cameras = watchCameras(form);
summarise(form);
document.addEventListener("submit", (event) => {
  if (event.target !== form) return;
  event.preventDefault(); // in the capture phase, so that send.js leaves the form alone
  submit(event.submitter ?? form.querySelector("button[value=send]"));
}, { capture: true });
document.addEventListener("notice-settled", ({ detail }) => { if (detail.key === keyOf()) leaveFor(detail.url); });
form.addEventListener("keydown", (event) => {
  if (event.key !== "Enter" || event.defaultPrevented || !event.target.matches("input:not([type=file])")) return;
  event.preventDefault();
  focusNext(form, event.target);
});
form.querySelector("[data-restored] button").addEventListener("click", startOver);
form.addEventListener("input", () => { unmarkAnswered(form); store(); });
form.addEventListener("change", () => { unmarkAnswered(form); summarise(form); unfoldMissing(form); store(); });
restore().then(() => { form.dataset.ready = "1"; });
