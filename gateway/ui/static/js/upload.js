// Resumable uploads: files are sent in parts as soon as they are chosen, with a progress bar.
import { refresh } from "./refreshing.js";
import { call, csrf, newKey, Refused } from "./requests.js";

const TRIES = 8;
const pause = (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

// Retry a step with backoff, up to TRIES times. While the device is offline, wait for a connection.
async function withRetry(step) {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await step();
    } catch (problem) {
      if (attempt === TRIES || (problem instanceof Refused && problem.status < 500)) throw problem;
      await pause(1000 * attempt);
      if (!navigator.onLine) await new Promise((done) => addEventListener("online", done, { once: true }));
    }
  }
}

function put(part, blob, onSent) {
  return new Promise((done, failed) => {
    const request = new XMLHttpRequest();
    const address = new URL(part.url, location.href);
    request.open("PUT", address.pathname + address.search);
    request.setRequestHeader("Content-Type", "application/octet-stream");
    request.setRequestHeader("X-CSRF-Token", csrf());
    request.upload.onprogress = (event) => onSent(event.loaded);
    request.onload = () => (request.status < 300 ? done() : failed(new Error(String(request.status))));
    request.onerror = () => failed(new Error("line"));
    request.send(blob);
  });
}

// Upload a file. A call with the same `key` resumes the upload, even a day later. With a `key`, the first request is
// not retried, since the caller stores the file and retries later.
export async function sendFile(file, { caseId, kind, answers }, onSent, key) {
  const wanted = { filename: file.name, size: file.size, kind };
  if (answers) wanted.answers = answers;
  const own = key ?? newKey();
  const start = () => call("POST", `/cases/${caseId}/uploads`, wanted, `${own}-start`);
  const { upload_id: id } = key ? await start() : await withRetry(start);
  await withRetry(async () => {
    const upload = await call("GET", `/uploads/${id}`);
    let sent = file.size - upload.parts.reduce((sum, part) => sum + part.size, 0);
    for (const part of upload.parts) {
      const from = (part.number - 1) * upload.part_size;
      await put(part, file.slice(from, from + part.size), (bytes) => onSent(sent + bytes));
      sent += part.size;
    }
  });
  return withRetry(() => call("POST", `/uploads/${id}/complete`, {}, `${own}-complete`));
}

function row(box, file) {
  const made = box.querySelector("template").content.firstElementChild.cloneNode(true);
  made.querySelector("[data-name]").textContent = file.name;
  box.querySelector("[data-going]").append(made);
  return made;
}

function refuse(made, words) {
  made.querySelector("progress")?.remove();
  made.dataset.state = "rejected";
  made.querySelector("[data-said]").textContent = words;
}

// Add a row for each file, and reject files beyond the field's limit before any upload starts.
function enqueueFiles(box, files) {
  return files.map((file) => {
    const taken = box.querySelectorAll(`[data-kept] .file, ${UPLOADING}`).length;
    const made = row(box, file);
    if (taken >= Number(box.dataset.most)) refuse(made, box.dataset.full);
    return { file, made };
  }).filter(({ made }) => made.dataset.state !== "rejected");
}

// A submit during uploads is held until they finish. If a file was rejected, it is shown instead.
const UPLOADING = "[data-going] .file:not([data-state=rejected])";
const pressed = new Map();

function hold(event) {
  const form = event.currentTarget;
  if (!form.querySelector(UPLOADING)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  event.submitter?.setAttribute("aria-busy", "true");
  pressed.set(form, event.submitter);
}

function resumeSubmit(form) {
  if (!pressed.has(form) || form.querySelector(UPLOADING)) return;
  const button = pressed.get(form);
  pressed.delete(form);
  button?.removeAttribute("aria-busy");
  const refused = form.querySelector("[data-going] [data-state=rejected]");
  if (refused) refused.scrollIntoView({ block: "center" });
  else form.requestSubmit(button);
}

const refreshFiles = (box) => refresh(`[data-field="${CSS.escape(box.dataset.field)}"] [data-kept]`);
const erase = (box, id) => call("DELETE", `/cases/${box.dataset.caseId}/files/${id}`);

async function take(box, { file, made }) {
  const bar = made.querySelector("progress");
  if (!made.isConnected) return;
  bar.max = file.size;
  try {
    const document_ = await sendFile(file, box.dataset, (bytes) => { bar.value = Math.min(bytes, file.size); });
    if (!made.isConnected) {
      await erase(box, document_.document_id);
      return;
    }
    made.dataset.state = document_.state;
    made.querySelector("[data-said]").textContent = box.dataset[document_.state] ?? box.dataset.quarantined;
    bar.remove();
    const kept = document.createElement("input");
    kept.type = "hidden";
    kept.name = box.dataset.field;
    kept.value = document_.document_id;
    made.append(kept);
    made.id = `fil-${document_.document_id}`;
    box.querySelector("[data-kept]").append(made);
    // The live update with the inspection's result may have arrived before this row was in the list.
    refreshFiles(box);
    box.closest("form").dispatchEvent(new CustomEvent("save-now"));
  } catch (problem) {
    refuse(made, problem instanceof Refused ? `${problem.problem.title ?? ""} ${problem.problem.detail ?? ""}`.trim() : box.dataset.failed);
  }
}

// Remove a file. In a draft, saving the form without it deletes it; other forms delete it through the API.
async function remove(box, made) {
  const id = made.querySelector("input[type=hidden]")?.value;
  if (id && box.dataset.answers) {
    try {
      await erase(box, id);
    } catch (problem) {
      if (!(problem instanceof Refused) || problem.status >= 500) {
        made.querySelector(".state").textContent = box.dataset.notRemoved;
        return;
      }
    }
  }
  made.remove();
  refreshFiles(box); // another row may name this file as its duplicate
  box.closest("form").dispatchEvent(new CustomEvent("save-now"));
}

export function takeFiles(root) {
  for (const box of root.querySelectorAll("[data-files]")) {
    if (box.dataset.ready) continue;
    box.dataset.ready = "1";
    const input = box.querySelector("input[type=file]");
    const drop = box.querySelector(".drop");
    const form = box.closest("form");
    form.addEventListener("submit", hold, true);
    const takeAll = async (files) => {
      for (const each of enqueueFiles(box, files)) await take(box, each);
      resumeSubmit(form);
    };
    let sorted = Promise.resolve(); // files from the sorter (attachments.js) arrive one by one, and are sent in turn
    box.addEventListener("take-file", ({ detail }) => {
      for (const each of enqueueFiles(box, [detail])) sorted = sorted.then(() => take(box, each)).then(() => resumeSubmit(form));
    });
    const takeChosen = () => {
      const chosen = [...input.files];
      input.value = "";
      takeAll(chosen);
    };
    input.addEventListener("change", takeChosen);
    if (input.files.length) takeChosen(); // files were chosen before this script loaded
    drop.addEventListener("dragover", (event) => { event.preventDefault(); drop.classList.add("over"); });
    drop.addEventListener("dragleave", () => drop.classList.remove("over"));
    drop.addEventListener("drop", (event) => {
      event.preventDefault();
      drop.classList.remove("over");
      takeAll([...event.dataTransfer.files]);
    });
    box.addEventListener("click", (event) => {
      const button = event.target.closest("[data-drop]");
      if (!button) return;
      event.preventDefault();
      remove(box, button.closest("li"));
    });
  }
}
