// The wording editor: inserts placeholders at the cursor, and updates the preview after a pause in typing.
const PAUSE_MS = 700;
const form = document.querySelector("form[data-wording]");
let timer;
let latest = 0;

async function refreshPreview() {
  const turn = ++latest;
  const address = form.querySelector("[data-preview]").formAction;
  try {
    const response = await fetch(address, { method: "POST", body: new URLSearchParams(new FormData(form)) });
    const samples = new DOMParser().parseFromString(await response.text(), "text/html").querySelector("[data-samples]");
    if (samples && turn === latest) document.querySelector("[data-samples]").replaceWith(samples);
  } catch {
    // Offline: the last preview stays, and the next keystroke tries again.
  }
}

form.addEventListener("input", () => {
  clearTimeout(timer);
  timer = setTimeout(refreshPreview, PAUSE_MS);
});

for (const button of form.querySelectorAll("[data-insert]")) {
  button.hidden = false;
  button.addEventListener("click", () => {
    const field = document.getElementById(button.dataset.into);
    field.setRangeText(button.dataset.insert, field.selectionStart, field.selectionEnd, "end");
    field.focus();
    field.dispatchEvent(new Event("input", { bubbles: true }));
  });
}
