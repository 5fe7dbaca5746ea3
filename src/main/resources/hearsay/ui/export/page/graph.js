// Draws the graph and its status text for a given playback time.
const graph = byId('graph'), lines = svg('g', graph), delays = svg('g', graph), flying = svg('g', graph), cards = svg('g', graph);
const em = data.em, STATES = 8, FRAME = 9, DISC = 0, SQUARE = 1, DIAMOND = 2, REQUEST = 4, REPLY = 5;
const middle = node => node.box ? [node.box[0] + node.box[2] / 2, node.box[1] + node.box[3] / 2] : [500, 280];
// The point where a link leaves a card, or where a message of the given size is clear of the card.
function edge(node, other, [wide, high] = [0, 0]) {
  const [x, y] = middle(node), [toX, toY] = middle(other), [, , width, height] = node.box || [0, 0, 0, 0];
  const part = Math.min(wide ? 0.47 : 1, (width + wide) / 2 / Math.max(1, Math.abs(toX - x)), (height + high) / 2 / Math.max(1, Math.abs(toY - y)));
  return [x + (toX - x) * part, y + (toY - y) * part];
}
const links = data.links.map(([from, to, states]) => {
  const [x1, y1] = middle(data.nodes[from]), [x2, y2] = middle(data.nodes[to]);
  const line = svg('line', lines, { x1, y1, x2, y2 }), stop = svg('path', lines, { class: 'stop' });
  const delay = svg('text', delays, { class: 'delay', x: x1 + 0.47 * (x2 - x1), y: y1 + 0.47 * (y2 - y1) + 5 });
  return { from, to, states, line, stop, delay };
});
// Links get thinner and paler as their number grows.
if (links.length > 150) {
  lines.classList.add('many');
  lines.style.setProperty('--strength', Math.max(0.06, 120 / links.length));
}
const nodes = data.nodes.map(node => {
  if (!node.box) return { ...node, buffered: waitsOf(node.states), card: svg('g', null) };
  const [x, y, width, bottom] = node.box, height = bottom - data.bufferHeight, isFull = data.card === 'full', isDot = data.card === 'dot';
  const card = svg('g', cards, { transform: `translate(${x} ${y})` });
  svg('rect', card, { class: 'card', width, height: bottom, rx: isDot ? width / 2 : 0.8 * em });
  const hasRow = !isDot && data.contents.some(content => content.rows.length) && height > 3 * em, pad = (isFull ? 0.55 : 0.25) * em;
  const rowHeight = hasRow ? (isFull ? 0.29 : 0.44) * height : 0, rowBox = hasRow && [pad, height - pad - rowHeight, width - 2 * pad, rowHeight];
  const size = isFull ? 0.38 * height : isDot ? Math.max(8, 0.4 * width) : 1.8 * em;
  const text = (name, left, top, size) => svg('text', card, { class: name, x: left, y: top, 'font-size': size });
  const isNamed = width >= 34, inDisc = height * (isNamed ? 0.64 : 0.5) + size * 0.35, header = pad + 1.1 * em;
  const isInline = !isFull && !isDot && (hasRow || height <= 3 * em), valueRoom = (isInline ? 0.46 : 0.88) * width;
  const value = isInline ? text('value', 0.74 * width, 1.7 * em, size)
    : text('value', width / 2, isDot ? inDisc : height * (hasRow ? 0.57 : isFull ? 0.68 : 0.88), size);
  const chip = svg('rect', isDot ? null : card, { x: pad, y: pad, height: 1.5 * em, rx: 4, fill: `var(--${node.colour})` });
  const label = isDot ? text('name middle', isNamed ? width / 2 : -1e4, 0.4 * height, 0.27 * width) : text('name chip', pad + 0.4 * em, header, em);
  const version = text('version', isFull || !isDot && !data.hasValues ? width - pad : -1e4, header, em);
  const life = text('life loss', width / 2, bottom + 0.6 * em, em), loss = text('life loss', width / 2, 0.35 * em, em);
  const behind = text('tag loss', width / 2, 0.35 * em, em);
  const request = text('life loss', width / 2, bottom + 1.1 * em, em);
  const room = isDot ? 0.85 * width : isInline ? 0.4 * width : width - (isFull ? 5 : 1.4) * em, entries = card.insertBefore(svg('g'), life);
  return { ...node, buffered: waitsOf(node.states), card, value, valueRoom, chip, label, version, entries, rowBox, life, loss, behind, request, isDot, room, size, whole: svg('title', card) };
});

const isDown = state => ['crashed', 'failed', 'left'].includes(state.life);

