// A question's choices, and their explanations.
const lettered = choice => `${choice.letter}: ${isolated(choice.text)}`;
const explained = (question, pick) =>
  question.choices
    .filter((it, at) => at === pick || it.isRight)
    .sort((one, other) => one.isRight - other.isRight);
const judgement = (choice, isPicked) =>
  say[!isPicked ? 'pick.answer' : choice.isRight ? 'pick.right' : 'pick.wrong'];
const written = (name, ...parts) => Object.assign(html(name, ...parts), { dir: 'auto' });

function explanation(choice, isPicked) {
  const head = html(
    'div',
    html('b', `${choice.isRight ? '✓' : '✗'} ${judgement(choice, isPicked)}`),
    ' · ',
    html('strong', choice.letter, ': ', html('bdi', ...linked(choice.text))),
  );
  return Object.assign(html('div', head, written('div', ...linked(choice.why))), {
    className: choice.isRight ? 'right' : 'wrong',
  });
}

// The least width of an explanation, and what a button needs besides its text, in ems.
const EXPLANATION_WIDTH = 20;
const BUTTON_MARGIN = 3.4;

function hintFor(press, isFixed) {
  const question = questionOf(press);
  const place = retried.indexOf(retriedAt(press)) + 1;
  if (!question) return place ? filled(say['pick.setup'], place, retried.length) : '';
  if (press.kind !== 'ask') return '';
  if (isFixed) return say['pick.fixed'];
  if (isUnsaved(question)) return say.unsaved;
  return place ? filled(say['pick.again'], place, retried.length) : say.pick;
}

// Shows a press's choices as buttons or, once they are revealed, the picked and the right ones with
// their explanations.
function fillChoices(press, { pick, isFixed = false }) {
  const question = questionOf(press);
  const list = byId('choices');
  list.hidden = !question;
  byId('hint').textContent = hintFor(press, isFixed);
  // The buttons stay as long as they can, so that they keep the focus.
  if (isNew(list, question?.ask.index, press.isRevealed, press.isRevealed && pick)) {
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
  if (!picked) return question.choices.map(lettered);
  return [filled(say['pick.yours'], lettered(picked)), isUnsaved(question) && say.unsaved];
}
