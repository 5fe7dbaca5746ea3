// The reader's answers. A pick is fixed once a later press of its scene is shown, as in the
// window's Picks, or once the score is. It stays so for one visit, and the next visit asks again.
//
// A question's `record` is what the storage has about it. Each field may be missing:
//   open    the pick that can still be changed
//   isSeen  whether the reader may have seen the answer
//   first   the pick that was made before that, which is the prediction
//   last    the latest fixed pick
//   path    the page that wrote it
const questions = presses
  .filter(it => it.kind === 'ask' && questionOf(it))
  .map(ask => Object.assign(questionOf(ask), { ask, anchor: anchorOf(ask), record: {} }));
for (const question of questions) question.key = keyOf(question.anchor);

const questionsAt = anchors =>
  attempt(() => anchors.map(pressAt).filter(Boolean).map(questionOf).filter(Boolean)) ?? [];

// The questions whose pick has been fixed during this visit.
const locked = new Set(questionsAt(history.state?.locked));

// Earlier releases put the number of the press into the key, and wrote only after the answer.
function releasedEntry([title, index, words, choices], value) {
  const twins = pressesWith(askedContent(words, choices)).filter(it => it.scene.title === title);
  const ask = twins.length === 1 ? twins[0] : twins.find(it => it.index === index);
  return { ask, record: { ...value, isSeen: true } };
}

// Returns the answers that are stored under the lecture's title, also those to questions that it
// no longer has.
const answerEntries = () =>
  lectureKeys()
    .filter(key => key !== PLACE_KEY)
    .map(key => {
      const [parts, value] = [partsOf(key), stored(key)];
      const { ask, record } =
        parts.length > 1 ? releasedEntry(parts, value) : { ask: pressAt(parts[0]), record: value };
      return { key, question: ask && questionOf(ask), record: record ?? {} };
    });

function readAnswers() {
  const entries = answerEntries();
  for (const question of questions) {
    const own = entries.filter(it => it.question === question);
    const { key, record = {} } = own.find(it => it.key === question.key) ?? own[0] ?? {};
    // Another tab has fixed the pick.
    if (question.record.open !== undefined && record.open === undefined) locked.add(question);
    if (record.last === undefined) locked.delete(question);
    Object.assign(question, { storedKey: key, record });
  }
}

// The record moves to the question's present anchor, which follows the lecture from edit to edit.
function writeAnswer(question, changes) {
  const { key, storedKey = key } = question;
  question.record = { path: location.pathname, ...question.record, ...changes };
  if (store(key, question.record) && storedKey !== key) discard(storedKey);
  question.storedKey = key;
}

// The index of the picked choice, if any, and whether the pick is fixed.
const answerTo = question =>
  locked.has(question)
    ? { pick: question.record.last, isFixed: true }
    : { pick: question.record.open };
const pickedIn = question => question.choices[answerTo(question).pick];
const isUnsaved = question => question.key in unsaved;

// A question without a pick stays open, but a later pick is no longer a prediction.
function settle(question) {
  const { open, isSeen, first, last } = question.record;
  if (locked.has(question) || (isSeen && open === undefined)) return;
  if (open !== undefined) locked.add(question);
  writeAnswer(question, {
    open: undefined,
    isSeen: true,
    first: isSeen ? first : open,
    last: open ?? last,
  });
}

// Any later press of its scene may show the answer to a question.
function settleBefore(press) {
  readAnswers();
  questions
    .filter(({ ask }) => ask.scene === press.scene && ask.index < press.index)
    .forEach(settle);
}

// The score tells whether a pick is right.
function fixPicks() {
  readAnswers();
  questions.filter(pickedIn).forEach(settle);
}

function setPick(press, open) {
  readAnswers();
  if (!locked.has(questionOf(press))) writeAnswer(questionOf(press), { open });
  settleBefore(press);
}

// The answers of this page and its copies, but not those of another lecture with the same title.
function ownAnswers() {
  const entries = answerEntries();
  const paths = entries.filter(it => it.question).map(it => it.record.path);
  return entries.filter(it => [undefined, location.pathname, ...paths].includes(it.record.path));
}

function clearAnswers() {
  ownAnswers().forEach(it => discard(it.key));
  readAnswers();
}