function stateOf(node, time) {
  const at = find(node.states, STATES, time);
  if (at < 0) return { title: node.name, life: 'gone' };
  const [, title, value, version, row, life, , lost] = node.states.slice(at, at + STATES);
  return { title, value, version, row, life, lost };
}

// How long a changed entry stays outlined, in milliseconds.
const HIGHLIGHT = 1200;

function showNode(node, time) {
  const [, , status = '', tone = 'ink'] = node.requests.findLast(([at]) => at <= time) ?? [];
  const state = { ...stateOf(node, time), status, before: stateOf(node, time - HIGHLIGHT).row };
  node.card.style.display = state.life === 'gone' || !node.box ? 'none' : '';
  if (node.shown === JSON.stringify(state) || !node.box) return state;
  node.shown = JSON.stringify(state);
  node.card.classList.toggle('down', isDown(state));
  const content = contentOf(state.row), hasBuffer = rowsOf(state.row, 'DELIVERED').length > 0;
  const harm = content.correction || (state.lost ? `${state.lost} ${say.lost}` : '');
  node.loss.textContent = harm;
  node.behind.textContent = (!harm && data.card === 'full' && content.behind) || '';
  node.card.classList.toggle('behind', Boolean(content.behind));
  node.card.classList.toggle('harmed', Boolean(harm));
  node.request.textContent = isDown(state) ? '' : status;
  node.request.style.fill = `var(--${tone})`;
  node.whole.textContent = [state.title, content.behind, content.details].filter(Boolean).join(': ');
  fitted(state.title, text => { node.label.textContent = text; return node.label.getComputedTextLength() <= node.room; });
  node.value.textContent = !content.slots ? state.value : node.isDot ? content.initials : '';
  node.value.setAttribute('font-size', node.size);
  node.value.setAttribute('font-size', node.size * Math.min(1, node.valueRoom / node.value.getComputedTextLength()));
  node.version.textContent = hasBuffer ? '' : state.version && 'v' + (state.version.length > 6 ? brief(Number(state.version.replace(/\D/g, ''))) : state.version);
  node.life.textContent = state.life === 'running' || data.card !== 'full' ? '' : say[state.life];
  node.chip.setAttribute('width', node.label.getComputedTextLength() + 0.8 * em);
  node.entries.replaceChildren();
  if (hasBuffer) drawBuffer(node.entries, state.row, node.box, em);
  if (content.slots && !node.isDot) drawCart(node.entries, state, node.box, em, data.card === 'full');
  else if (node.rowBox) drawRows(node.entries, state, [], node.rowBox, em);
  return state;
}

// During a partition, each card shows the letter of its side.
let shownSides;
function showSides(time) {
  const sides = data.sides.findLast(([at]) => at <= time);
  if (sides === shownSides) return;
  shownSides = sides;
  nodes.forEach(node => node.badge?.remove());
  for (const [letter, members] of sides?.[1] ?? []) {
    for (const node of members.map(number => nodes[number]).filter(member => member.box)) {
      const size = node.isDot ? 0.2 * node.box[2] : 0.8 * em, corner = node.isDot ? 0.04 * node.box[2] : -0.2 * em;
      node.badge = svg('g', node.card, { class: 'side', transform: `translate(${corner} ${corner})` });
      svg('circle', node.badge, { r: size });
      svg('text', node.badge, { y: 0.45 * size, 'font-size': 1.3 * size }).textContent = letter;
    }
  }
}

// A cut direction ends halfway, in a bar.
function stopped(node, other) {
  const [x, y] = edge(node, other), [toX, toY] = edge(other, node), [halfX, halfY] = [(toX - x) / 2, (toY - y) / 2];
  const bar = 11 / Math.max(1, Math.hypot(halfX, halfY));
  return `M${x} ${y}l${halfX} ${halfY}m${halfY * bar} ${-halfX * bar}l${-2 * halfY * bar} ${2 * halfX * bar}`;
}

// Bits 1 and 2: forward and backward exist; 4 and 8: they are cut; 16: other faults.
const isHalf = way => (way & 12) !== 0 && (way & 3) !== (way >> 2 & 3);
function showLink(link, time, states) {
  const at = find(link.states, 3, time), way = at < 0 ? 0 : link.states[at + 1];
  link.isCut = (way & 12) !== 0;
  link.isThere = way !== 0 && states[link.from].life !== 'gone' && states[link.to].life !== 'gone';
  const isOneWay = link.isThere && isHalf(way), ends = [data.nodes[link.from], data.nodes[link.to]];
  const isDead = isDown(states[link.from]) || isDown(states[link.to]);
  const kind = link.isCut && !isOneWay ? 'cut' : isDead ? 'dead' : way & 16 ? 'worn' : '';
  link.line.setAttribute('class', 'link ' + kind);
  link.delay.setAttribute('dy', isOneWay ? -22 : 0);
  link.delay.textContent = link.isThere && kind === 'worn' && links.length <= 30 ? link.states[at + 2] : '';
  link.stop.setAttribute('d', isOneWay ? stopped(...way & 4 ? ends : ends.reverse()) : '');
  link.line.style.display = link.isThere ? '' : 'none';
}

