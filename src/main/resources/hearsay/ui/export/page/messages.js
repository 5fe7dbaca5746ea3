// Draws the messages between the cards: moving ones, waiting ones, and the calls of a gossip round.
// Which of them land, and how, is part of the data.
const MAX_MOVING = 300,
  CROSS = 'M-7-7L7 7M7-7L-7 7';

// How far a bent route looks back and ahead for its direction, in pixels, and how many places stand
// for it.
const HEADING_REACH = 16,
  BENT_STEPS = 48;
const middle = ({ box }) =>
  box ? [box.x + box.width / 2, box.y + box.height / 2] : [layout.width / 2, layout.height / 2];

// The point where a link leaves a card.
function edge(node, other) {
  const [x, y] = middle(node),
    [toX, toY] = middle(other),
    { width = 0, height = 0 } = node.box ?? {};
  const part = Math.min(
    0.47,
    width / 2 / Math.max(1, Math.abs(toX - x)),
    height / 2 / Math.max(1, Math.abs(toY - y)),
  );
  return { x: x + (toX - x) * part, y: y + (toY - y) * part };
}

// The path of a message from one node to another. `at` returns the place and the direction
// after a part of the way, `aside` pixels to the right.
function routeOf(from, to) {
  const bend = layout.bends.find(
    it => it.from === Math.min(from, to) && it.to === Math.max(from, to),
  );
  const points = bend
    ? [...bend.points]
    : [edge(nodes[from], nodes[to]), edge(nodes[to], nodes[from])];
  if (bend && from > to) points.reverse();
  const legs = points.slice(1).map((end, index) => {
    const { x, y } = points[index];
    return { x, y, dx: end.x - x, dy: end.y - y, length: Math.hypot(end.x - x, end.y - y) };
  });
  const length = legs.reduce((sum, leg) => sum + leg.length, 0);
  const point = distance => {
    let index = 0;
    while (index < legs.length - 1 && distance > legs[index].length)
      distance -= legs[index++].length;
    const leg = legs[index],
      part = distance / Math.max(1e-9, leg.length);
    return { x: leg.x + leg.dx * part, y: leg.y + leg.dy * part };
  };
  const at = (part, aside = 0) => {
    const [behind, { x, y }, ahead] = [-HEADING_REACH, 0, HEADING_REACH].map(step =>
      point(part * length + step),
    );
    const angle = Math.atan2(ahead.y - behind.y, ahead.x - behind.x);
    return { x: x - aside * Math.sin(angle), y: y + aside * Math.cos(angle), angle };
  };
  return { length, at, steps: bend ? BENT_STEPS : 1 };
}

// The messages that still move or have just been lost, if they were sent from the time `since` on
// or a pause has held them.
function movingAt(time, since) {
  const now = along(scene.clock, time),
    moving = [];
  for (const message of scene.messages) {
    const { left, sent, took, lostAt, lead } = message;
    if (left > time || moving.length >= MAX_MOVING) break;
    const isLost = lostAt >= 0 && time >= lostAt,
      isOver = isLost ? time >= lostAt + data.travel : took <= 0 || now >= sent + took;
    if ((left < since && lead === null) || isOver) continue;
    const [first, last] = [lead ?? 0, lostAt >= 0 ? 0.5 : 1],
      part = first + (last - first) * (isLost ? 1 : Math.max(0, now - sent) / took);
    const lands = message.lands.filter(age => left + age <= time).length % 2 === 1;
    moving.push({ ...message, isLost, part, lands });
  }
  return moving;
}

// Draws the sprites of a motion at one of its times. Each moves and fades linearly between keys.
function drawMotion(parent, motion, time, style) {
  const sprites = data.motions[motion],
    group = svg('g', parent, { class: 'token ' + style });
  for (let index = 0; index < sprites.length; index += 2) {
    const path = data.paths[sprites[index + 1]],
      next = path.findIndex((value, at) => at % 4 === 0 && value > 1000 * time);
    if (next <= 0) continue;
    const part = (1000 * time - path[next - 4]) / (path[next] - path[next - 4]);
    const [x, y, percent] = [next + 1, next + 2, next + 3].map(
      at => path[at - 4] + part * (path[at] - path[at - 4]),
    );
    svg('g', group, { transform: `translate(${x} ${y})`, opacity: percent / 100 }).innerHTML =
      markup(sprites[index]);
  }
}

const shownAt = (periods, time) => periods.filter(it => it.since <= time && time < it.until);
const marksAt = time => valueAt(layout.marks, time) ?? {};

