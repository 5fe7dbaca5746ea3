// The keyboard.
const blank = () => document.body.classList.add('blank');
const toggleFullScreen = () =>
  document.fullscreenElement
    ? document.exitFullscreen()
    : document.fullscreenEnabled && document.documentElement.requestFullscreen();
const KEYS = {
  PageDown: next,
  ArrowRight: next,
  ArrowDown: next,
  PageUp: back,
  ArrowLeft: back,
  ArrowUp: back,
  ' ': data.isStory ? next : play,
  Home: () => goTo(0),
  End: () => goTo(Infinity),
  b: blank,
  '.': blank,
  d: toggleTheme,
  f: toggleFullScreen,
  ...(data.isStory && { r: replay }),
};

// Until its answer is shown, a question takes the keys of all five choices, even if it has fewer or
// the pick is fixed. So a slip of the finger does not blank the screen or change its colours.
function actionOf(key) {
  const choice = Math.max([...'abcde'].indexOf(key), [...'12345'].indexOf(key));
  return choice >= 0 && isAsking() ? () => pick(choice) : KEYS[key];
}

// Whether the control that has the focus needs a key. None needs Page Down or Page Up.
function isOwnKey({ key, target }) {
  if (target.matches('button')) return key === ' ';
  if (target.matches('select')) return /^(ArrowUp|ArrowDown|Home|End)$/.test(key);
  return target === diagram && key.startsWith('Arrow') && diagram.childElementCount > 1;
}

// Whether the reader is moving through a closed list with the arrow keys. Any other choice from a
// list returns the keys to the page.
let isBrowsing = false;

function onKey(event) {
  isBrowsing = isOwnKey(event) && !event.altKey;
  const action = actionOf(event.key.length === 1 ? event.key.toLowerCase() : event.key),
    isBlank = document.body.classList.contains('blank');
  if (event.ctrlKey || event.altKey || event.metaKey || (!isBlank && (!action || isOwnKey(event))))
    return;
  event.preventDefault();
  if (event.repeat) return; // a key that is held too long must not give an answer away
  if (isBlank) document.body.classList.remove('blank');
  else action();
}

addEventListener('keydown', onKey);
addEventListener('keyup', () => (isBrowsing = false));
addEventListener(
  'change',
  ({ target }) => target.matches('select') && !isBrowsing && target.blur(),
);
addEventListener('click', () => document.body.classList.remove('blank'));
