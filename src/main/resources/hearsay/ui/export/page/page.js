// The player: the current press and time, and the controls and the address that change them.
let press = presses[0],
  time = press.time;
// What is playing, if anything: the time at which it ends, its speed, and what to show then.
let motion = null;
let frameRequest = 0;
// Whether a story's end, with the score, follows the last press.
let isEndShown = false;
// The view that the reader has chosen. It holds for as long as the story would have shown the same
// one.
let chosen = {};
const stageOf = it => (it.scene.canSwitch && it.stage === chosen.instead ? chosen.stage : it.stage);

// The longest that a press takes to play, in milliseconds.
const LONGEST_PRESS = 15000;
// The time from which a press shows its progress and a button to replay it, in milliseconds.
const LONG_PRESS = 1500;

const isLong = it => data.isStory && it.hasSteps && it.quiet - it.from >= LONG_PRESS;
const following = () =>
  retried.length ? presses.slice(press.index + 1).find(retriedAt) : presses[press.index + 1];

function keyHint() {
  const letters = canPick() && filled(say['pick.keys'], questionOf(press).choices.at(-1).letter);
  const again = !byId('replay').hidden && say['replay.key'];
  return [say.keys, letters, again].filter(Boolean).join(' · ');
}

function show() {
  const isLast = !following();
  byId('view').hidden = !press.scene.canSwitch || press.stage === 'inside';
  if (isNew(byId('view'), stageOf(press))) byId('view').value = stageOf(press);
  score.hidden = !isEndShown;
  byId('resume').hidden = !offered?.press.index || press.index > SLIPS || isEndShown;
  message.inert = isEndShown;
  byId('main').inert = byId('legend').inert = isEndShown && questions.length > 0;
  drawSlide(press, time, { isMoving: Boolean(motion), stage: stageOf(press) });
  byId('replay').hidden = isEndShown || !isLong(press);
  byId('progress').hidden = !motion || !isLong(press);
  if (motion && isLong(press))
    byId('progress').value = (time - press.from) / (press.quiet - press.from);
  byId('back').setAttribute('aria-disabled', press.index === 0 && !isEndShown);
  byId('next').setAttribute(
    'aria-disabled',
    data.isStory ? isEndShown : isLast && time >= press.time,
  );
  if (isNew(byId('next'), isLast))
    byId('next').textContent = isLast && questions.length ? say.score : say.next;
  byId('keys').textContent = `${keyHint()}\n${say.made}`;
  if (isNew(byId('scenes'), scene.index)) byId('scenes').selectedIndex = scene.index;
  if (!data.isStory) {
    if (isNew(byId('play'), !motion)) byId('play').textContent = motion ? say.pause : say.play;
    byId('moment').value = time;
    byId('clock').textContent = clockText(time)
      .slice(0, -1)
      .replace('.', (0.5).toLocaleString(data.language)[1]);
  }
  if (motion) return;
  byId('moment').setAttribute('aria-valuetext', byId('clock').textContent);
  const spoken = isEndShown ? describeEnd() : describePress();
  if (isNew(byId('spoken'), spoken)) byId('spoken').textContent = spoken;
}

function describePress() {
  const isNewBoard = boardText(press) !== boardText(presses[press.index - 1] ?? { scene });
  return sentences([
    filled(say.count, press.index, presses.length - 1),
    press.step,
    ...[...message.querySelectorAll('p:not(#hint)')].map(line => line.textContent.trim()),
    ...spokenChoices(press),
    isNewBoard && boardText(press),
    !byId('resume').hidden && byId('resume').textContent,
  ]);
}

// Shows a time of the current scene, and plays on from there if `next` is a motion.
function jump(moment, next = null) {
  cancelAnimationFrame(frameRequest);
  time = Math.min(scene.end, Math.max(scene.begin, moment));
  press = scene.presses.findLast(it => it.from <= time);
  motion = next;
  const before = performance.now();
  show();
  if (!motion) return;
  frameRequest = requestAnimationFrame(() => {
    const later = time + (performance.now() - before) * motion.speed * byId('speed').value;
    if (later >= motion.until) motion.then();
    else jump(Math.max(later, valueAt(scene.silences, later) ?? later), motion);
  });
}

