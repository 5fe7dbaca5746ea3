// The space–time diagram and the value chart. Uses the nodes of graph.js.
const colour = name => getComputedStyle(document.documentElement).getPropertyValue('--' + name);
const SEEN = Math.max(8 * longest, 10000 * pace), RIGHT = 12, TOP = 28, AXIS = 18, FUNNEL = 18;
const title = node => stateOf(node, data.end).title;
const rows = nodes.filter(node => node.box).sort((one, other) => title(one).localeCompare(title(other), 'en', { numeric: true }));
const LEFT = Math.min(170, Math.max(60, ...rows.map(node => 12 + 8 * title(node).length)));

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

// A band marks a partition; a cross and a dotted line mark a crashed node.
function drawTroubles(pen, x, y) {
  const place = (moment = time) => x(clusterTime(Math.min(moment, time)));
  pen.fillStyle = colour('muted');
  pen.globalAlpha = 0.14;
  data.cuts.forEach((at, turn) => turn % 2 || pen.fillRect(place(at), 0, place(data.cuts[turn + 1]) - place(at), 1e4));
  pen.globalAlpha = 1;
  pen.fillStyle = pen.strokeStyle = colour('cut');
  pen.setLineDash([2, 4]);
  nodes.forEach((node, number) => {
    for (let at = 0; node.box && node.states[at] <= time; at += STATES) {
      const state = stateOf(node, node.states[at]);
      if (state.life === 'gone') pen.clearRect(place(node.states[at]) + 4, y(number) - 1, 1e4, 2);
      if (!isDown(state)) continue;
      line(pen, place(node.states[at]), y(number), place(node.states[at + STATES]), y(number));
      if (!isDown(stateOf(node, node.states[at] - 1))) pen.fillText('✕', place(node.states[at]) - 6, y(number) + 1);
    }
  });
}

// A square marks the end of a read or a quorum write. Where labels would overlap, the newest is shown.
function drawOutcomes(pen, x, y) {
  nodes.forEach((node, number) => {
    let next = Infinity;
    for (const [, at, label, tone] of node.requests.filter(([made, , , , isEnded]) => isEnded && made <= time).reverse()) {
      pen.fillStyle = colour(tone);
      pen.fillRect(x(at) - 4, y(number) - 4, 8, 8);
      if (x(at) + pen.measureText(label).width < next) pen.fillText(label, x(at) + 6, y(number) - 11);
      next = x(at);
    }
  });
}

// The diagram follows the cluster clock and shows only the time around `now`. Returns that span, and its ends as
// player times within the recording.
const playerClock = swapped(data.clock), realClock = swapped(data.real);
function span(now) {
  const end = now + SEEN / 4, begin = end - SEEN;
  const first = begin <= clusterTime(data.begin) ? data.begin : along(playerClock, begin);
  return { begin, end, first, last: Math.min(data.end, along(playerClock, end)) };
}
const diagramX = (begin, width) => at => LEFT + (at - begin) / SEEN * (width - LEFT - RIGHT);

// Marks round times below the diagram. A pause takes no space, so labels that would overlap are left out.
function drawAxis(pen, x, y, width, first, last) {
  const from = along(data.real, first), to = along(data.real, last);
  const least = Math.max(10, (to - from) * 80 / Math.max(80, x(clusterTime(last)) - x(clusterTime(first))));
  const step = [1, 2, 5, 10].map(factor => factor * 10 ** Math.floor(Math.log10(least))).find(size => size >= least);
  pen.fillStyle = pen.strokeStyle = colour('muted');
  let free = 0;
  for (let real = Math.ceil(from / step) * step; real <= to; real += step) {
    const at = x(clusterTime(along(realClock, real))), words = told(0, real + 1e-3).slice(0, step < 100 ? undefined : -1);
    const half = pen.measureText(words).width / 2;
    if (at - half < free || at + half > width) continue;
    line(pen, at, y, at, y + 4);
    pen.fillText(words, at - half, y + 12);
    free = at + half + 8;
  }
}

