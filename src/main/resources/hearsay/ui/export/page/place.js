// Where the reader is. The tab's history keeps that over a reload, and the storage for the next
// visit.
const PLACE_KEY = keyOf('place');

// How many presses a place names. If an edit removes the reader's own, an earlier one stands in.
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
  retried: retried.map(it => it.anchor),
  isEnd,
});

// Returns what a stored place means in the lecture as it is now, if anything.
function locate(place) {
  const isEnd = place?.isEnd;
  const press = isEnd ? presses.at(-1) : attempt(() => place.trail.map(pressAt).find(Boolean));
  const again = questionsAt(place?.retried);
  return press && { press, isEnd, retried: questions.filter(it => again.includes(it)) };
}

// The place of the last visit, which the first press offers until it is taken.
let offered = locate(stored(PLACE_KEY));
