// The one-page form's camera buttons: downscale the photo, show a thumbnail, and read its barcode into a field.
import { loadReader, readSerialNumbers } from "./barcode.js";
import { focusNext } from "./quick-fields.js";
import { smaller } from "./smaller.js";

const taken = new WeakMap(); // each input's last photo, which is put back if the user cancels the camera

function setFile(input, file) {
  const chosen = new DataTransfer();
  chosen.items.add(file);
  input.files = chosen.files;
}

async function showPhoto(camera) {
  const input = camera.querySelector("input");
  const [file] = input.files;
  if (!file) return;
  taken.set(input, file);
  const label = camera.querySelector("[data-take]");
  label.textContent = label.dataset.retake;
  const picture = await createImageBitmap(file).catch(() => undefined); // HEIC, in most browsers
  const canvas = camera.querySelector("canvas");
  canvas.hidden = !picture;
  if (!picture) return;
  const side = Math.min(picture.width, picture.height);
  canvas.getContext("2d").drawImage(picture, (picture.width - side) / 2, (picture.height - side) / 2, side, side, 0, 0, canvas.width, canvas.height);
  picture.close();
}

export const showPhotos = (form) => form.querySelectorAll("[data-camera]").forEach(showPhoto);

// Fill in the photo's serial number. A number that the user typed is never replaced, but one from an earlier photo is.
async function scan(form, camera, photo) {
  const field = form.elements[camera.dataset.scans];
  const status = camera.querySelector("[data-scanned]");
  status.textContent = form.dataset.reading;
  const numbers = await readSerialNumbers(photo);
  const listed = (text) => text.replace("@", () => numbers.join(", "));
  if (field.value.trim() && field.value !== field.dataset.scanned) {
    status.textContent = numbers.length && !numbers.includes(field.value.trim()) ? listed(form.dataset.differs) : "";
    return;
  }
  field.value = field.dataset.scanned = numbers.length === 1 ? numbers[0] : "";
  field.dispatchEvent(new Event("change", { bubbles: true }));
  status.textContent = [form.dataset.notRead, form.dataset.read][numbers.length] ?? listed(form.dataset.several);
}

// Whether the user is typing, or has gone to another control while the photo was processed.
function hasMovedOn(camera, focusedBefore) {
  const focused = document.activeElement;
  if (focused.matches("input:not([type=file]), textarea, select")) return true;
  return focused !== focusedBefore && focused !== document.body && !camera.contains(focused);
}

async function take(form, camera) {
  const input = camera.querySelector("input");
  const [photo] = input.files;
  if (!photo) {
    if (taken.has(input)) setFile(input, taken.get(input));
    return;
  }
  const focused = document.activeElement;
  const { file, name } = await smaller(photo);
  setFile(input, new File([file], name, { type: file.type }));
  form.dispatchEvent(new Event("change", { bubbles: true }));
  await showPhoto(camera);
  await scan(form, camera, photo); // at full resolution, since a barcode is a small part of the photo
  if (!hasMovedOn(camera, focused)) focusNext(form, input);
}

// Returns an object whose `idle()` resolves when no photo is being processed.
export function watchCameras(form) {
  let busy = Promise.resolve();
  // Coverage may be gone by the time of the photo, so the reader is loaded when the user starts on the form.
  if (form.querySelector("[data-camera]")) form.addEventListener("focusin", () => loadReader().catch(() => {}), { once: true });
  for (const camera of form.querySelectorAll("[data-camera]")) {
    const input = camera.querySelector("input");
    const takeChosen = () => { busy = Promise.allSettled([busy, take(form, camera)]); };
    input.addEventListener("change", takeChosen);
    if (input.files.length) takeChosen();
  }
  return { idle: () => busy };
}