const longest = data.frames.reduce((most, value, at) => at % FRAME === 1 ? Math.max(most, value) : most, 0);
// The average number of cluster ticks per millisecond.
const length = Math.max(1, data.end - data.begin), pace = (data.clock[data.clock.length - 1] - data.clock[1]) / length;
const LOST = 700 * pace, SHOWN_FRAMES = 300;

// The listed times alternate between the message becoming new and redundant.
const isNews = (turns, age) => turns.filter(at => at <= age).length % 2 === 1;

function showFrames(now, time) {
  flying.replaceChildren();
  let at = Math.max(0, find(data.frames, FRAME, now - longest - LOST));
  for (; at < data.frames.length && data.frames[at] <= now; at += FRAME) {
    const [sent, took, outcome, from, to, kind, ink, left, row] = data.frames.slice(at, at + FRAME);
    const isLost = outcome === 2, stays = isLost ? LOST : 0;
    if (left < 0 || left > time || took <= 0 && !isLost || now >= sent + took + stays || flying.childElementCount >= SHOWN_FRAMES) continue;
    const part = Math.min(1, (now - sent) / Math.max(1, took)) * (isLost ? 0.6 : 1);
    const isNew = isNews(ink, now - sent), high = (isNew ? 2.1 : 1.5) * em;
    const isIdlePull = linesOf(row) && kind === DIAMOND && !isNew, hasEntries = row >= 0 && data.card !== 'dot' && !isIdlePull;
    const [width, height] = linesOf(row) ? linesSize(linesOf(row), 0.45 * high) : [hasEntries && messageWidth(row, high), high];
    const room = hasEntries ? [width + 2 * em, height + 2 * em] : [0, 0];
    const [x1, y1] = edge(data.nodes[from], data.nodes[to], room), [x2, y2] = edge(data.nodes[to], data.nodes[from], room);
    const lane = (hasEntries ? 0.55 * height : 5) / Math.max(1, Math.hypot(x2 - x1, y2 - y1)); // each direction has its own lane
    const transform = `translate(${x1 + (x2 - x1) * part - (y2 - y1) * lane} ${y1 + (y2 - y1) * part + (x2 - x1) * lane})`;
    if (isLost && now >= sent + took) { svg('path', flying, { class: 'frame lost', transform, d: 'M-7-7L7 7M7-7L-7 7' }); continue; }
    const style = { class: kind === REPLY ? 'frame reply' : kind === REQUEST ? 'frame request' : isNew ? 'frame' : 'frame old', transform };
    if (hasEntries) drawMessage(svg('g', flying, style), row, Math.atan2(y2 - y1, x2 - x1), width, height);
    else if (kind === DISC || kind >= REQUEST) svg('circle', flying, { ...style, r: 8 });
    else if (kind === SQUARE) svg('rect', flying, { ...style, x: -7, y: -7, width: 14, height: 14 });
    else svg('path', flying, { ...style, d: kind === DIAMOND ? 'M0-6L6 0L0 6L-6 0Z' : 'M-2 0a2 2 0 1 0 4 0a2 2 0 1 0-4 0' });
  }
  flying.append(...flying.querySelectorAll('.request, .reply'));
  flying.prepend(...flying.querySelectorAll('.old')); // redundant messages never cover the others
  waiting.forEach(message => showWaiting(message, time));
}

// A waiting message takes the free place nearest to the middle of its link, and keeps it.
const TRAVEL = 400, overlap = (a, b) => [0, 1].every(axis => Math.abs(a[axis] - b[axis]) < (a[axis + 2] + b[axis + 2]) / 2 + 0.8 * em);
const offsets = Array.from({ length: 41 * 41 }, (_, at) => [at % 41 - 20, Math.floor(at / 41) - 20])
  .sort((a, b) => Math.hypot(a[0], 3 * a[1]) - Math.hypot(b[0], 3 * b[1]));
