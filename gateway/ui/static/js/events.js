// Live updates over server-sent events. A part of the page is refetched only when an event concerns it.
// All tabs share one stream: the tab that holds the lock forwards events to the others.
import { refresh, watchAnswers } from "./refreshing.js";

const CHANNEL = "live";
const NAMES = ["case", "notices", "news", "public_notice", "incident", "firm", "version", "resync", "end"];
const PAUSE = 5000;
const FRESH_MS = 5000; // less than the service worker waits before it serves a cached page
const CONNECT_MS = 3000; // less than the margin that the gateway adds to a replay
const build = document.querySelector('meta[name="build"]')?.content;
const session = document.querySelector('meta[name="csrf"]')?.content;
let hasSessionEnded = false;

function handleEvent(name, body) {
  if (name === "version" && body.build !== build) {
    const prompt = document.getElementById("newer");
    if (prompt) prompt.hidden = false;
  } else if (name === "case") {
    refresh(`[data-case="${CSS.escape(body.case_id)}"], [data-live~="cases"]`);
  } else if (name === "resync") {
    refresh("[data-case], [data-live]");
  } else if (name === "signed_out") {
    if (body.session === session) showSignedOut(body.left);
  } else if (name !== "end" && name !== "version") {
    refresh(`[data-live~="${CSS.escape(name)}"]`);
  }
}

// Show the signed-out notice. After a logout the content is hidden; after a timeout it stays, so no input is lost.
function showSignedOut(left) {
  hasSessionEnded = true;
  document.getElementById("signed-out").hidden = false;
  if (left) document.querySelector("main").hidden = true;
}

export function broadcastLogout() {
  new BroadcastChannel(CHANNEL).postMessage({ name: "signed_out", body: { session, left: true } });
}

export function listen() {
  watchAnswers(); // runs without a session too: the wall board polls on a timer
  if (!document.body.hasAttribute("data-signed-in") || !window.EventSource) return;
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = ({ data }) => handleEvent(data.name, data.body);
  const broadcast = (name, body) => {
    channel.postMessage({ name, body });
    handleEvent(name, body);
  };
  if (!navigator.locks) {
    runStream(broadcast);
    return;
  }
  navigator.locks.request(CHANNEL, { ifAvailable: true }, (lock) => {
    if (lock) return runStream(broadcast, isFresh() ? () => channel.postMessage({ name: "resync", body: {} }) : null);
    handleEvent("resync", {});
    return undefined;
  }).then(() => takeTurns(broadcast));
}

// Wait for the lock that lets one tab open the event stream. A tab releases it when its stream ends, as another tab may
// have a new session.
async function takeTurns(broadcast) {
  while (!hasSessionEnded) {
    await navigator.locks.request(CHANNEL, () => (hasSessionEnded ? undefined : runStream(broadcast)));
    await new Promise((done) => setTimeout(done, PAUSE));
  }
}

// Check the session, since EventSource does not expose why a connection was refused.
async function isSignedOut() {
  const answer = await fetch("/api/v1/me", { cache: "no-store", headers: { "X-Unattended": "1" } }).catch(() => null);
  return answer?.status === 401;
}

// Whether the page has just come from the server, and not from a cache.
function isFresh() {
  return performance.now() < FRESH_MS && performance.getEntriesByType("navigation")[0]?.type !== "back_forward";
}

// Open the event stream. The promise resolves when the stream ends for good, not on reconnections.
// With `resyncOtherTabs`, the gateway replays the events since this page was requested, which spares it a resync.
function runStream(broadcast, resyncOtherTabs) {
  return new Promise((release) => {
    const askedAt = performance.now();
    let isReplayed = Boolean(resyncOtherTabs);
    const source = new EventSource(`/api/v1/events${isReplayed ? `?replay=${Math.ceil(askedAt / 1000)}` : ""}`);
    const end = (signedOut) => {
      source.close();
      if (signedOut) broadcast("signed_out", { session });
      release();
    };
    source.addEventListener("open", () => {
      // Catch the changes that were missed while disconnected, or since the page was rendered.
      if (isReplayed && performance.now() - askedAt < CONNECT_MS) resyncOtherTabs();
      else broadcast("resync", {});
      document.documentElement.dataset.live = "on";
    });
    source.addEventListener("error", async () => {
      isReplayed = false;
      document.documentElement.dataset.live = "off";
      if (source.readyState === EventSource.CLOSED) end(await isSignedOut());
    });
    for (const name of NAMES) {
      source.addEventListener(name, (event) => {
        const body = JSON.parse(event.data);
        broadcast(name, body);
        if (name === "end" && ["signed_out", "replaced"].includes(body.why)) end(body.why === "signed_out");
      });
    }
    window.addEventListener("pagehide", () => source.close());
  });
}
