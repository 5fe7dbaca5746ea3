// Where the reader is. The tab's history keeps that over a reload, and the storage for the next
// visit.
const PLACE_KEY = keyOf('place');

// How many presses a place names on either side, in case an edit changes the reader's own.
const TRAIL = 12;

// The questions that the reader is trying again. Back and Next then stop only at their presses.
let retried = [];

// A second try begins with what leads to the question: its scene since the question before.
const retryStart = ({ ask }) =>
  presses[ask.scene.presses.findLast(it => it.index < ask.index && questionOf(it))?.index + 1] ??
  ask.scene.presses[1];
const leadsTo = ({ index }, question) =>
  retryStart(question).index <= index && index < question.ask.index;
const retriedAt = press => retried.find(it => it === questionOf(press) || leadsTo(press, it));

const placeOf = (press, isEnd) => ({
  trail: presses
    .slice(Math.max(0, press.index + 1 - TRAIL), press.index + 1)
    .reverse()
    .map(anchorOf),
  ahead: presses.slice(press.index + 1, press.index + 1 + TRAIL).map(anchorOf),
  retried: retried.map(it => it.anchor),
  isEnd,
});

// A press that has been rewritten is as far from the last unchanged one as before. If presses have
// been removed there, that unchanged one stands in.
function pressOf({ trail, ahead = [] }) {
  const behind = trail.findIndex(pressAt),
    known = pressAt(trail[behind]);
  const later = ahead.map(pressAt),
    between = later.findIndex(it => it?.index > known.index);
  const own = presses[known.index + behind];
  const fits =
    between < 0 ? own?.scene === known.scene : own?.index + between < later[between].index;
  return fits ? own : known;
}

// Returns what a stored place means in the lecture as it is now, if anything.
function locate(place) {
  const isEnd = place?.isEnd;
  const press = isEnd ? presses.at(-1) : attempt(() => pressOf(place));
  const again = questionsAt(place?.retried);
  return press && { press, isEnd, retried: questions.filter(it => again.includes(it)) };
}

// The place of the last visit. It stays stored and on offer until the reader reaches it, picks a
// choice, or has seen more presses than slips of a finger would explain.
let offered = locate(stored(PLACE_KEY));
const SLIPS = 5;
const visited = new Set();

function keepPlace(target, fragment) {
  const place = data.isStory ? placeOf(target, isEndShown) : null;
  const isReached = target === offered?.press && isEndShown === Boolean(offered.isEnd);
  if (target.index > 0) visited.add(target);
  if (isReached || visited.size > SLIPS) offered = undefined;
  if (place && target.index > 0 && !offered) store(PLACE_KEY, place);
  setAddress(fragment, place);
}
