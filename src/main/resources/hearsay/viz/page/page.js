'use strict';
// Plays a recorded session. Times are milliseconds; the cluster's own clock has other ticks, and stands still in a pause.
const data = JSON.parse(document.getElementById('data').textContent);
const say = data.texts;
const byId = id => document.getElementById(id);
const svg = (name, parent, attributes) => {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const key in attributes) element.setAttribute(key, attributes[key]);
  if (parent) parent.append(element);
  return element;
};
const filled = (text, ...parts) => text.replace(/\{(\d)\}/g, (_, place) => parts[place]);

// Where in a list of rows, `width` long and ordered by their first, the last one at or before `time` begins; -1 if none.
function find(list, width, time) {
  let low = 0, high = list.length / width;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (list[middle * width] <= time) low = middle + 1; else high = middle;
  }
  return (low - 1) * width;
}

function clusterTime(time) {
  const at = Math.max(0, find(data.clock, 2, time)), [from, begin, to, end] = data.clock.slice(at, at + 4);
  return to === undefined || to === from ? begin : begin + (end - begin) * Math.min(1, (time - from) / (to - from));
}

// The graph.
const graph = byId('graph'), lines = svg('g', graph), delays = svg('g', graph), flying = svg('g', graph), cards = svg('g', graph);
const em = data.em, STATES = 8, FRAME = 7, DISC = 0, SQUARE = 1, DIAMOND = 2;
const middle = node => node.box ? [node.box[0] + node.box[2] / 2, node.box[1] + node.box[3] / 2] : [500, 280];
// Where the way to another node leaves the card: dots are seen from edge to edge.
function edge(node, other) {
  const [x, y] = middle(node), [toX, toY] = middle(other), [, , width, height] = node.box || [0, 0, 0, 0];
  const part = Math.min(1, width / 2 / Math.max(1, Math.abs(toX - x)), height / 2 / Math.max(1, Math.abs(toY - y)));
  return [x + (toX - x) * part, y + (toY - y) * part];
}
const links = data.links.map(([from, to, states]) => {
  const [x1, y1] = middle(data.nodes[from]), [x2, y2] = middle(data.nodes[to]);
  const line = svg('line', lines, { x1, y1, x2, y2 }), stop = svg('path', lines, { class: 'stop' });
  const delay = svg('text', delays, { class: 'delay', x: x1 + 0.47 * (x2 - x1), y: y1 + 0.47 * (y2 - y1) + 5 });
  return { from, to, states, line, stop, delay };
});
// Many links are thin, and the paler the more they are.
if (links.length > 150) {
  lines.classList.add('many');
  lines.style.setProperty('--strength', Math.max(0.06, 120 / links.length));
}
const nodes = data.nodes.map(node => {
  if (!node.box) return { ...node, card: svg('g', null) };
  const [x, y, width, height] = node.box, isFull = data.card === 'full', isDot = data.card === 'dot';
  const card = svg('g', cards, { transform: `translate(${x} ${y})` });
  svg('rect', card, { class: 'card', width, height, rx: isDot ? width / 2 : 0.8 * em });
  const size = isFull ? 3.4 * em : isDot ? Math.max(8, 0.4 * width) : 1.8 * em;
  const text = (name, left, top, size) => svg('text', card, { class: name, x: left, y: top, 'font-size': size });
  const isNamed = width >= 34, inDisc = height * (isNamed ? 0.64 : 0.5) + size * 0.35;
  const value = text('value', width / 2, isFull ? height * 0.68 : isDot ? inDisc : height * 0.72, size);
  const label = isDot ? text('name middle', isNamed ? width / 2 : -1e4, 0.4 * height, 0.27 * width) : text('name', 0.7 * em, 1.4 * em, em);
  const version = text('version', isFull ? width - 2.2 * em : -1e4, 1.4 * em, em);
  const life = text('life', width / 2, height - 0.7 * em, em), loss = text('life loss', width / 2, 0.35 * em, em);
  const mark = svg('path', card, { class: 'mark', transform: `translate(${width - 1.8 * em} ${0.5 * em}) scale(${em / 4.4})` });
  const room = isDot ? 0.85 * width : width - (isFull ? 5 : 2.6) * em;
  return { ...node, card, value, label, version, mark, life, loss, isDot, room, size, whole: svg('title', card) };
});

