// Playback: the current time, which the graph and charts follow, and its controls.
let time = 0, isPlaying = false, before = 0;

function show(moment) {
  time = Math.min(data.end, Math.max(data.begin, moment));
  const now = clusterTime(time), states = nodes.map(node => showNode(node, time));
  links.forEach(link => showLink(link, time, states));
  showSides(time);
  showFrames(now, time);
  showWords(time, states);
  drawDiagram(now);
  if (data.hasValues) drawValues(time);
  byId('moment').value = time;
  byId('clock').textContent = told(time);
  byId('moment').setAttribute('aria-valuetext', told(time));
}

function tick(now) {
  if (!isPlaying) return;
  const later = time + (now - before) * byId('speed').value, silence = find(data.silences, 2, later);
  const next = silence < 0 ? later : Math.max(later, data.silences[silence + 1]);
  before = now;
  if (next >= data.end) play(false);
  show(next);
  requestAnimationFrame(tick);
}

function play(isOn) {
  if (isOn && time >= data.end) time = data.begin;
  isPlaying = isOn;
  byId('play').textContent = isOn ? '❚❚ ' + say.pause : '▶ ' + say.play;
  if (isOn) { before = performance.now(); requestAnimationFrame(tick); } else show(time);
}

const steps = [...new Set(nodes.flatMap(node => node.states.filter((_, at) => at % STATES === 0)))].sort((one, other) => one - other);
const jump = moment => { play(false); show(moment); };
const keys = {
  ' ': () => play(!isPlaying),
  ArrowRight: () => jump(steps.find(step => step > time) ?? data.end),
  ArrowLeft: () => jump(steps.findLast(step => step < time) ?? 0),
  Home: () => jump(0),
  End: () => jump(data.end),
  d: () => { document.documentElement.classList.toggle('dark'); show(time); },
};

document.documentElement.lang = data.language;
document.title = byId('title').textContent = data.title;
byId('keys').textContent = say.keys;
byId('made').textContent = say.made;
byId('moment').min = data.begin;
byId('moment').max = data.end;
[['play', 'play'], ['moment', 'time'], ['speed', 'speed'], ['theme', 'theme'], ['diagram', 'diagram'], ['values', 'values']]
  .forEach(([id, key]) => byId(id).setAttribute(id === 'play' ? 'title' : 'aria-label', say[key]));
// The two directions are cut separately, so a link is briefly cut one way.
const hasWay = test => links.some(link => link.states.some((way, at) => at % 3 === 1 && test(way) && !(link.states[at + 2] < link.states[at - 1] + 500)));
const MESSAGE = data.contents.some(content => content.rows.length) && data.card !== 'dot' ? 'M-9-6H3L9 0L3 6H-9Z' : 'M-7 0a7 7 0 1 0 14 0a7 7 0 1 0-14 0';
[['frame', 'taught', MESSAGE], ['frame old', 'nothing', MESSAGE], ['frame old', 'digest', 'M0-6L6 0L0 6L-6 0Z'], ['frame lost', 'lost', 'M-7-7L7 7M7-7L-7 7'],
  data.frames.some((kind, at) => at % FRAME === 5 && kind === REPLY) && ['frame reply', 'reply', MESSAGE],
  ...nodes.some(node => node.buffered.length) ? [['wait', 'buffered', 'M-6 0a6 6 0 1 0 12 0a6 6 0 1 0-12 0'], ['frame', 'released', 'M0-8L8 0L0 8L-8 0Z']] : [],
  hasWay(way => way & 12 && !isHalf(way)) && ['frame lost', 'cut', 'M-10 0h7m6 0h7'], hasWay(isHalf) && ['frame lost', 'half', 'M-10 0H7m0-8v16'],
  hasWay(way => way & 16) && ['frame old', 'worn', 'M-10 0h13m4 0h3']].filter(Boolean).forEach(([style, key, d]) => {
  const entry = byId('legend').appendChild(document.createElement('span'));
  svg('path', svg('svg', entry, { viewBox: '-10 -10 20 20' }), { class: style, d });
  entry.append(say[key]);
});
if (data.real.length) byId('speed').selectedOptions[0].textContent = say.slowed;
graph.classList.add(data.card);
document.body.classList.toggle('carts', !data.hasValues);
byId('play').onclick = keys[' '];
byId('theme').onclick = keys.d;
byId('moment').oninput = event => jump(Number(event.target.value));
byId('values').onclick = event =>
  jump(data.begin + (event.offsetX - LEFT) / (event.target.clientWidth - LEFT - RIGHT) * length);
document.addEventListener('keydown', event => {
  const key = keys[event.key.length === 1 ? event.key.toLowerCase() : event.key];
  if (!key || event.ctrlKey || event.altKey || event.metaKey || event.target.matches('select')
      || event.key === ' ' && event.target.matches('button')) return;
  event.preventDefault();
  key();
});
window.addEventListener('resize', () => show(time));
// A URL fragment such as #12.5 or #0:12.5 sets the start time.
const linked = () => Math.round(location.hash.slice(1).split(':').reduce((sum, part) => 60 * sum + Number(part), 0) * 1000);
const asked = () => linked() ? along(realClock, linked()) : data.start;
window.addEventListener('hashchange', () => jump(asked()));
if (matchMedia('(prefers-color-scheme: dark)').matches) document.documentElement.classList.add('dark');
play(false);
show(asked());
