// Browser storage for form input until the server has accepted it. There is one entry per form and tab, since tabs may
// hold different text. A signed-in user's entries go in localStorage. Anonymous ones go in sessionStorage, as the
// device may be shared.
const DAYS = 14;
const DAY = 24 * 3600 * 1000;
const PREFIX = "typed:";
const TAKEN = "__Host-taken"; // cookie with the keys of the forms that the server last accepted
const person = document.body.dataset.signedIn ?? "";

const stores = (() => { try { return [localStorage, sessionStorage]; } catch { return []; } })(); // may be blocked
const own = stores[person ? 0 : 1];
const tab = (() => { try { return (sessionStorage.tab ??= crypto.randomUUID()); } catch { return ""; } })();

const names = (store, prefix) => Object.keys(store).filter((name) => name.startsWith(prefix));
const withoutTab = (name) => name.replace(/@[^@]*$/, "");

function parse(text) {
  try { return JSON.parse(text); } catch { return null; }
}

// Return a form's storage key. A form without an `action` is identified by its page's path.
export function storageKeyOf(form) {
  return `${PREFIX}${person}:${form.getAttribute("action") ?? location.pathname}#${form.dataset.draft ?? ""}@${tab}`;
}

// Return the storage key of a note that all tabs share. It expires and is purged like form input.
export const keyOf = (name) => `${PREFIX}${person}:${name}`;

export function read(name) {
  return parse(own?.getItem(name));
}

export function write(name, entry) {
  try { own?.setItem(name, JSON.stringify({ ...entry, at: Date.now() })); } catch { /* storage is full: the input stays in the page */ }
}

export function remove(name) {
  own?.removeItem(name);
}

function entries() {
  return own ? names(own, `${PREFIX}${person}:`).map((name) => [name, read(name)]).filter(([, entry]) => entry) : [];
}

// Return every tab's entries for the form that posts to this path.
export const entriesOf = (action) => entries().filter(([name]) => name.startsWith(`${PREFIX}${person}:${action}#`));

export const ownEntries = () => entries().filter(([name]) => name.endsWith(`@${tab}`));

// Lock an entry while its page is open, so that other tabs do not take it over.
export function hold(name) {
  navigator.locks?.request(name, () => new Promise(() => {}));
}

// Move unlocked entries of other tabs to this one, newest first. Returns their new storage keys.
export async function takeOver(isWanted) {
  const taken = [];
  const others = entries().filter(([name]) => !name.endsWith(`@${tab}`)).sort(([, one], [, other]) => other.at - one.at);
  for (const [name, entry] of others) {
    const here = `${withoutTab(name)}@${tab}`;
    if (!isWanted(here, entry)) continue;
    await navigator.locks?.request(name, { ifAvailable: true }, (lock) => {
      if (!lock || own.getItem(here) || !own.getItem(name)) return;
      own.setItem(here, own.getItem(name));
      own.removeItem(name);
      taken.push(here);
    });
  }
  return taken;
}

// Delete saved form input that the server has accepted or that has expired. Text typed after the submit is retained. So
// is input autosaved on leaving a page that is reopened at once, in any tab: that page may have been rendered before
// the save arrived.
export function purgeAccepted() {
  const here = [...document.querySelectorAll("form[data-autosave]")].map(storageKeyOf).map(withoutTab);
  const taken = document.cookie.match(/(?:^|; )__Host-taken=([^;]*)/)?.[1].split(".") ?? [];
  for (const store of stores) {
    for (const name of names(store, PREFIX)) {
      const entry = parse(store.getItem(name));
      const done = entry?.sent && taken.includes(entry.key) && !(entry.sent === "left" && here.includes(withoutTab(name)));
      if (!entry || done || Date.now() - entry.at > DAYS * DAY) store.removeItem(name);
    }
  }
  if (taken.length) document.cookie = `${TAKEN}=; Max-Age=0; Path=/; Secure`;
}

// On logout, delete all of the user's entries, for every firm.
export function purgeUserEntries() {
  if (own) names(own, PREFIX + person.split(".")[0]).forEach(remove);
}
