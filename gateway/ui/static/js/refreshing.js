// Fetches a part of the page anew when told that it has changed. A change told while the part is
// being fetched is not lost though the answer replaces the element, and a failed fetch is repeated.
const LONGEST_PAUSE = 30_000;
const HELD_PAUSE = 3000;
// Nobody did this: it keeps no session alive.
const headers = { "X-Unattended": "1" };
const asking = new Set();
const again = new Set();
const held = new Set();
const failures = new Map();

const nameOf = (part) => part.id || part.getAttribute("hx-get");
const isLive = (part) => part.matches?.("[data-case], [data-live]") && part.hasAttribute("hx-get");

function ask(part) {
  const name = nameOf(part);
  if (asking.has(name)) {
    again.add(name);
    return;
  }
  asking.add(name);
  // Not by its trigger: an element just put in place does not listen yet.
  window.htmx?.ajax("GET", part.getAttribute("hx-get"), { source: part, headers }).catch(() => {});
}

function now(part) {
  return part.isConnected ? part : document.getElementById(part.id);
}

function askAgain(part, pause) {
  setTimeout(() => {
    const there = now(part);
    if (there && isLive(there)) ask(there);
  }, pause);
}

function answered({ detail }) {
  // The event comes from a parent when the answer has taken the part's place.
  const part = detail.requestConfig?.elt ?? detail.elt;
  if (!isLive(part)) return;
  const name = nameOf(part);
  // A list that changes all the time stands still for a moment, so that it can be used.
  const rest = Number(part.dataset.rest ?? 0);
  if (rest) {
    setTimeout(() => finished(part, name, detail), rest);
  } else {
    finished(part, name, detail);
  }
}

function finished(part, name, detail) {
  asking.delete(name);
  const status = detail.xhr?.status ?? 0;
  if (status === 0 || status === 429 || status >= 500) {
    const before = failures.get(name) ?? 0;
    failures.set(name, before + 1);
    askAgain(part, Math.min(1000 * 2 ** before, LONGEST_PAUSE));
    return;
  }
  failures.delete(name);
  if (held.delete(name)) {
    askAgain(part, HELD_PAUSE);
    return;
  }
  if (again.delete(name)) askAgain(part, 0);
}

export function refresh(selector) {
  for (const part of document.querySelectorAll(selector)) if (isLive(part)) ask(part);
}

// What a refusal gave back is as good as typed, though the server wrote it into the page.
function wasGivenBack(part) {
  if (part.querySelector(".wrong, [aria-invalid='true'], :is([data-kept], [data-going]) .file")) return true;
  if (!document.querySelector("main [role='alert']")) return false;
  return [...part.querySelectorAll("textarea")].some((field) => field.value !== "");
}

// A part with something typed in it is left alone: nothing typed is ever lost.
function isBeingWritten(part) {
  if (part.matches("[data-kept], [data-kept] .file")) return false; // of a file the server knows the state
  if (wasGivenBack(part)) return true;
  const hasForms = part.matches("#arbeid, #handlinger, #hendelsesliste, #hendelse-skjema");
  if (hasForms && part.querySelector("details[open]")) return true;
  return [...part.querySelectorAll("textarea, input:not([type=hidden])")].some(
    (field) => field.value !== field.defaultValue || field.checked !== field.defaultChecked,
  );
}

const isPlaying = (part) => [...part.querySelectorAll("audio")].some((sound) => !sound.paused);

// The session has ended, and what came is the login: what was there last stays.
function isAnotherPage({ xhr, pathInfo }) {
  return new URL(xhr.responseURL).pathname !== new URL(pathInfo.requestPath, location).pathname;
}

// What somebody has unfolded stays so, wherever it stands in the new part.
function keepUnfolded(part) {
  const titleOf = (details) => details.querySelector("summary")?.textContent;
  const unfolded = [...part.querySelectorAll("details.more[open]")].map(titleOf);
  const unfold = () => {
    const all = [...(now(part)?.querySelectorAll("details.more") ?? [])];
    for (const title of unfolded) {
      const found = all.filter((details) => titleOf(details) === title);
      if (found.length === 1) found[0].open = true;
    }
  };
  if (unfolded.length) queueMicrotask(unfold); // htmx swaps before it returns
}

export function watchAnswers() {
  document.body.addEventListener("htmx:oobBeforeSwap", ({ detail }) => {
    if (isBeingWritten(detail.target)) detail.shouldSwap = false;
  });
  document.body.addEventListener("htmx:beforeSwap", ({ detail }) => {
    const part = detail.target;
    if (detail.requestConfig?.elt !== part || !isLive(part)) return;
    if (isAnotherPage(detail)) {
      detail.shouldSwap = false;
    } else if (isBeingWritten(part) || isPlaying(part)) {
      detail.shouldSwap = false;
      held.add(nameOf(part));
    } else {
      keepUnfolded(part);
    }
  });
  document.body.addEventListener("htmx:afterRequest", answered);
}