const isDown = state => ['crashed', 'failed', 'left'].includes(state.life);

function stateOf(node, time) {
  const at = find(node.states, STATES, time);
  if (at < 0) return { title: node.name, life: 'gone' };
  const [, title, value, version, mark, life, , lost] = node.states.slice(at, at + STATES);
  return { title, value, version, mark, life, lost };
}

function showNode(node, time) {
  const state = stateOf(node, time);
  node.card.style.display = state.life === 'gone' || !node.box ? 'none' : '';
  if (node.shown === JSON.stringify(state) || !node.box) return state;
  node.shown = JSON.stringify(state);
  node.card.classList.toggle('down', isDown(state));
  node.loss.textContent = state.lost ? `${state.lost} ${say.lost}` : '';
  node.label.textContent = node.whole.textContent = state.title;
  for (let end = state.title.length; end > 1 && node.label.getComputedTextLength() > node.room; end--) {
    node.label.textContent = state.title.slice(0, end) + '…';
  }
  node.value.textContent = state.value;
  node.value.setAttribute('font-size', node.size);
  node.value.setAttribute('font-size', node.size * Math.min(1, 0.88 * node.box[2] / node.value.getComputedTextLength()));
  node.version.textContent = state.version && 'v' + state.version;
  node.life.textContent = state.life === 'running' || data.card !== 'full' ? '' : say[state.life];
  node.mark.setAttribute('d', node.isDot ? '' : state.mark || '');
  return state;
}

// Who can't hear whom: each card wears the colour and the letter of its side.
let shownSides;
function showSides(time) {
  const sides = data.sides.findLast(([at]) => at <= time);
  if (sides === shownSides) return;
  shownSides = sides;
  for (const node of nodes) {
    node.card.style.removeProperty('--side');
    node.badge?.remove();
  }
  for (const [index, letter, members] of sides?.[1] ?? []) {
    for (const node of members.map(number => nodes[number]).filter(member => member.box)) {
      const size = node.isDot ? 0.2 * node.box[2] : 0.8 * em, corner = node.isDot ? 0.12 * node.box[2] : 0;
      node.card.style.setProperty('--side', `var(--side-${index % 6})`);
      node.badge = svg('g', node.card, { class: 'side', transform: `translate(${corner} ${corner})` });
      svg('circle', node.badge, { r: size });
      svg('text', node.badge, { y: 0.45 * size, 'font-size': 1.3 * size }).textContent = letter;
    }
  }
}

// What one node sends the other gets halfway, and ends in a bar.
function stopped(node, other) {
  const [x, y] = edge(node, other), [toX, toY] = edge(other, node), [halfX, halfY] = [(toX - x) / 2, (toY - y) / 2];
  const bar = 11 / Math.max(1, Math.hypot(halfX, halfY));
  return `M${x} ${y}l${halfX} ${halfY}m${halfY * bar} ${-halfX * bar}l${-2 * halfY * bar} ${2 * halfX * bar}`;
}

// 1 and 2: there is a link this way and that; 4 and 8: it is cut; 16: it has other faults.
function showLink(link, time, states) {
  const at = find(link.states, 3, time), way = at < 0 ? 0 : link.states[at + 1];
  link.isCut = (way & 12) !== 0;
  link.isThere = way !== 0 && states[link.from].life !== 'gone' && states[link.to].life !== 'gone';
  const isOneWay = link.isThere && link.isCut && (way & 3) !== (way >> 2 & 3), ends = [data.nodes[link.from], data.nodes[link.to]];
  const isDead = isDown(states[link.from]) || isDown(states[link.to]);
  const kind = link.isCut && !isOneWay ? 'cut' : isDead ? 'dead' : way & 16 ? 'worn' : '';
  link.line.setAttribute('class', 'link ' + kind);
  link.delay.setAttribute('dy', isOneWay ? -22 : 0);
  link.delay.textContent = link.isThere && kind === 'worn' && links.length <= 30 ? link.states[at + 2] : '';
  link.stop.setAttribute('d', isOneWay ? stopped(...way & 4 ? ends : ends.reverse()) : '');
  link.line.style.display = link.isThere ? '' : 'none';
}

