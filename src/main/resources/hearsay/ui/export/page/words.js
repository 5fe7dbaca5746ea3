// The message bar: the words or the status, and a question with its choices.
const message = byId('message');

// How long a bookmark's text stays visible, in milliseconds.
const READ = 5000;

// The most of the slide's height that the bar takes for choices, and the scale of the text for
// which it asks. The line of an open question takes its room from the words, not from the stage.
const MESSAGE_SHARE = 0.4;
const choicesScale = press => (press.asked ? 0.66 : 0.88);

// The most of an upright slide's height that the bar takes before it repeats less, and before its
// text shrinks.
const BRIEF_SHARE = 0.3;
const UPRIGHT_SHARE = 0.45;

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

// Returns the height that the scene's questions and explanations need, whatever the reader picks.
function sceneHeight() {
  const text = message.firstElementChild;
  let needed = 0;
  for (const press of scene.presses.filter(it => it.asked || questionOf(it))) {
    text.style.fontSize = choicesScale(press) + 'em';
    for (const pick of questionOf(press)?.choices.keys() ?? [0]) {
      fillMessage(press, statusAt(press.time, press), { pick, isFixed: pick > 0 });
      needed = Math.max(needed, text.offsetHeight + 4);
    }
  }
  return Math.min(needed, MESSAGE_SHARE * slide.offsetHeight);
}

// Returns the height that a press needs once it has come to rest.
function pressHeight(press, answer) {
  const text = message.firstElementChild;
  text.style.fontSize = '';
  fillMessage(press, statusAt(press.time, press), answer);
  const room = BRIEF_SHARE * slide.offsetHeight - (boardText(press) ? slide.offsetHeight / 10 : 0);
  text.classList.toggle('brief', text.offsetHeight > room);
  return Math.min(text.offsetHeight + 4, UPRIGHT_SHARE * slide.offsetHeight);
}

// The bar keeps its height for a whole scene, so that it never moves the stage. An upright story
// has no room for that.
function placeMessage(press) {
  const isUpright = slide.matches('.tall.story');
  const answer = isUpright && questionOf(press) ? answerTo(questionOf(press)) : {};
  const subject = isUpright ? [press.index, answer] : scene.index;
  if (!isNew(slide, subject, slide.className, slide.offsetWidth, slide.offsetHeight)) return;
  message.style.overflow = 'hidden';
  message.firstElementChild.className = '';
  message.style.minHeight = slide.matches('.short')
    ? ''
    : (isUpright ? pressHeight(press, answer) : sceneHeight()) + 'px';
  message.inputs = undefined;
}

// The text is as large as fits. Too long a text scrolls on screen.
function showMessage(time, press, isOnPaper) {
  const status = statusAt(time, press);
  const answer = questionOf(press) && !isOnPaper ? answerTo(questionOf(press)) : {};
  const size = [message.offsetWidth, message.offsetHeight];
  if (!isNew(message, press.index, status, answer, hintFor(press), size)) return;
  fillMessage(press, status, answer);
  const text = message.firstElementChild;
  text.style.fontSize = '';
  const em = parseFloat(getComputedStyle(byId(press.words ? 'words' : 'caption')).fontSize);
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
