// What the page keeps in the reader's browser. Other pages and tabs share the storage, so each
// answer has an entry of its own, and nothing is written without being read afresh.

// The entries that a forbidden or full storage has refused. The tab's history keeps them.
const unsaved = { ...history.state?.unsaved };

// Returns nothing if the browser refuses, or if an entry is damaged.
function attempt(action) {
  try {
    return action();
  } catch {
    return undefined;
  }
}

const stored = key => unsaved[key] ?? attempt(() => JSON.parse(localStorage.getItem(key)));

// Returns whether the value will outlast the tab.
function store(key, value) {
  unsaved[key] = value;
  attempt(() => {
    localStorage.setItem(key, JSON.stringify(value));
    delete unsaved[key];
  });
  return !(key in unsaved);
}

function discard(key) {
  delete unsaved[key];
  attempt(() => localStorage.removeItem(key));
}

// The key of an entry is a list that begins with the title of its lecture.
const keyOf = (...parts) => 'hearsay ' + JSON.stringify([data.title, ...parts]);
const partsOf = key => attempt(() => JSON.parse(key.slice('hearsay '.length)).slice(1)) ?? [];
const lectureKeys = () =>
  [...(attempt(() => Object.keys(localStorage)) ?? []), ...Object.keys(unsaved)].filter(key =>
    key.startsWith(keyOf().slice(0, -1) + ','),
  );