const longest = data.frames.reduce((most, value, at) => at % FRAME === 1 ? Math.max(most, value) : most, 0);
// Ticks of the cluster's clock in a millisecond, on the whole.
const length = Math.max(1, data.end - data.begin), pace = (data.clock[data.clock.length - 1] - data.clock[1]) / length;
const LOST = 700 * pace, SHOWN_FRAMES = 300;

// A frame becomes news and ceases to be, in turns.
const isNews = (turns, age) => turns.filter(at => at <= age).length % 2 === 1;

function showFrames(now) {
  flying.replaceChildren();
  let at = Math.max(0, find(data.frames, FRAME, now - longest - LOST));
  for (; at < data.frames.length && data.frames[at] <= now; at += FRAME) {
    const [sent, took, outcome, from, to, kind, ink] = data.frames.slice(at, at + FRAME);
    const isLost = outcome === 2, stays = isLost ? LOST : 0;
    if (took <= 0 && !isLost || now >= sent + took + stays || flying.childElementCount >= SHOWN_FRAMES) continue;
    const part = Math.min(1, (now - sent) / Math.max(1, took)) * (isLost ? 0.6 : 1);
    const [x1, y1] = edge(data.nodes[from], data.nodes[to]), [x2, y2] = edge(data.nodes[to], data.nodes[from]);
    const lane = 5 / Math.max(1, Math.hypot(x2 - x1, y2 - y1)); // who meets another passes it
    const transform = `translate(${x1 + (x2 - x1) * part - (y2 - y1) * lane} ${y1 + (y2 - y1) * part + (x2 - x1) * lane})`;
    if (isLost && now >= sent + took) { svg('path', flying, { class: 'frame lost', transform, d: 'M-7-7L7 7M7-7L-7 7' }); continue; }
    const style = { class: isNews(ink, now - sent) ? 'frame' : 'frame old', transform };
    if (kind === DISC) svg('circle', flying, { ...style, r: 8 });
    else if (kind === SQUARE) svg('rect', flying, { ...style, x: -7, y: -7, width: 14, height: 14 });
    else svg('path', flying, { ...style, d: kind === DIAMOND ? 'M0-6L6 0L0 6L-6 0Z' : 'M-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0' });
  }
}

// What somebody wrote at a moment stays long enough to be read, in milliseconds.
const READ = 5000;

// The verdict, and what the picture shows, for those who can't see it.
function showWords(time, states) {
  const judged = data.verdicts.findLast(([at]) => at <= time) || data.verdicts[0], verdict = byId('verdict');
  if (verdict.judged !== judged && judged) {
    verdict.judged = judged;
    verdict.className = judged[1];
    graph.classList.toggle('agreed', judged[1] === 'good');
    verdict.firstElementChild.textContent = judged[2];
    verdict.lastElementChild.textContent = judged[3];
  }
  const noted = data.bookmarks.findLast(([at]) => at <= time), note = byId('note');
  note.hidden = !data.bookmarks.length;
  note.textContent = noted && time - noted[0] < READ ? noted[1] : '';
  if (isPlaying) return;
  const described = nodes.map((node, number) => {
    if (states[number].life === 'gone') return '';
    const others = isCut => links.filter(link => link.isThere && link.isCut === isCut && (link.from === number || link.to === number))
      .map(link => states[link.from === number ? link.to : link.from].title).join(', ');
    const linked = others(false), severed = others(true);
    return [filled(say.node, states[number].title, states[number].value), linked && filled(say.linked, linked),
      severed && filled(say.severed, severed)].filter(Boolean).join(', ');
  });
  graph.setAttribute('aria-label', say.graph + ': ' + described.filter(Boolean).join('; '));
}

