// Refetches live fragments of the page when they change. A change announced during a fetch triggers another one, and a
// failed fetch is retried.
const LONGEST_PAUSE = 30_000;
const HELD_PAUSE = 3000;
// Marks background requests, so that they do not extend the session.
const headers = { "X-Unattended": "1" };
const inFlight = new Set();
const again = new Set();
const held = new Set();
const failures = new Map();

const nameOf = (part) => part.id || part.getAttribute("hx-get");
const isLive = (part) => part.matches?.("[data-case], [data-live]") && part.hasAttribute("hx-get");

function fetchPart(part) {
  const name = nameOf(part);
  if (inFlight.has(name)) {
    again.add(name);
    return;
  }
  inFlight.add(name);
  window.htmx?.ajax("GET", part.getAttribute("hx-get"), { source: part, headers }).catch(() => {});
}

function currentElement(part) {
  return part.isConnected ? part : document.getElementById(part.id);
}

function fetchLater(part, pause) {
  setTimeout(() => {
    const there = currentElement(part);
    if (there && isLive(there)) fetchPart(there);
  }, pause);
}

function answered({ detail: { ctx } }) {
  const part = ctx.sourceElement;
  const status = ctx.text === undefined ? 0 : ctx.response.status;
  if (!isLive(part)) return;
  const name = nameOf(part);
  // Throttle frequently changing lists (`data-rest`, in milliseconds), so that they remain usable.
  const rest = Number(part.dataset.rest ?? 0);
  if (rest) {
    setTimeout(() => finished(part, name, status), rest);
  } else {
    finished(part, name, status);
  }
}

function finished(part, name, status) {
  inFlight.delete(name);
  if (status === 0 || status === 429 || status >= 500) {
    const before = failures.get(name) ?? 0;
    failures.set(name, before + 1);
    fetchLater(part, Math.min(1000 * 2 ** before, LONGEST_PAUSE));
    return;
  }
  failures.delete(name);
  if (held.delete(name)) {
    fetchLater(part, HELD_PAUSE);
    return;
  }
  if (again.delete(name)) fetchLater(part, 0);
}

export function refresh(selector) {
  for (const part of document.querySelectorAll(selector)) if (isLive(part)) fetchPart(part);
}

// Whether the fragment holds input from a rejected form. It counts as unsaved, although the server rendered it.
function hasRejectedInput(part) {
  if (part.querySelector(".wrong, [aria-invalid='true'], :is([data-kept], [data-going]) .file")) return true;
  if (!document.querySelector("main [role='alert']")) return false;
  return [...part.querySelectorAll("textarea")].some((field) => field.value !== "");
}

// Whether the fragment holds unsaved input, in which case it must not be replaced.
function hasUnsavedInput(part) {
  if (part.matches("[data-kept], [data-kept] .file")) return false; // the server has the current state of files
  if (hasRejectedInput(part)) return true;
  const hasForms = part.matches("#arbeid, #handlinger, #hendelsesliste, #hendelse-skjema");
  if (hasForms && part.querySelector("details[open]:not(.fold)")) return true;
  return [...part.querySelectorAll("textarea, input:not([type=hidden])")].some(
    (field) => field.value !== field.defaultValue || field.checked !== field.defaultChecked,
  );
}

const isPlaying = (part) => [...part.querySelectorAll("audio")].some((sound) => !sound.paused);

// Whether the response was redirected, as to the login after the session ends. The old content then stays.
function isAnotherPage({ request, response }) {
  return new URL(response.raw.url).pathname !== new URL(request.action, location).pathname;
}

// Reopen expanded `details` elements after a swap, matching them by title.
function preserveExpanded(part) {
  const titleOf = (details) => details.querySelector("summary")?.textContent;
  const unfolded = [...part.querySelectorAll("details.more[open]")].map(titleOf);
  const unfold = () => {
    const all = [...(currentElement(part)?.querySelectorAll("details.more") ?? [])];
    for (const title of unfolded) {
      const found = all.filter((details) => titleOf(details) === title);
      if (found.length === 1) found[0].open = true;
    }
  };
  if (unfolded.length) queueMicrotask(unfold); // runs after htmx's synchronous swap
}

function beforeSwap(event) {
  const { ctx, tasks } = event.detail;
  const part = ctx.target;
  if (ctx.sourceElement === part && isLive(part)) {
    const isHeld = !isAnotherPage(ctx) && (hasUnsavedInput(part) || isPlaying(part));
    if (isHeld) held.add(nameOf(part));
    if (isHeld || isAnotherPage(ctx)) {
      event.preventDefault();
      return;
    }
    preserveExpanded(part);
  }
  for (const task of tasks.filter(({ type }) => type === "oob")) {
    if (hasUnsavedInput(task.target)) tasks.splice(tasks.indexOf(task), 1);
    else if (task.target.closest(".firm-case")) preserveExpanded(task.target);
  }
}

export function watchAnswers() {
  document.body.addEventListener("htmx:before:swap", beforeSwap);
  // Once htmx has replaced the fragment, it fires the event on the document.
  document.addEventListener("htmx:finally:request", answered);
}