// A sandboxed frame may not change its address, and Safari limits how often any page does.
function setAddress(fragment, place = history.state?.place) {
  const visit = { place, unsaved, locked: [...locked].map(it => it.anchor) };
  attempt(() => history.replaceState(visit, '', location.href.split('#')[0] + fragment));
}

function goToPlace(place) {
  retried = place.retried;
  if (place.isEnd) goToEnd();
  else goTo(place.press.index);
}

// The picks on the way to the place are shown again.
function resume() {
  const place = offered;
  offered = undefined;
  questions
    .filter(it => it.ask.index < place.press.index && it.record.open === undefined)
    .forEach(it => locked.add(it));
  goToPlace(place);
}

function showChangesOfOtherTabs() {
  readAnswers();
  if (!stored(PLACE_KEY)) offered = undefined;
  if (isEndShown) fillEnd();
  show();
}

const playPress = target =>
  jump(target.from, {
    until: target.quiet,
    speed: Math.max(1, (target.quiet - target.from) / LONGEST_PRESS),
    then: () => jump(target.time),
  });

function goTo(index, isPlayed = false) {
  const target = presses[Math.min(presses.length - 1, Math.max(0, index))];
  scene = target.scene;
  isEndShown = false;
  if (!retriedAt(target)) retried = [];
  settleBefore(target);
  keepPlace(target, '#step=' + target.index);
  if (
    !isPlayed ||
    target.index !== index ||
    (data.isStory && !target.hasSteps) ||
    isMotionReduced()
  )
    jump(target.time);
  else playPress(target);
}

// It plays even with reduced motion, because the reader has asked for it.
const replay = () => !isEndShown && press.hasSteps && playPress(press);

function stopAt(moment) {
  jump(moment);
  setAddress('#' + clockText(time));
}

function goToEnd() {
  scene = data.scenes.at(-1);
  retried = [];
  fixPicks();
  fillEnd();
  isEndShown = true;
  keepPlace(presses.at(-1), questions.length ? '#score' : '#end');
  jump(presses.at(-1).time);
  score.scrollTop = 0;
}

const isAsking = () => !isEndShown && questionOf(press) && !press.isRevealed;
const canPick = () => isAsking() && !answerTo(questionOf(press)).isFixed;

function pick(index) {
  if (!canPick() || !questionOf(press).choices[index]) return;
  setPick(press, index);
  offered = undefined;
  keepPlace(press, '#step=' + press.index);
  show();
}

function next() {
  if (isEndShown) return;
  if (following()) goTo(following().index, true);
  else if (data.isStory) goToEnd();
  else goTo(press.index);
}

function back() {
  if (!retried.length) return goTo(isEndShown ? press.index : press.index - 1);
  const previous = presses.slice(0, press.index).findLast(retriedAt);
  if (previous) goTo(previous.index);
  else goToEnd();
}

const play = () =>
  motion
    ? stopAt(time)
    : jump(time >= scene.end ? scene.begin : time, {
        until: scene.end,
        speed: 1,
        then: () => stopAt(scene.end),
      });

// The reader's choice holds for all lectures. Choosing the system's colours follows it again.
const THEME_KEY = 'hearsay dark';
const darkMode = matchMedia('(prefers-color-scheme: dark)');
let isDark = stored(THEME_KEY);
const showTheme = () =>
  document.documentElement.classList.toggle('dark', isDark ?? darkMode.matches);

function toggleTheme() {
  const wantsDark = !document.documentElement.matches('.dark');
  isDark = wantsDark === darkMode.matches ? null : wantsDark;
  if (isDark === null) discard(THEME_KEY);
  else store(THEME_KEY, isDark);
  setAddress(location.hash);
  showTheme();
}

// Chooses what the printer gets. Unless the reader asks for the handout, it gets slides.
function setPaper(form) {
  document.documentElement.classList.toggle('prints-handout', form === 'handout');
  byId('slide-paper').media = form === 'slides' ? 'all' : 'not all';
}

function printAs(form) {
  setPaper(form);
  print();
}