// Diagram and values.
const colour = name => getComputedStyle(document.documentElement).getPropertyValue('--' + name);
const SEEN = Math.max(8 * longest, 10000 * pace), LEFT = 60, RIGHT = 12, TOP = 28;
const title = node => stateOf(node, data.end).title;
const rows = nodes.filter(node => node.box).sort((one, other) => title(one).localeCompare(title(other), 'en', { numeric: true }));

function canvas(id, height) {
  const element = byId(id), width = element.clientWidth, scale = window.devicePixelRatio || 1;
  if (element.width !== Math.round(width * scale) || element.height !== Math.round(height * scale)) {
    element.width = width * scale;
    element.height = height * scale;
    element.style.height = height + 'px';
  }
  const pen = element.getContext('2d');
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  pen.clearRect(0, 0, width, height);
  pen.font = '14px Inter, system-ui, sans-serif';
  pen.textBaseline = 'middle';
  return [pen, width];
}

const line = (pen, x1, y1, x2, y2) => { pen.beginPath(); pen.moveTo(x1, y1); pen.lineTo(x2, y2); pen.stroke(); };

// A band while sides are apart, and a dotted line from a cross on while a node is down.
function drawTroubles(pen, x, y) {
  const place = (moment = time) => x(clusterTime(Math.min(moment, time)));
  pen.fillStyle = pen.strokeStyle = colour('cut');
  pen.globalAlpha = 0.1;
  data.sides.forEach(([at, sides], row) => sides.length && pen.fillRect(place(at), 0, place(data.sides[row + 1]?.[0]) - place(at), 1e4));
  pen.globalAlpha = 1;
  pen.setLineDash([2, 4]);
  nodes.forEach((node, number) => {
    for (let at = 0; node.box && node.states[at] <= time; at += STATES) {
      if (!isDown(stateOf(node, node.states[at]))) continue;
      line(pen, place(node.states[at]), y(number), place(node.states[at + STATES]), y(number));
      if (!isDown(stateOf(node, node.states[at] - 1))) pen.fillText('✕', place(node.states[at]) - 6, y(number) + 1);
    }
  });
}

function drawDiagram(now) {
  const gap = rows.length > 12 ? 14 : 24, [pen, width] = canvas('diagram', gap * rows.length + TOP);
  const end = now + SEEN / 4, begin = end - SEEN;
  const x = time => LEFT + (time - begin) / SEEN * (width - LEFT - RIGHT);
  const y = number => TOP + rows.indexOf(nodes[number]) * gap;
  rows.forEach((node, row) => {
    pen.strokeStyle = colour('line');
    line(pen, LEFT, TOP + row * gap, width - RIGHT, TOP + row * gap);
    pen.fillStyle = colour('ink');
    pen.fillText(title(node), 4, TOP + row * gap, LEFT - 8);
  });
  pen.save();
  pen.beginPath();
  pen.rect(LEFT, 0, width, 1e4);
  pen.clip();
  drawTroubles(pen, x, y);
  for (let at = Math.max(0, find(data.frames, FRAME, begin - longest)); at < data.frames.length; at += FRAME) {
    const [sent, took, outcome, from, to, , ink] = data.frames.slice(at, at + FRAME);
    if (sent > end) break;
    if (outcome !== 0 && outcome !== 2 && !ink.length || sent > now) continue;
    const arrived = Math.min(sent + took, now), part = took > 0 ? (arrived - sent) / took : 1;
    pen.strokeStyle = pen.fillStyle = colour(outcome === 2 ? 'cut' : outcome === 0 || isNews(ink, arrived - sent) ? 'accent' : 'link');
    pen.setLineDash(outcome === 2 ? [5, 4] : []);
    line(pen, x(sent), y(from), x(arrived), y(from) + (y(to) - y(from)) * part);
    if (part === 1 && outcome === 0) { pen.beginPath(); pen.arc(x(arrived), y(to), 3.5, 0, 7); pen.fill(); }
  }
  pen.setLineDash([]);
  for (const [, at, number, amount] of data.operations) {
    if (at < begin || at > now) continue;
    pen.fillStyle = colour('accent');
    pen.beginPath(); pen.arc(x(at), y(number), 4.5, 0, 7); pen.fill();
    const words = typeof amount === 'string' ? amount : (amount < 0 ? '−' : '+') + Math.abs(amount);
    pen.fillText(words, x(at) - 9, y(number) - 13);
  }
  pen.strokeStyle = colour('ink');
  line(pen, x(now), 0, x(now), 1e4);
  pen.restore();
}

