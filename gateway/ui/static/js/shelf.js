// A small IndexedDB store that holds photos and emergency reports on the device until they are delivered.
// It survives browser restarts.
function settled(request) {
  return new Promise((done, failed) => {
    request.onsuccess = () => done(request.result);
    request.onerror = () => failed(request.error);
  });
}

async function run(name, mode, act) {
  const opening = indexedDB.open(name, 1);
  opening.onupgradeneeded = () => opening.result.createObjectStore(name, { keyPath: "key" });
  const database = await settled(opening);
  try {
    const transaction = database.transaction(name, mode, { durability: "strict" });
    const over = new Promise((done, failed) => {
      transaction.oncomplete = done;
      transaction.onabort = () => failed(transaction.error);
    });
    const result = await settled(act(transaction.objectStore(name)));
    await over;
    return result;
  } finally {
    database.close();
  }
}

export const shelf = (name) => ({
  put: (thing) => run(name, "readwrite", (store) => store.put(thing)),
  get: (key) => run(name, "readonly", (store) => store.get(key)),
  // Update a record; do nothing if it has been deleted.
  change: (key, changes) => run(name, "readwrite", (store) => {
    const asked = store.get(key);
    asked.addEventListener("success", () => { if (asked.result) store.put({ ...asked.result, ...changes }); });
    return asked;
  }),
  remove: (key) => run(name, "readwrite", (store) => store.delete(key)),
  all: () => run(name, "readonly", (store) => store.getAll()).catch(() => []), // storage may be blocked
});
