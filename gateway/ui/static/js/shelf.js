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
    const [result] = await Promise.all([settled(act(transaction.objectStore(name))), over]);
    return result;
  } finally {
    database.close();
  }
}

// Return a copy of a record in which `convert` has replaced each file, whether a Blob or stored as bytes.
async function withFiles(value, convert) {
  if (value instanceof Blob || value?.fileBytes) return convert(value);
  if (Array.isArray(value)) return Promise.all(value.map((each) => withFiles(each, convert)));
  return value?.constructor === Object ? Object.fromEntries(await withFiles(Object.entries(value), convert)) : value;
}

const asBytes = async (file) => (file.fileBytes ? file : { fileBytes: await file.arrayBuffer(), name: file.name, type: file.type });

// Read a stored record's files into memory, which is needed before they are used. Safari posts an empty body for a
// form with a File from IndexedDB (WebKit bug 319985).
export const loaded = (record) => withFiles(record, async (file) => {
  const { fileBytes, name, type } = await asBytes(file);
  return new File([fileBytes], name ?? "", { type });
});

export function shelf(name) {
  // Operations run in order, so that the second attempt of a `put` cannot overwrite a later one.
  let latest = Promise.resolve();
  const inTurn = (act) => {
    const result = latest.then(act);
    latest = result.catch(() => {});
    return result;
  };
  const write = (act) => run(name, "readwrite", act);
  const read = (act) => inTurn(() => run(name, "readonly", act));
  const put = (record) => write((store) => store.put(record));
  return {
    // Safari's private tabs refuse a Blob, but store its bytes.
    put: (record) => inTurn(() => put(record).catch(() => withFiles(record, asBytes).then(put))),
    get: (key) => read((store) => store.get(key)),
    // Update a record; do nothing if it has been deleted.
    change: (key, changes) => inTurn(() => write((store) => {
      const asked = store.get(key);
      asked.addEventListener("success", () => { if (asked.result) store.put({ ...asked.result, ...changes }); });
      return asked;
    })),
    remove: (key) => inTurn(() => write((store) => store.delete(key))),
    all: () => read((store) => store.getAll()).catch(() => []), // storage may be blocked
  };
}

// A shelf that holds in the page's memory what the device cannot store.
export function shelfOrMemory(name) {
  const stored = shelf(name);
  const memory = new Map();
  return {
    isInMemory: (key) => memory.has(key),
    put: (record) => stored.put(record).then(() => memory.delete(record.key), () => memory.set(record.key, record)),
    get: async (key) => memory.get(key) ?? stored.get(key),
    change: async (key, changes) => (memory.has(key) ? Object.assign(memory.get(key), changes) : stored.change(key, changes)),
    remove: (key) => stored.remove(key).catch(() => {}).then(() => memory.delete(key)),
    all: async () => [...(await stored.all()).filter(({ key }) => !memory.has(key)), ...memory.values()],
  };
}
