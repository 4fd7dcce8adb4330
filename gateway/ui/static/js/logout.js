// Clears what the device stores about a user when they log out, since a van's phone may be shared. An unsent emergency
// report stays: it must still reach the duty centre.
import { purgeUserEntries } from "./device.js";
import { broadcastLogout } from "./events.js";
import { purgeCachedPages } from "./kept-pages.js";
import { shelf } from "./shelf.js";

const user = document.body.dataset.signedIn?.split(".")[0];
const OWNER_FIELDS = { photos: "person", notices: "whose" };

// Return the user's unsent photos and forms, for every firm, as functions that delete them.
async function findUnsent() {
  const found = [];
  for (const [name, field] of Object.entries(OWNER_FIELDS)) {
    const store = shelf(name);
    const own = (await store.all()).filter((record) => record[field]?.startsWith(`${user}.`));
    found.push(...own.map(({ key }) => () => store.remove(key)));
  }
  return found;
}

// Returns false if the user chose to stay.
async function clearDevice(question) {
  const unsent = await findUnsent();
  if (unsent.length && !confirm(question)) return false;
  broadcastLogout();
  // Storage that fails must not prevent the logout.
  await Promise.allSettled([...unsent, purgeCachedPages, purgeUserEntries, () => sessionStorage.clear()].map(async (purge) => purge()));
  return true;
}

export function clearOnLogout() {
  let isCleared = false;
  document.addEventListener("submit", async (event) => {
    const form = event.target;
    if (isCleared || !form.hasAttribute("data-logs-out")) return;
    event.preventDefault();
    event.stopPropagation();
    if (form.dataset.sending) return;
    form.dataset.sending = "1";
    isCleared = await clearDevice(form.dataset.logsOut);
    await new Promise((done) => setTimeout(done)); // a form cannot be submitted from within its own submit event
    delete form.dataset.sending;
    if (isCleared) form.requestSubmit();
  }, true);
}