function drawDiagram(now) {
  const gap = rows.length > 12 ? 14 : 24, height = gap * (rows.length - 1) + TOP + 10;
  const [pen, width] = canvas('diagram', height + AXIS + 2), { begin, end, first, last } = span(now), x = diagramX(begin, width);
  drawAxis(pen, x, height, width, first, last);
  const y = number => TOP + rows.indexOf(nodes[number]) * gap;
  rows.forEach((node, row) => {
    pen.strokeStyle = colour('line');
    line(pen, LEFT, TOP + row * gap, width - RIGHT, TOP + row * gap);
    pen.fillStyle = colour(node.colour);
    pen.fillText(fitted(title(node), text => pen.measureText(text).width <= LEFT - 8), 4, TOP + row * gap);
  });
  pen.save();
  pen.beginPath();
  pen.rect(LEFT, 0, width, height);
  pen.clip();
  drawTroubles(pen, x, y);
  pen.lineWidth = 1.6;
  for (let at = Math.max(0, find(data.frames, FRAME, begin - longest)); at < data.frames.length; at += FRAME) {
    const [sent, took, outcome, from, to, kind, ink, , row] = data.frames.slice(at, at + FRAME);
    if (sent > end) break;
    const arrived = Math.min(sent + took, now), part = took > 0 ? (arrived - sent) / took : 1, isLost = outcome === 2;
    const isShown = outcome === 0 || (outcome === 1 ? part < 1 && isNews(ink, arrived - sent) : kind === DISC || kind === SQUARE || kind >= REQUEST);
    // In slow motion, a push that changes nothing may be the point of the recording.
    const isSlowPush = kind === DISC && data.real.length && took > 100 * pace;
    if (!isShown && !isSlowPush || sent > now) continue;
    const hasMergeFailed = outcome === 4 && part === 1;
    pen.strokeStyle = pen.fillStyle = colour(isLost || hasMergeFailed ? 'cut' : isShown ? originColour(row) : 'link');
    pen.setLineDash(isLost ? [5, 4] : []);
    const tipX = x(arrived), tipY = y(from) + (y(to) - y(from)) * part * (isLost ? 0.6 : 1), back = Math.atan2(y(from) - tipY, x(sent) - tipX);
    line(pen, x(sent), y(from), tipX, tipY);
    if (isLost) pen.fillText(part === 1 ? '✕' : '', tipX - 6, tipY + 1);
    else for (const angle of [back - 0.42, back + 0.42]) line(pen, tipX, tipY, tipX + 9 * Math.cos(angle), tipY + 9 * Math.sin(angle));
  }
  pen.setLineDash([]);
  drawWaits(pen, x, y, now);
  const written = []; // the end of the last label, by node
  for (const [made, at, number, amount, isClock] of data.operations) {
    if (at < begin || made > time) continue;
    pen.fillStyle = pen.strokeStyle = colour(nodes[number].colour);
    pen.beginPath(); pen.arc(x(at), y(number), 4.5, 0, 7);
    if (isClock) pen.stroke(); else pen.fill();
    const words = typeof amount === 'string' ? amount : (amount < 0 ? '−' : '+') + Math.abs(amount);
    if (x(at) < written[number]) continue;
    written[number] = x(at) + pen.measureText(words).width + 3;
    pen.save();
    Object.assign(pen, { strokeStyle: colour('back'), lineWidth: 4, lineJoin: 'round' }); // keeps arrows off the label
    pen.strokeText(words, x(at) - 9, y(number) - 13);
    pen.restore();
    pen.fillText(words, x(at) - 9, y(number) - 13);
  }
  drawOutcomes(pen, x, y);
  pen.strokeStyle = colour('ink');
  line(pen, x(now), 0, x(now), 1e4);
  pen.restore();
}

const NUMBER = 6, numbers = nodes.flatMap(node => node.states.filter((value, at) => at % STATES === NUMBER && value !== null));
const lowest = numbers.reduce((one, other) => Math.min(one, other), 0), highest = numbers.reduce((one, other) => Math.max(one, other), 1);

// The chart shows the whole recording. A funnel leads from the diagram to the part of the chart that it enlarges.
function drawFunnel(pen, x, width, bottom) {
  const { begin, first, last } = span(clusterTime(time)), above = at => diagramX(begin, width)(clusterTime(at));
  pen.strokeStyle = colour('muted');
  pen.lineWidth = 1;
  pen.setLineDash([3, 3]);
  pen.beginPath();
  [[above(first), 0], [x(first), FUNNEL], [x(first), bottom], [x(last), bottom], [x(last), FUNNEL], [above(last), 0]]
    .forEach(point => pen.lineTo(...point));
  pen.stroke();
  pen.setLineDash([]);
}

function drawValues(time) {
  const height = 96 + FUNNEL, [pen, width] = canvas('values', height + 14);
  const x = at => LEFT + (at - data.begin) / length * (width - LEFT - RIGHT);
  const y = value => height - 14 - (value - lowest) / (highest - lowest) * (height - 28 - FUNNEL);
  drawFunnel(pen, x, width, height - 8);
  pen.fillStyle = colour('muted');
  pen.fillText(brief(highest), 4, y(highest), LEFT - 8);
  pen.fillText(brief(lowest), 4, y(lowest), LEFT - 8);
  [0, 0.5, 1].map(part => [part, told(data.begin + part * length).slice(0, -1)])
    .forEach(([part, words]) => pen.fillText(words, x(data.begin + part * length) - part * pen.measureText(words).width, height + 4));
  pen.lineWidth = 1.5;
  pen.globalAlpha = 0.65;
  for (const node of rows) {
    pen.strokeStyle = colour(node.colour);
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
  line(pen, x(time), FUNNEL, x(time), height - 8);
}
