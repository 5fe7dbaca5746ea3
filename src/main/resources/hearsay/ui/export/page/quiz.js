// The reader's picks among a question's choices, their explanations, and the score.
const questionOf = press => press.scene.questions[press.question];
const questions = presses
  .filter(it => it.kind === 'ask' && questionOf(it))
  .map(ask => Object.assign(questionOf(ask), { ask, key: `${ask.index} ${ask.words}` }));

// The pick for each question, and whether it is fixed. The tab's history keeps them over a reload.
const answers = history.state?.answers ?? {};
const answerTo = question => (answers[question.key] ??= {});
const pickedIn = question => question.choices[answerTo(question).pick];

// Any later press of its scene may show the answer to a question.
function fixAnswersBefore(press) {
  for (const question of press.scene.questions)
    answerTo(question).isFixed ||= question.ask.index < press.index;
}

// The score and the printed pages tell whether a pick is right.
function fixPicks() {
  for (const question of questions.filter(pickedIn)) answerTo(question).isFixed = true;
}

const lettered = choice => `${choice.letter}: ${isolated(choice.text)}`;
const explained = (question, pick) =>
  question.choices
    .filter((it, at) => at === pick || it.isRight)
    .sort((one, other) => one.isRight - other.isRight);
const judgement = (choice, isPicked) =>
  say[!isPicked ? 'pick.answer' : choice.isRight ? 'pick.right' : 'pick.wrong'];
const written = (name, text) => Object.assign(html(name, text), { dir: 'auto' });

function explanation(choice, isPicked) {
  const head = html(
    'div',
    html('b', `${choice.isRight ? '✓' : '✗'} ${judgement(choice, isPicked)}`),
    ' · ',
    html('strong', choice.letter, ': ', html('bdi', choice.text)),
  );
  return Object.assign(html('div', head, written('div', choice.why)), {
    className: choice.isRight ? 'right' : 'wrong',
  });
}

// The least width of an explanation, and what a button needs besides its text, in ems.
const EXPLANATION_WIDTH = 20;
const BUTTON_MARGIN = 3.4;

// Shows a press's choices as buttons or, once they are revealed, the picked and the right ones with
// their explanations.
function fillChoices(press, { pick, isFixed = false }) {
  const question = questionOf(press);
  const list = byId('choices');
  list.hidden = !question;
  byId('hint').textContent =
    !question || press.kind !== 'ask' ? '' : isFixed ? say['pick.fixed'] : say.pick;
  // The buttons stay as long as they can, so that they keep the focus.
  if (isNew(list, question?.key, press.isRevealed, press.isRevealed && pick)) {
    const choices = question?.choices ?? [];
    const widest = Math.max(0, ...choices.map(it => textEms(it.text))) + BUTTON_MARGIN;
    list.setAttribute('aria-label', question?.text ?? '');
    list.style.setProperty('--least', `${press.isRevealed ? EXPLANATION_WIDTH : widest}em`);
    list.replaceChildren(
      ...(press.isRevealed
        ? explained(question, pick).map(it => explanation(it, it === choices[pick]))
        : choices.map((it, value) =>
            Object.assign(html('button', html('b', it.letter), ' ', written('span', it.text)), {
              value,
            }),
          )),
    );
  }
  list.querySelectorAll('button').forEach((button, at) => {
    button.setAttribute('aria-pressed', at === pick);
    button.setAttribute('aria-disabled', isFixed);
  });
}

function spokenChoices(press) {
  const question = questionOf(press);
  if (!question) return [];
  const picked = pickedIn(question);
  if (press.isRevealed)
    return explained(question, answerTo(question).pick).flatMap(it => [
      judgement(it, it === picked),
      lettered(it),
      it.why,
    ]);
  if (press.kind !== 'ask') return [];
  return picked ? [filled(say['pick.yours'], lettered(picked))] : question.choices.map(lettered);
}

// Says that the story has ended and, if it had choices, how well the reader did.
function fillEnd() {
  const missed = questions.filter(it => !pickedIn(it)?.isRight);
  const item = question => {
    const link = Object.assign(written('a', question.text), {
      href: '#step=' + question.ask.index,
    });
    const picked = pickedIn(question);
    return html(
      'li',
      link,
      html('p', picked ? filled(say['pick.yours'], lettered(picked)) : say['score.skipped']),
    );
  };
  const total = filled(say['score.total'], questions.length - missed.length, questions.length);
  byId('score').replaceChildren(
    Object.assign(html('p', say.end), { id: 'end' }),
    ...(questions.length ? [html('h2', total)] : []),
    ...(missed.length ? [html('p', say['score.missed']), html('ul', ...missed.map(item))] : []),
  );
}
