// The end of a story: the score, a second try at the missed questions, and where to go from there.
const score = byId('score');

function retry(missed) {
  retried = missed;
  missed.forEach(reopen);
  goTo(missed[0].ask.index);
}

function startOver() {
  clearAnswers();
  goTo(0);
}

const firstChoice = question => question.choices[resultOf(question)?.first];
const lastChoice = question => question.choices[resultOf(question)?.last];
const named = (id, element) => Object.assign(element, { id });
const action = (id, text, onclick) => Object.assign(html('button', text), { id, onclick });

// It names only the reader's own choice, because the right one would spoil the second try.
function missedItem(question) {
  const link = Object.assign(written('a', question.text), {
    href: '#step=' + question.ask.index,
    onclick: event => {
      event.preventDefault();
      retry([question]);
    },
  });
  const choice = lastChoice(question);
  const outcome = choice ? filled(say['pick.yours'], lettered(choice)) : say['score.skipped'];
  return html('li', link, html('p', outcome));
}

function totals(missed) {
  const predictions = questions.map(firstChoice).filter(Boolean);
  const right = predictions.filter(it => it.isRight).length;
  return [
    html('h2', filled(say['score.total'], questions.length - missed.length, questions.length)),
    predictions.length > 0 &&
      named('predicted', html('p', filled(say['score.predicted'], right, predictions.length))),
    right < predictions.length && named('surprise', html('p', say['score.surprise'])),
  ];
}

function fillEnd() {
  const missed = questions.filter(it => !lastChoice(it)?.isRight);
  const ways = [
    missed.length > 0 && action('retry', say['score.retry'], () => retry(missed)),
    ...onwardLinks(),
    action('end-handout', say.handout, () => printAs('handout')),
  ];
  const parts = [
    named('end', html('p', say.end)),
    ...(questions.length ? totals(missed) : []),
    named('ways', html('div', ...ways.filter(Boolean))),
    missed.length > 0 && html('p', say['score.missed']),
    missed.length > 0 && html('ul', ...missed.map(missedItem)),
    questions.some(resultOf) && action('clear', say['score.clear'], startOver),
  ];
  score.className = questions.length ? 'scored' : '';
  score.replaceChildren(...parts.filter(Boolean));
}

const describeEnd = () =>
  sentences([...score.querySelectorAll('#end, h2, #predicted')].map(it => it.textContent));
