// The keyboard, and double taps.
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

// A digit names a place among the choices, unless they have numbers of their own. It then names
// the choice whose only number it is, if there is just one.
function choiceOfDigit(digit, { choices }) {
  const numbers = choices.map(it => it.text.match(/[-−]?\p{Nd}+/gu)?.join());
  if (!numbers.some(Boolean)) return digit - 1;
  return numbers.indexOf(digit) === numbers.lastIndexOf(digit) ? numbers.indexOf(digit) : -1;
}

// Until its answer is shown, a question takes the keys of all five choices, even if it has fewer or
// the pick is fixed. So a slip of the finger does not blank the screen or change its colours.
function actionOf(key) {
  if (!isAsking() || !/^[a-e\d]$/.test(key)) return KEYS[key];
  return () => pick(/\d/.test(key) ? choiceOfDigit(key, questionOf(press)) : 'abcde'.indexOf(key));
}

// How far each key scrolls, as a share of the height in view.
const SCROLLS = {
  ArrowDown: 0.15,
  ArrowUp: -0.15,
  PageDown: 0.85,
  ' ': 0.85,
  PageUp: -0.85,
  End: 1000,
  Home: -1000,
};

// Scrolls the score, or long words or a long board that have the focus, and returns whether it
// moved. At the edge, a key has its usual meaning.
function scrollByKey({ key, target }) {
  const pane = isEndShown ? score : target.closest('#message, #board');
  if (!pane || !SCROLLS[key] || (!isEndShown && !key.startsWith('Arrow'))) return false;
  const before = pane.scrollTop;
  pane.scrollTop += SCROLLS[key] * pane.clientHeight;
  return pane.scrollTop !== before;
}

// Whether the control that has the focus needs a key. None needs Page Down or Page Up, and a choice
// that is picked or locked does not need Space.
function isOwnKey({ key, target }) {
  const isLocked = target.matches('#choices :is([aria-pressed=true], [aria-disabled=true])');
  if (target.matches('button')) return key === ' ' && !isLocked;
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
  if (!isBlank && scrollByKey(event)) return;
  if (event.repeat) return; // a key that is held too long must not give an answer away
  if (isBlank) document.body.classList.remove('blank');
  else action();
}

// The most milliseconds and pixels between the two halves of a double tap or click.
const DOUBLE_TAP = { millis: 500, pixels: 24 };
let lastTap;

// The second half must not skip or answer a question that the first has only just brought up.
function onTap(event) {
  const isSecond =
    event.detail > 0 &&
    event.timeStamp - lastTap?.timeStamp < DOUBLE_TAP.millis &&
    Math.hypot(event.x - lastTap.x, event.y - lastTap.y) < DOUBLE_TAP.pixels;
  const isAsked = isEndShown
    ? byId('clearing')
    : press.kind === 'ask' && canPick() && !pickedIn(questionOf(press));
  if (isSecond && isAsked && event.target !== byId('back')) event.stopPropagation();
  else lastTap = event;
}

addEventListener('click', onTap, true);
addEventListener('keydown', onKey);
addEventListener('keyup', () => (isBrowsing = false));
addEventListener(
  'change',
  ({ target }) => target.matches('select') && !isBrowsing && target.blur(),
);
addEventListener('click', () => document.body.classList.remove('blank'));
