// Emergency reports are stored on the device from submit until the server accepts them. Any open page retries the
// sending, and meanwhile shows a banner with the duty number. All attempts share one idempotency key.
import { isFromDevice } from "./kept-pages.js";
import { sendWithReport } from "./photos.js";
import { fill } from "./putback.js";
import { focusProblem } from "./refused.js";
import { csrf, isFinal, newKey } from "./requests.js";
import { shelfOrMemory } from "./shelf.js";
import { discardInput, markSent } from "./typed.js";

const TIMEOUT_MS = 10_000;
const RETRY_MS = 5000;
const HOUR = 3_600_000;
const person = document.body.dataset.signedIn ?? "";
const stored = shelfOrMemory("reports");
const sending = new Set();
let timer = 0;

// A form is always urgent, or only if the checkbox named by `data-urgent` is ticked. In the latter case, only the same
// user may send it later.
const isUrgent = (form) => !form.dataset.urgent || form.elements[form.dataset.urgent].checked;

function reportOf(form) {
  const fields = [...new FormData(form)].filter(([, value]) => typeof value === "string");
  if (isFromDevice) fields.push(["from_device", "yes"]); // the server adds the signed-in user's details
  return {
    key: form.elements.key.value,
    to: form.getAttribute("action"),
    from: location.pathname + location.search,
    person: form.dataset.urgent ? person : "",
    pressedAt: Date.now(),
    fields,
  };
}

const formOf = ({ key }) => [...document.querySelectorAll("form[data-urgent]")].find((form) => form.elements.key.value === key);

async function waiting() {
  const reports = await stored.all();
  return reports.filter((report) => [person, ""].includes(report.person));
}

const isDue = (report) => !report.refused && !report.receipt;

const storeReport = stored.put;
const drop = ({ key }) => stored.remove(key);

// Post a report. It carries the seconds waited instead of a timestamp, as the phone's clock may be wrong.
async function post({ to, fields, pressedAt }) {
  const waited = Math.round((Date.now() - pressedAt) / 1000);
  const said = [...fields.map(([name, value]) => [name, name === "csrf" ? csrf() : value]), ["waited", waited]];
  const answer = await fetch(to, { method: "POST", body: new URLSearchParams(said), signal: AbortSignal.timeout(TIMEOUT_MS) });
  const hasEnded = new URL(answer.url).pathname.startsWith("/logg-inn");
  if (hasEnded || !(answer.ok || isFinal(answer.status))) throw new Error(answer.statusText);
  return { page: await answer.text(), receipt: answer.redirected ? answer.url : "" };
}

// Replace the form with the response. The saved input is deleted only if the report was accepted.
function showAnswer(form, { page, receipt }) {
  document.body.toggleAttribute("data-refused", !receipt);
  if (receipt) {
    discardInput(form);
    history.replaceState(null, "", receipt);
  }
  window.htmx.swap({ target: "main", select: "main", text: page, swap: "outerHTML" });
  scrollTo(0, 0);
  document.querySelector("main").focus();
  focusProblem();
}

// Show a "sending" note, unless an earlier attempt has failed and the retry banner is already shown.
function showSending(form, isSending) {
  const note = form?.querySelector("[data-under-way]");
  if (note) note.textContent = isSending && document.getElementById("unsent").hidden ? note.dataset.underWay : "";
}

async function send(report) {
  if (sending.has(report.key)) return;
  sending.add(report.key);
  const form = formOf(report);
  showSending(form, true);
  const answer = await post(report).catch(() => null);
  showSending(form, false);
  sending.delete(report.key);
  if (!answer) return;
  if (form) await drop(report);
  else if (answer.receipt) await storeReport({ ...report, fields: [], receipt: answer.receipt, sentAt: Date.now() });
  else await storeReport({ ...report, refused: true });
  if (form?.isConnected) showAnswer(form, answer);
  if (answer.receipt) sendWithReport(answer.receipt);
}

async function showState() {
  const all = await waiting();
  const sent = all.find((report) => report.receipt);
  const reports = all.filter((report) => !report.receipt);
  const refused = reports.find((report) => report.refused);
  document.getElementById("sent").hidden = !sent;
  if (sent) document.querySelector("#sent a").href = sent.receipt;
  const bar = document.getElementById("unsent");
  const isNew = bar.hidden && reports.length > 0;
  bar.hidden = !reports.length;
  bar.querySelector("[data-waiting]").hidden = Boolean(refused);
  bar.querySelector("[data-refused]").hidden = !refused;
  if (refused) bar.querySelector("[data-refused] a").href = refused.from;
  if (isNew) bar.scrollIntoView();
  return reports.some(isDue);
}

async function sendAll() {
  clearTimeout(timer);
  await Promise.all((await waiting()).filter(isDue).map(send));
  clearTimeout(timer);
  if (await showState()) timer = setTimeout(sendAll, RETRY_MS);
}

async function press(form) {
  if (sending.has(form.elements.key.value)) return;
  form.dataset.pressed = "1";
  markSent(form);
  await storeReport(reportOf(form));
  await sendAll();
}

// Put a stored emergency report back in its form if the server rejected it while another page was open.
async function restoreRefused(form) {
  const refused = (await waiting()).find(({ to, refused: isRefused }) => isRefused && to === form.getAttribute("action"));
  if (!refused) return;
  form.elements.key.value = refused.key;
  for (const [name] of refused.fields) fill(form, name, refused.fields.filter(([each]) => each === name).map(([, value]) => value));
}

export function sendUrgently(root) {
  for (const form of root.querySelectorAll("form[data-urgent]")) {
    if (isFromDevice) form.elements.key.value = newKey(); // a cached page is reused, so it needs a new key
    form.addEventListener("submit", (event) => {
      if (!isUrgent(form)) return;
      event.preventDefault();
      press(form);
    });
    restoreRefused(form);
    form.addEventListener("input", () => {
      if (!form.dataset.pressed) return;
      clearTimeout(timer);
      timer = setTimeout(press, RETRY_MS, form); // wait for a pause in typing
    });
  }
}

// Delete reports sent from another page once their receipt has been opened, or after an hour.
async function purgeRead() {
  for (const report of await waiting()) {
    const isRead = report.receipt && new URL(report.receipt).pathname === location.pathname;
    if (isRead || Date.now() - report.sentAt > HOUR) await drop(report);
  }
}

export async function watchUnsent() {
  const bar = document.getElementById("unsent");
  if (!bar) return;
  bar.querySelector("[data-send-now]").addEventListener("click", sendAll);
  bar.querySelector("[data-drop]").addEventListener("click", async () => {
    await Promise.all((await waiting()).filter((report) => !report.receipt).map(drop));
    showState();
  });
  window.addEventListener("online", sendAll);
  await purgeRead();
  if (await showState()) sendAll();
}
