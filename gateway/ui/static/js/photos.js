// Photos of site work and of incidents. Each is stored on the device when taken, and uploaded automatically once
// online. Every step has its own idempotency key, so an interrupted upload resumes without duplicates.
import { updateCached } from "./kept-pages.js";
import { captionOf, deliverPhoto } from "./photo-targets.js";
import { call, isFinal, Refused } from "./requests.js";
import { loaded, shelfOrMemory } from "./shelf.js";
import { sendFile } from "./upload.js";
import { refresh } from "./refreshing.js";
import { smaller } from "./smaller.js";

const RETRY_MS = 10_000;
const CONFIRMATION_MS = 3000;
const DAY = 86_400_000;
const POSITION_OPTIONS = { enableHighAccuracy: true, maximumAge: 60_000, timeout: 10_000 };
const { put: putPhoto, get: getPhoto, change: changePhoto, remove: removePhoto, all: allPhotos, isInMemory } = shelfOrMemory("photos");
const person = document.body.dataset.signedIn ?? "";
// The cached offline page is shared by all users, so it cannot know whose photos are waiting.
const isOwnerUnknown = !person && document.body.hasAttribute("data-from-device");
const locating = new Set();
const refused = new Set();
let timer = 0;

// Find a photo's widgets: a case's checklist item, or an incident (`to`, which is empty until the report is sent).
const boxesOf = ({ caseId, item, to }) => document.querySelectorAll(to === undefined
  ? `[data-photos][data-case-id="${CSS.escape(caseId)}"][data-item="${CSS.escape(item)}"]`
  : `[data-photos][data-to="${CSS.escape(to)}"]`);
const hasReport = (photo) => photo.to !== "";

// Photos without an owner are uploaded without a login.
const isOwn = (photo) => [person, ""].includes(photo.person);

function showIn(box, photo, state, words) {
  const id = `foto-${photo.key}`;
  let row = document.getElementById(id);
  if (!row) {
    row = box.querySelector("template").content.firstElementChild.cloneNode(true);
    row.id = id;
    row.querySelector("[data-name]").textContent = new Date(photo.takenAt).toLocaleString(document.documentElement.lang, { dateStyle: "short", timeStyle: "short", timeZone: "Europe/Oslo" });
    row.querySelector("[data-drop]").addEventListener("click", async () => {
      await removePhoto(photo.key);
      row.remove();
      showCount();
    });
    box.querySelector("[data-waiting-photos]").append(row);
  }
  row.dataset.state = state;
  row.querySelector("[data-said]").textContent = words ?? box.dataset[state === "kept" && isInMemory(photo.key) ? "full" : state];
  row.querySelector("[data-drop]").hidden = ["sending", "delivered"].includes(state);
  if (state === "delivered" && photo.person) setTimeout(() => row.remove(), CONFIRMATION_MS); // stays for anonymous reporters, who see it nowhere else
}

const show = (photo, state, words) => boxesOf(photo).forEach((box) => showIn(box, photo, state, words));

// The status bar counts only photos not listed on this page, so that it does not cover the duty number.
const isOutOfSight = (photo) => photo.person || !boxesOf(photo).length;

async function showCount() {
  const photos = (await allPhotos()).filter((photo) => hasReport(photo) && isOutOfSight(photo));
  const own = isOwnerUnknown ? photos.length : photos.filter(isOwn).length;
  const bar = document.getElementById("photos");
  for (const [whose, count] of [["own", own], ["others", person ? 0 : photos.length - own]]) {
    const line = bar.querySelector(`[data-${whose}]`);
    line.hidden = !count;
    line.querySelector("[data-count]").textContent = String(count);
  }
  bar.hidden = !bar.querySelector("p:not([hidden])");
}

async function deliverToIncident({ key, to, file, name, takenAt, place }) {
  const form = new FormData();
  form.append("photo", file, name);
  for (const [field, value] of Object.entries({ at: takenAt, ...place })) form.append(field, value);
  await call("POST", to, form, key);
}

async function deliverToCase(photo) {
  const { key, caseId, item, kind, file, name } = photo;
  let { documentId } = photo;
  if (!documentId) {
    const sent = await sendFile(new File([file], name, { type: file.type }), { caseId, kind, answers: photo.into === "draft" ? "" : `${item}.photos` }, () => {}, key);
    documentId = sent.document_id;
    await changePhoto(key, { documentId });
  }
  await deliverPhoto({ ...photo, documentId });
  await updateCached([`/saker/${caseId}/dokumentasjon`]); // so that the photo is listed if the page is opened offline
}

// An upload expires if it is not completed within a day, and must then be restarted.
const isOutdated = (problem) => problem instanceof Refused && problem.problem.code === "UploadNotFound";

