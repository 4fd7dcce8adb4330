// The editor's picture panel: insert one of the page's pictures, or upload a new one. An upload is listed in the form
// field `new_pictures`, and the server attaches it when the page is saved.
const POLL_MS = 1000;
const MAX_POLLS = 90;
const TEXTS = ["alt", "caption", "credit"];

class Rejected extends Error {}

async function read(answer) {
  const body = await answer.json();
  if (answer.ok) return body;
  throw new Rejected(body.message);
}

// Upload a picture and wait for its inspection. Returns its id. Throws Rejected with a message for the user.
async function upload(form, file, texts) {
  const body = new FormData();
  body.set("csrf", form.elements.csrf.value);
  body.set("key", crypto.randomUUID().replaceAll("-", ""));
  body.set("alt.nb", texts.alt);
  body.set("caption.nb", texts.caption);
  body.set("credit", texts.credit);
  if (file) body.set("file", file);
  let picture = await read(await fetch("/nytt-bilde", { method: "POST", body }));
  for (let polls = 0; !picture.accepted; polls += 1) {
    if (polls === MAX_POLLS) throw new Error("the inspection timed out");
    await new Promise((done) => setTimeout(done, POLL_MS));
    picture = await read(await fetch(`/nytt-bilde/${picture.document_id}`));
  }
  return picture.document_id;
}

// `insert` is called with the `id` and `alt` of the picture to put at the cursor.
export function addPictures(box, form, insert) {
  const panel = box.querySelector("[data-pictures]");
  const part = (name) => panel.querySelector(`[data-part=${name}]`);
  const status = part("status");
  const place = (id, alt) => {
    panel.hidden = true;
    insert({ id, alt });
  };
  box.querySelector("[data-tool=picture]").addEventListener("click", () => { panel.hidden = !panel.hidden; });
  for (const button of panel.querySelectorAll("[data-picture]")) {
    button.addEventListener("click", () => place(button.dataset.picture, button.dataset.alt));
  }

  const send = async () => {
    if (panel.ariaBusy) return;
    panel.ariaBusy = "true";
    status.className = "";
    status.textContent = status.dataset.busy;
    try {
      const texts = Object.fromEntries(TEXTS.map((name) => [name, part(name).value.trim()]));
      const id = await upload(form, part("file").files[0], texts);
      const listed = form.elements.new_pictures;
      listed.value = JSON.stringify([...JSON.parse(listed.value || "[]"), { document_id: id, ...texts }]);
      for (const name of ["file", "alt", "caption"]) part(name).value = "";
      status.textContent = "";
      place(id, texts.alt);
    } catch (error) {
      status.className = "wrong";
      status.textContent = error instanceof Rejected ? error.message : status.dataset.failed;
    }
    panel.ariaBusy = null;
  };
  part("send").addEventListener("click", send);
  panel.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || !event.target.matches("[type=text]")) return;
    event.preventDefault(); // Enter would submit the form
    send();
  });

  // A picture that is dropped or pasted goes to the panel, which asks for its texts. Word adds a picture of the copied
  // text to the clipboard, so anything with text is left to the editor.
  const take = (event) => {
    const data = event.dataTransfer ?? event.clipboardData;
    const file = [...data.files].find((each) => each.type.startsWith("image/"));
    if (!file || data.getData("text/plain")) return;
    event.preventDefault();
    event.stopPropagation();
    const chosen = new DataTransfer();
    chosen.items.add(file);
    part("file").files = chosen.files;
    panel.hidden = false;
    part("alt").focus();
  };
  for (const name of ["drop", "paste"]) box.addEventListener(name, take, { capture: true });
}
