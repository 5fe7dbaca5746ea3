// The reader's answers. A pick lasts for one visit, so that each visit asks the questions again.
// The tab's history keeps a visit over a reload. The results, from which the score is made, stay in
// the browser's storage.
const questionOf = press => press.scene.questions[press.question];
const questions = presses
  .filter(it => it.kind === 'ask' && questionOf(it))
  .map(ask => Object.assign(questionOf(ask), { ask, key: keyOf(ask) }));

for (const question of questions) question.answer = history.state?.answers?.[question.key] ?? {};

// The questions that the reader is trying again. Back and Next then stop only at their presses.
let retried = questions.filter(it => history.state?.retried?.includes(it.key));
const isRetried = press => retried.includes(questionOf(press));

const visit = () => ({
  answers: Object.fromEntries(questions.map(it => [it.key, it.answer])),
  retried: retried.map(it => it.key),
});

// Pages share their storage, so a key has all that tells one question from another.
function keyOf(ask) {
  const choices = questionOf(ask).choices.map(it => [it.text, it.isRight]);
  return 'hearsay ' + JSON.stringify([data.title, ask.scene.title, ask.index, ask.words, choices]);
}

// The index of the picked choice, if any, and whether the pick is fixed.
const answerTo = question => question.answer;
const pickedIn = question => question.choices[question.answer.pick];

function withStorage(use) {
  try {
    return use(localStorage);
  } catch {
    return null; // The storage may be forbidden or full. The results then last for this visit.
  }
}

// Null until the reader may have seen the answer. Then `first` is the pick that was made before
// that, and `last` is the latest fixed pick. Either may be missing.
const resultOf = question =>
  (question.result ??= withStorage(it => JSON.parse(it.getItem(question.key))));

// A question without a pick stays open, but a later pick is no longer a prediction.
function settle(question) {
  const { pick, isFixed } = question.answer;
  if (isFixed) return;
  const earlier = resultOf(question) ?? { first: pick };
  question.answer.isFixed = pick !== undefined;
  question.result = { first: earlier.first, last: pick ?? earlier.last };
  withStorage(it => it.setItem(question.key, JSON.stringify(question.result)));
}

// Any later press of its scene may show the answer to a question.
const settleBefore = press =>
  questions
    .filter(it => it.ask.index < press.index && (it.ask.scene === press.scene || pickedIn(it)))
    .forEach(settle);

// The score and the printed pages tell whether a pick is right.
const fixPicks = () => questions.filter(pickedIn).forEach(settle);

const reopen = question => (question.answer = {});

function clearAnswers() {
  for (const question of questions) {
    reopen(question);
    question.result = null;
    withStorage(it => it.removeItem(question.key));
  }
}