async function renew(photo) {
  await removePhoto(photo.key);
  document.getElementById(`foto-${photo.key}`)?.remove();
  photo.key = crypto.randomUUID();
  await putPhoto(photo);
}

async function sendAll() {
  const isReady = (photo) => isOwn(photo) && hasReport(photo) && !refused.has(photo.key) && !locating.has(photo.key);
  const waiting = (await allPhotos()).filter(isReady);
  for (const { key } of waiting) {
    const photo = await getPhoto(key);
    if (!photo) continue; // deleted during an earlier upload
    show(photo, "sending");
    try {
      photo.file = await loaded(photo.file);
      await (photo.to === undefined ? deliverToCase(photo) : deliverToIncident(photo));
    } catch (problem) {
      if (isOutdated(problem)) await renew(photo);
      if (isOutdated(problem) || !(problem instanceof Refused && isFinal(problem.status))) {
        show(photo, "kept");
        timer = setTimeout(sendPhotos, RETRY_MS);
        return;
      }
      refused.add(photo.key); // retried on the next page load
      show(photo, "refused", [problem.problem.title, problem.problem.detail].filter(Boolean).join(" "));
      continue;
    }
    await removePhoto(photo.key);
    show(photo, "delivered");
    refresh("#levert");
    await showCount();
  }
}

// Upload from one tab at a time, although concurrent uploads would be harmless.
function sendPhotos() {
  clearTimeout(timer);
  navigator.locks.request("photos", sendAll);
}

// Attach waiting photos to an emergency report that has just been sent, using its receipt URL.
export async function sendWithReport(receipt) {
  const { pathname } = new URL(receipt);
  if (!pathname.startsWith("/akutt/")) return;
  const to = `${pathname.replace("/akutt/", "/emergencies/")}/photos`;
  for (const photo of await allPhotos()) if (!hasReport(photo)) await changePhoto(photo.key, { to });
  sendPhotos();
}

// Delete photos whose report was not sent within a day, for example because the user phoned instead.
async function purgeUnsent() {
  for (const photo of await allPhotos()) {
    if (!hasReport(photo) && Date.now() - photo.keptAt > DAY) await removePhoto(photo.key);
  }
}

function locate() {
  return new Promise((done) => {
    navigator.geolocation.getCurrentPosition(
      ({ coords }) => done({ lat: coords.latitude, lon: coords.longitude, accuracy: coords.accuracy }),
      () => done(undefined),
      POSITION_OPTIONS,
    );
  });
}

// Some browsers ignore the input's `accept`, and some report no type for the phone's own photos.
const isPhoto = (file) => !file.type || file.type.startsWith("image/");

async function take(box, files) {
  const { caseId, item, kind, into, to, anybody } = box.dataset;
  const photos = [];
  box.querySelector("[data-no-photo]").hidden = files.every(isPhoto);
  for (const file of files.filter(isPhoto)) {
    const picture = to === undefined ? { file, name: file.name || "foto.jpg" } : await smaller(file);
    const takenAt = new Date(file.lastModified || Date.now()).toISOString();
    photos.push({
      ...picture, key: crypto.randomUUID(), person: anybody === undefined ? person : "", caseId, item, kind, into, to,
      takenAt, caption: captionOf(takenAt), keptAt: Date.now(),
    });
  }
  const wanted = box.querySelector("[data-with-place]")?.checked;
  for (const photo of photos) {
    if (wanted) locating.add(photo.key);
    await putPhoto(photo);
    showIn(box, photo, "kept");
  }
  navigator.storage?.persist?.();
  showCount();
  const place = wanted ? await locate() : undefined;
  for (const photo of photos) {
    if (place) await changePhoto(photo.key, { place });
    locating.delete(photo.key);
  }
  if (wanted) box.querySelector("[data-no-place]").hidden = Boolean(place);
  sendPhotos();
}

export async function takePhotos(root) {
  const boxes = [...root.querySelectorAll("[data-photos]")].filter((box) => !box.dataset.ready);
  for (const box of boxes) {
    box.dataset.ready = "1";
    for (const input of box.querySelectorAll("input[type=file]")) {
      const takeChosen = () => {
        const chosen = [...input.files];
        input.value = "";
        take(box, chosen);
      };
      input.addEventListener("change", takeChosen);
      if (input.files.length) takeChosen();
    }
  }
  if (!boxes.length) return;
  for (const photo of await allPhotos()) if (isOwn(photo)) show(photo, "kept");
}

export async function watchPhotos() {
  await purgeUnsent();
  window.addEventListener("online", sendPhotos);
  showCount();
  sendPhotos();
}
