// The message bar: the words or the status, and a question with its choices. Its height is the same
// for a whole scene, so that it never moves the stage.
const message = byId('message');

// How long a bookmark's text stays visible, in milliseconds.
const READ = 5000;

// The most of the slide's height that the bar takes for choices, and the scale of the text for
// which it asks. The line of an open question takes its room from the words, not from the stage.
const MESSAGE_SHARE = 0.4;
const choicesScale = press => (press.asked ? 0.66 : slide.matches('.tall') ? 0.72 : 0.88);

function statusAt(time, press) {
  const isCovered = press.words || scene.isBoardOnly;
  const { at, text } = scene.bookmarks.findLast(it => it.at <= time) ?? {};
  return {
    ...(isCovered ? {} : valueAt(scene.verdicts, time)),
    caption: isCovered ? '' : valueAt(scene.captions, time),
    note: time - at < READ || (time === press.time && at >= press.from) ? text : '',
  };
}

function fillMessage(press, { tone = '', headline = '', totals = '', caption, note }, answer) {
  message.className = press.kind ?? '';
  byId('words').replaceChildren(...linked(press.words));
  Object.assign(byId('verdict'), { className: tone, hidden: !headline }).replaceChildren(
    html('b', headline),
    ' ',
    html('span', ...totals.split(/(?= · )/).map(part => html('i', part))),
  );
  byId('caption').textContent = caption;
  byId('note').textContent = note;
  byId('asked').textContent = press.asked ?? '';
  fillChoices(press, answer);
}

// Makes the bar as high as the scene's questions and explanations need, whatever the reader picks.
function placeMessage() {
  if (!isNew(slide, scene.index, slide.className, slide.offsetWidth, slide.offsetHeight)) return;
  const text = message.firstElementChild;
  message.style.overflow = 'hidden';
  let needed = 0;
  const asking = scene.presses.filter(it => it.asked || questionOf(it));
  for (const press of slide.matches('.short, .tall.inside') ? [] : asking) {
    text.style.fontSize = choicesScale(press) + 'em';
    for (const pick of questionOf(press)?.choices.keys() ?? [0]) {
      fillMessage(press, statusAt(press.time, press), { pick, isFixed: pick > 0 });
      needed = Math.max(needed, text.offsetHeight + 4);
    }
  }
  message.style.minHeight = Math.min(needed, MESSAGE_SHARE * slide.offsetHeight) + 'px';
  message.inputs = undefined;
}

// The text is as large as fits. Too long a text scrolls on screen.
function showMessage(time, press, isOnPaper) {
  const status = statusAt(time, press);
  const answer = questionOf(press) && !isOnPaper ? answerTo(questionOf(press)) : {};
  if (!isNew(message, press.index, status, answer, message.offsetWidth, message.offsetHeight))
    return;
  fillMessage(press, status, answer);
  const text = message.firstElementChild;
  const em = parseFloat(getComputedStyle(message).fontSize) * (press.words ? 1.55 : 1.1);
  const least = isOnPaper
    ? 0.2
    : ((questionOf(press) && press.words ? 1.25 : 1) * SMALLEST_FONT) / em;
  // A scroll bar would take width from the text.
  message.style.overflow = 'hidden';
  for (let size = 1; size >= least; size -= 0.04) {
    text.style.fontSize = size + 'em';
    if (text.offsetHeight <= message.clientHeight) break;
  }
  message.style.overflow = text.offsetHeight > message.clientHeight ? '' : 'hidden';
}