// The address names a press, as in #step=7, the end or the score, or a time of a recording, as in
// #12.5 or #0:12.5. After a reload, the history knows better, because the lecture may have changed.
function followAddress() {
  const place = locate(history.state?.place);
  if (place) return goToPlace(place);
  const step = /^#step=(\d+)$/.exec(location.hash);
  if (step) return goTo(Number(step[1]));
  if (/^#(score|end)$/.test(location.hash) && data.isStory) return goToEnd();
  isEndShown = false;
  scene = data.scenes[0];
  const millis = Math.round(
    1000 *
      location.hash
        .slice(1)
        .split(':')
        .reduce((sum, part) => 60 * sum + Number(part), 0),
  );
  jump(
    millis && !data.isStory
      ? along(
          scene.real.map((_, at) => scene.real[at ^ 1]),
          millis,
        )
      : (scene.start ?? presses[0].time),
  );
}

for (const id of ['back', 'print']) byId(id).textContent = say[id];
Object.assign(byId('print-handout'), { textContent: say.handout, hidden: !data.isStory });
for (const [id, key] of [
  ['moment', 'time'],
  ['speed', 'speed'],
  ['theme', 'theme'],
  ['scenes', 'scenes'],
  ['view', 'view'],
  ['replay', 'replay'],
  ['progress', 'progress'],
])
  byId(id).setAttribute('aria-label', (byId(id).title = say[key]));
byId('keys').hidden = !data.isStory;
if (offered)
  byId('resume').textContent =
    offered.isEnd && questions.length
      ? say['resume.score']
      : filled(say.resume, offered.press.index, presses.length - 1);
for (const home of onwardLinks('a[rel~="home"]'))
  byId('title').before(Object.assign(home, { id: 'home', textContent: 'Hearsay' }));
Object.assign(byId('moment'), {
  min: scene.begin,
  max: scene.end,
  oninput: event => jump(Number(event.target.value)),
  onchange: () => stopAt(time),
});
Object.assign(byId('scenes'), {
  hidden: data.scenes.length < 2,
  onchange: event => goTo(data.scenes[event.target.selectedIndex].presses[0].index),
}).append(
  ...data.scenes.map(it =>
    html('option', `${it.index + 1}. ${isolated(it.title || it.rule || data.title)}`),
  ),
);
byId('view').append(
  ...['graph', 'both', 'diagram'].map(stage => new Option(say['view.' + stage], stage)),
);
byId('view').onchange = event => {
  chosen = { instead: press.stage, stage: event.target.value };
  show();
};
document.querySelectorAll('.timed').forEach(control => (control.hidden = data.isStory));
if (scene.isSlowed) byId('speed').selectedOptions[0].textContent = say.slowed;
if (!byId('values').toggleAttribute('hidden', data.isStory || !scene.hasValues))
  drawValues(byId('values'));
for (const [id, action] of Object.entries({
  back,
  next,
  play,
  replay,
  resume,
  theme: toggleTheme,
  print: () => printAs('slides'),
  'print-handout': () => printAs('handout'),
}))
  byId(id).onclick = action;
byId('choices').onclick = ({ target }) =>
  target.closest('button') && pick(Number(target.closest('button').value));
// After a click, Space must not repeat that button.
slide.onclick = event => event.detail && event.target.closest('button')?.blur();

darkMode.onchange = () => matchMedia('screen').matches && showTheme();
showTheme();
addEventListener('storage', showChangesOfOtherTabs);
addEventListener('pageshow', event => event.persisted && showChangesOfOtherTabs());
addEventListener('hashchange', followAddress);
addEventListener('beforeprint', () => {
  if (!document.documentElement.matches('.prints-handout'))
    byId('slides').replaceChildren(...paperSlides(stageOf));
  show();
});
addEventListener('afterprint', () => {
  byId('slides').replaceChildren();
  show();
});
// Chromium on Android fires afterprint before it prints, so the choice lasts until the next input.
for (const type of ['click', 'keydown']) addEventListener(type, () => setPaper('slides'), true);
addEventListener('resize', show);
setPaper('slides');
readAnswers();
for (const it of questions) if (it.storedKey && it.storedKey !== it.key) writeAnswer(it, {});
followAddress();
