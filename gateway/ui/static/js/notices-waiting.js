// Loads the sender of one-page forms, but only if the user has one that waits.
import { shelf } from "./shelf.js";

async function sendWaiting() {
  const isWaiting = ({ whose, state }) => whose === document.body.dataset.signedIn && state !== "filling";
  if ((await shelf("notices").all()).some(isWaiting)) await import("./notices.js").then(({ sendNotices }) => sendNotices(), () => {});
}

export function watchNotices() {
  if (!document.getElementById("notices")) return;
  window.addEventListener("online", sendWaiting);
  sendWaiting();
}