const NUMBER = 6, numbers = nodes.flatMap(node => node.states.filter((value, at) => at % STATES === NUMBER && value !== null));
const lowest = numbers.reduce((one, other) => Math.min(one, other), 0), highest = numbers.reduce((one, other) => Math.max(one, other), 1);

function drawValues(time) {
  const height = 110, [pen, width] = canvas('values', height);
  const x = at => LEFT + (at - data.begin) / length * (width - LEFT - RIGHT);
  const y = value => height - 14 - (value - lowest) / (highest - lowest) * (height - 28);
  pen.fillStyle = colour('muted');
  pen.fillText(highest, 4, y(highest), LEFT - 8);
  pen.fillText(lowest, 4, y(lowest), LEFT - 8);
  pen.lineWidth = 1.5;
  pen.strokeStyle = colour('accent');
  pen.globalAlpha = 0.65;
  for (const node of rows) {
    pen.beginPath();
    let last = null;
    for (let at = 0; at < node.states.length; at += STATES) {
      const value = node.states[at + NUMBER];
      if (last !== null) pen.lineTo(x(node.states[at]), y(last));
      if (value !== null) last === null ? pen.moveTo(x(node.states[at]), y(value)) : pen.lineTo(x(node.states[at]), y(value));
      last = value;
    }
    if (last !== null) pen.lineTo(x(data.end), y(last));
    pen.stroke();
  }
  pen.globalAlpha = 1;
  pen.strokeStyle = colour('ink');
  line(pen, x(time), 0, x(time), height);
}

// The clock that all follow.
let time = 0, isPlaying = false, before = 0;
const two = number => String(number).padStart(2, '0');

function show(moment) {
  time = Math.min(data.end, Math.max(data.begin, moment));
  const now = clusterTime(time), states = nodes.map(node => showNode(node, time));
  links.forEach(link => showLink(link, time, states));
  showSides(time);
  showFrames(now);
  showWords(time, states);
  drawDiagram(now);
  drawValues(time);
  byId('moment').value = time;
  const clock = `${Math.floor(time / 60000)}:${two(Math.floor(time / 1000) % 60)}.${two(Math.floor(time / 10) % 100)}`;
  byId('clock').textContent = clock;
  byId('moment').setAttribute('aria-valuetext', clock);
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
[['frame', 'taught'], ['frame old', 'nothing'], ['frame lost', 'lost']].forEach(([style, key]) => {
  const entry = document.createElement('span'), sample = svg('svg', entry, { viewBox: '-10 -10 20 20' });
  svg('path', sample, { class: style, d: key === 'lost' ? 'M-7-7L7 7M7-7L-7 7' : 'M-7 0a7 7 0 1 0 14 0a7 7 0 1 0-14 0' });
  entry.append(say[key]);
  byId('legend').append(entry);
});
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
// A link may end in #12.5 or #0:12.5, the moment to begin at.
const asked = () => location.hash.slice(1).split(':').reduce((sum, part) => 60 * sum + Number(part), 0) * 1000 || data.start;
window.addEventListener('hashchange', () => jump(asked()));
if (matchMedia('(prefers-color-scheme: dark)').matches) document.documentElement.classList.add('dark');
play(false);
show(asked());