// A loss that leaves no mark shows a cross for a moment.
function drawLoss(parent, { x, y }, time) {
  if (!marksAt(time).signs?.includes('lost'))
    svg('path', parent, { class: 'frame lost', d: CROSS, transform: `translate(${x} ${y})` });
}

// Dots pass under the cards, and tokens above them. The token that arrives next is on top.
function drawMoving(below, above, time, since) {
  const tokens = new Map(shownAt(layout.tokens, time).map(it => [it.id, it.motion])),
    radius = Math.max(2.6, Math.min(8, 0.4 * layout.em));
  const moving = movingAt(time, since).sort((one, other) => one.part - other.part);
  for (const { id, from, to, isLost, part, lands } of moving) {
    const { x, y } = routeOf(from, to).at(part);
    if (isLost) drawLoss(below, { x, y }, time);
    else if (tokens.has(id)) drawMotion(above, tokens.get(id), part, 'moving');
    else {
      const [look, r] = lands ? ['news', radius] : ['old', Math.max(2.2, 0.55 * radius)];
      svg('circle', below, { class: 'frame ' + look, cx: x, cy: y, r });
    }
  }
  below.prepend(...below.querySelectorAll('.old')); // faint dots never cover the others
}

// Draws what no moving message times: deliveries of waiting messages, and what follows an arrival.
function drawArrivals(parent, time) {
  for (const { since, until, from, to, motion } of shownAt(layout.arrivals, time))
    drawMotion(parent, motion, from + ((to - from) * (time - since)) / (until - since), 'arriving');
}

// How far from its place a message is after a part of the way back to its sender.
function travelled(route, place, part) {
  const miss = at => Math.hypot(route.at(at).x - place.x, route.at(at).y - place.y);
  const start = stepsTo(1, BENT_STEPS).reduce((one, at) => (miss(at) < miss(one) ? at : one));
  const foot = route.at(start),
    { x, y } = route.at(start * (1 - part));
  return [x - foot.x + (foot.x - place.x) * part, y - foot.y + (foot.y - place.y) * part];
}

const stepsTo = (last, count) => Array.from({ length: count + 1 }, (_, at) => (last * at) / count);

// A waiting message travels from its sender to its place.
function drawWaiting(parent, time) {
  for (const { since, until, isLost, from, to, places } of layout.waits) {
    const place = valueAt(places, time);
    if (!place || time >= until + (isLost ? data.travel : 0)) continue;
    const { body, surroundings, description } = place;
    if (time >= until) {
      drawLoss(parent, place, time);
      continue;
    }
    const away = Math.max(0, 1 - (time - since) / data.travel),
      [dx, dy] = away ? travelled(routeOf(from, to), place, away) : [0, 0];
    const group = svg('g', parent, { class: 'waiting', transform: `translate(${dx} ${dy})` });
    group.innerHTML = (away ? '' : markup(surroundings)) + markup(body);
    svg('title', group).append(description);
  }
}

// A call starts with a dot at the caller. The more there are, the paler are those that brought
// nothing.
function drawCalls(parent, calls) {
  const bold = Math.min(6, layout.em / 4);
  parent.style.setProperty('--pale', Math.max(0.12, Math.sqrt(18 / Math.max(18, calls.length))));
  for (const { from, to, kind, isReply, lane } of calls.map(index => scene.arrows[index])) {
    const { length, at, steps } = routeOf(from, to),
      head = Math.min(0.6 * length, 3 + (kind === 'useful' ? 4 : 2.6) * bold),
      neck = 1 - head / Math.max(1, length);
    const spot = part => at(part, 3 * bold * lane),
      place = part => `${spot(part).x} ${spot(part).y}`;
    const turned = part =>
      `translate(${place(part)}) rotate(${(spot(part).angle * 180) / Math.PI})`;
    const arrow = svg('g', parent, { class: 'call ' + kind });
    svg('path', arrow, {
      d: 'M' + stepsTo(neck, steps).map(place).join('L'),
      fill: 'none',
      'stroke-width': kind === 'useful' ? bold : 0.42 * bold,
    });
    svg('path', arrow, {
      d: `M${head} 0L0 ${-0.42 * head}v${0.84 * head}z`,
      stroke: 'none',
      transform: turned(neck),
    });
    if (!isReply) svg('circle', arrow, { r: bold, stroke: 'none', transform: turned(0) });
    if (kind === 'lost') svg('path', arrow, { class: 'cross', d: CROSS, transform: turned(0.35) });
  }
}