const waiting = [];
for (const [name, row, from, to, since, until = Infinity, outcome] of data.waiting) {
  const [x1, y1] = edge(data.nodes[from], data.nodes[to]), [x2, y2] = edge(data.nodes[to], data.nodes[from]), angle = Math.atan2(y2 - y1, x2 - x1);
  const title = `${name} → ${data.nodes[to].name}`, [dx, dy] = [em * Math.cos(angle), em * Math.sin(angle)];
  const size = linesOf(row) ? linesSize(linesOf(row), 0.95 * em) : row < 0 ? [0, 0] : [messageWidth(row, 2.1 * em), 2.1 * em];
  const width = Math.max(size[0], CHARACTER * em * (title.length + 1)), height = size[1] + 1.4 * em;
  const taken = [...data.nodes.filter(node => node.box).map(node => [...middle(node), ...node.box.slice(2)]),
    ...waiting.filter(other => other.until > since).map(other => other.box)];
  const places = offsets.map(([along, across]) => [(x1 + x2) / 2 + along * dx - across * dy, (y1 + y2) / 2 + along * dy + across * dx, width, height]);
  const view = graph.viewBox.baseVal, isInside = ([x, y]) => x - width / 2 > view.x && x + width / 2 < view.x + view.width && y - height / 2 > view.y && y + height / 2 < view.y + view.height;
  const box = places.find(place => isInside(place) && !taken.some(other => overlap(place, other))) ?? places[0];
  waiting.push({ title, row, from, to, since, until, isLost: outcome === 2, angle, box });
}

function showWaiting({ title, row, from, to, since, until, isLost, angle, box: [x, y, width, height] }, time) {
  const travel = isPlaying ? TRAVEL : 0, isLeaving = time >= until;
  if (time < since || time >= until + (isLost ? 0 : travel)) return;
  const [farX, farY] = middle(data.nodes[isLeaving ? to : from]), away = isLeaving ? (time - until) / TRAVEL : Math.max(0, (since + travel - time) / TRAVEL);
  const group = svg('g', flying, { class: 'waiting', transform: `translate(${x + (farX - x) * away} ${y + (farY - y) * away})`, fill: `var(--${data.nodes[from].colour})` });
  const reach = Math.min(width / 2 / Math.abs(Math.cos(angle)), height / 2 / Math.abs(Math.sin(angle))), body = height - 1.4 * em;
  svg('path', group, { d: `M${reach - 2}-10l20 10l-20 10z`, transform: `rotate(${angle * 180 / Math.PI})` });
  svg('rect', group, { x: -width / 2 - 3, y: -height / 2 - 1, width: width + 6, height: height + 4, rx: 6 });
  svg('text', group, { class: 'title', y: em - height / 2, 'font-size': em }).append(title);
  if (row < 0) return;
  const content = svg('g', group, { transform: `translate(0 ${0.7 * em})` });
  svg('rect', content, { x: -width / 2, y: -body / 2, width, height: body, rx: 4, fill: 'var(--card)' });
  if (linesOf(row)) drawLines(content, linesOf(row), body);
  else drawEntries(content, row, [2 - width / 2, 2 - body / 2, width - 4, body - 4]);
}

// How long a bookmark's text stays visible, in milliseconds.
const READ = 5000;

// The convergence status, and a description of the graph for screen readers.
function showWords(time, states) {
  const judged = data.verdicts.findLast(([at]) => at <= time) || data.verdicts[0], verdict = byId('verdict');
  if (verdict.judged !== judged && judged) {
    verdict.judged = judged;
    verdict.className = judged[1];
    verdict.firstElementChild.textContent = judged[2];
    verdict.lastElementChild.textContent = judged[3];
  }
  const narrated = find(data.captions, 2, time);
  byId('caption').textContent = data.captions[narrated + 1] ?? '';
  const noted = data.bookmarks.findLast(([at]) => at <= time), note = byId('note');
  note.hidden = !data.bookmarks.length;
  note.textContent = noted && time - noted[0] < READ ? noted[1] : '';
  if (isPlaying) return;
  const described = nodes.map((node, number) => {
    if (states[number].life === 'gone') return '';
    const others = isCut => links.filter(link => link.isThere && link.isCut === isCut && (link.from === number || link.to === number))
      .map(link => states[link.from === number ? link.to : link.from].title).join(', ');
    const linked = others(false), severed = others(true);
    const { details, clock, correction } = contentOf(states[number].row);
    return [filled(say.node, states[number].title, states[number].value), details, clock, states[number].status,
      correction, linked && filled(say.linked, linked), severed && filled(say.severed, severed)].filter(Boolean).join(', ');
  });
  graph.setAttribute('aria-label', say.graph + ': ' + described.filter(Boolean).join('; '));
}
