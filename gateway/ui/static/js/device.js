// What somebody has typed is kept on this device until the server has taken it in: one entry for each
// form and tab, as two tabs may hold different words. A signed-in person's entries outlive the tab.
// A stranger's do not: the next one here is another.
const DAYS = 14;
const DAY = 24 * 3600 * 1000;
const PREFIX = "typed:";
const TAKEN = "__Host-taken"; // the keys of the forms the server took in last
const person = document.body.dataset.signedIn ?? "";

const stores = (() => { try { return [localStorage, sessionStorage]; } catch { return []; } })(); // may be forbidden
const own = stores[person ? 0 : 1];
const tab = (() => { try { return (sessionStorage.tab ??= crypto.randomUUID()); } catch { return ""; } })();

const names = (store, prefix) => Object.keys(store).filter((name) => name.startsWith(prefix));

function parse(text) {
  try { return JSON.parse(text); } catch { return null; }
}

// A form without an address is sent to its page.
export function nameOf(form) {
  return `${PREFIX}${person}:${form.getAttribute("action") ?? location.pathname}#${form.dataset.draft ?? ""}@${tab}`;
}

export function read(name) {
  return parse(own?.getItem(name));
}

export function write(name, entry) {
  try { own?.setItem(name, JSON.stringify({ ...entry, at: Date.now() })); } catch { /* no room: the page still has it */ }
}

export function remove(name) {
  own?.removeItem(name);
}

function entries() {
  return own ? names(own, `${PREFIX}${person}:`).map((name) => [name, read(name)]).filter(([, entry]) => entry) : [];
}

export const ownEntries = () => entries().filter(([name]) => name.endsWith(`@${tab}`));

// While a page has the form open, its entry is that page's.
export function hold(name) {
  navigator.locks?.request(name, () => new Promise(() => {}));
}

// What another tab has left behind, newest first, comes to this one; gives the entries' names here.
export async function takeOver(isWanted) {
  const taken = [];
  const others = entries().filter(([name]) => !name.endsWith(`@${tab}`)).sort(([, one], [, other]) => other.at - one.at);
  for (const [name, entry] of others) {
    const here = name.replace(/@[^@]*$/, `@${tab}`);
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

// Text typed after the press is not what was taken in, and stays. So does what was left with a page
// that is opened again at once: it may have been made before the text arrived.
export function forgetTaken() {
  const here = [...document.querySelectorAll("form[data-autosave]")].map(nameOf);
  const taken = document.cookie.match(/(?:^|; )__Host-taken=([^;]*)/)?.[1].split(".") ?? [];
  for (const store of stores) {
    for (const name of names(store, PREFIX)) {
      const entry = parse(store.getItem(name));
      const done = entry?.sent && taken.includes(entry.key) && !(entry.sent === "left" && here.includes(name));
      if (!entry || done || Date.now() - entry.at > DAYS * DAY) store.removeItem(name);
    }
  }
  if (taken.length) document.cookie = `${TAKEN}=; Max-Age=0; Path=/; Secure`;
}

// Whoever logs out leaves nothing behind, of whichever firm.
export function forgetPerson() {
  if (own) names(own, PREFIX + person.split(".")[0]).forEach(remove);
}
