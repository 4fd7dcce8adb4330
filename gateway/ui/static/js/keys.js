// Keyboard shortcuts of the operator portal. Those of a single character can be switched off (WCAG 2.1.4).
const SWITCHED_OFF = "single-keys-off";
const TYPING = "textarea, select, input:not([type=checkbox], [type=radio]), [contenteditable], dialog";
const shortcuts = new Map();
let isEnabled = true;

// Bind a character to a handler. It does not run while the user is typing.
export function onKey(character, handler) {
  shortcuts.set(character, handler);
}

function readSetting() {
  try {
    isEnabled = !localStorage.getItem(SWITCHED_OFF);
  } catch { /* storage may be blocked: the setting then lasts for this page */ }
}

function saveSetting(enabled) {
  isEnabled = enabled;
  try {
    if (enabled) localStorage.removeItem(SWITCHED_OFF);
    else localStorage.setItem(SWITCHED_OFF, "1");
  } catch { /* as in readSetting */ }
}

function showHelp() {
  const dialog = document.importNode(document.querySelector("#hurtigtaster template").content.firstElementChild, true);
  const toggle = dialog.querySelector("[type=checkbox]");
  toggle.checked = isEnabled;
  toggle.addEventListener("change", () => saveSetting(toggle.checked));
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}

function focusSearch() {
  const field = document.getElementById("hovedsok");
  if (!field) return;
  field.focus();
  field.select();
}

// A closed `details` still lays out its content in some browsers.
const isUsable = (element) => !element.disabled && element.getClientRects().length > 0
  && !element.closest("[inert], details:not([open]) > :not(summary)");

// Return the buttons that could submit the focused form, narrowed to the most likely ones.
function buttonsFor(focused) {
  if (focused.dataset.submitWith) return [document.getElementById(focused.dataset.submitWith)];
  const form = focused.form ?? focused.closest("form");
  // A button with `formtarget` opens a preview, and leaves the form unsent.
  const buttons = [...(form?.elements ?? [])].filter((each) => each.type === "submit" && !each.formTarget && isUsable(each));
  if (buttons.includes(focused)) return [focused];
  const only = (selector) => buttons.filter((button) => button.matches(selector));
  return [only("[data-main-action]"), only(":not([data-variant]), [data-variant=primary]"), buttons].find((some) => some.length) ?? [];
}

// Submit the focused form, or else press the page's main action. Between equal buttons, the user must choose.
function pressMainAction(event) {
  const buttons = buttonsFor(event.target);
  const button = buttons[0] ?? [...document.querySelectorAll("[data-main-action], [data-open-action]")].find(isUsable);
  if (!button) return;
  event.preventDefault();
  if (event.repeat) return;
  const isAnotherFormOpen = button.matches("[data-open-action]");
  if (buttons.length > 1 || isAnotherFormOpen) button.focus();
  else button.click();
}

function handleKey(event) {
  if (event.defaultPrevented || event.isComposing || event.altKey) return;
  if (event.ctrlKey || event.metaKey) {
    if (event.key === "Enter") pressMainAction(event);
    // In a text editor, Ctrl+K conventionally inserts a link.
    if (event.key?.toLowerCase() === "k" && !event.shiftKey && !event.target.closest("[contenteditable], dialog")) {
      event.preventDefault();
      focusSearch();
    }
  } else if (isEnabled && shortcuts.has(event.key) && !event.target.closest(TYPING)) {
    event.preventDefault();
    shortcuts.get(event.key)();
  }
}

export function watchKeys() {
  const opener = document.getElementById("hurtigtaster");
  if (!opener) return;
  readSetting();
  window.addEventListener("storage", readSetting);
  opener.hidden = false;
  opener.querySelector("button").addEventListener("click", showHelp);
  onKey("?", showHelp);
  onKey("/", focusSearch);
  document.addEventListener("keydown", handleKey);
}
