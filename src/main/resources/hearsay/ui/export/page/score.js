// The end of a story: the score, a second try at the missed questions, and where to go from there.
const score = byId('score');

function retry(missed) {
  retried = missed;
  missed.forEach(it => locked.delete(it));
  goTo(retryStart(missed[0]).index);
}

function startOver() {
  clearAnswers();
  discard(PLACE_KEY);
  offered = undefined;
  goTo(0);
}

function askToClear() {
  const button = byId('clear');
  const keep = action('clear-no', say['score.clear.no'], () => {
    question.replaceWith(button);
    button.focus();
  });
  const question = html(
    'div',
    named('clear-text', html('p', say['score.clear.ask'])),
    keep,
    action('clear-yes', say['score.clear.yes'], startOver),
  );
  Object.assign(question, { id: 'clearing', role: 'alertdialog' });
  question.setAttribute('aria-labelledby', 'clear-text');
  button.replaceWith(question);
  keep.focus();
  question.scrollIntoView({ block: 'nearest' });
}

const firstChoice = question => question.choices[question.record.first];
const lastChoice = question => question.choices[question.record.last];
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
  ];
  const parts = [
    named('end', html('p', say.end)),
    ...(questions.length ? totals(missed) : []),
    questions.some(isUnsaved) && named('unsaved', html('p', say.unsaved)),
    named('ways', html('div', ...ways.filter(Boolean))),
    missed.length > 0 && html('p', say['score.missed']),
    missed.length > 0 && html('ul', ...missed.map(missedItem)),
    ownAnswers().length > 0 && action('clear', say['score.clear'], askToClear),
  ];
  score.className = questions.length ? 'scored' : '';
  score.replaceChildren(...parts.filter(Boolean));
}

const describeEnd = () =>
  sentences(
    [...score.querySelectorAll('#end, h2, #predicted, #unsaved')].map(it => it.textContent),
  );
