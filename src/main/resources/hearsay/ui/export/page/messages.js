// Draws the messages between the cards: moving ones, waiting ones, and the calls of a gossip round.
const DISC = 0,
  SQUARE = 1,
  DIAMOND = 2,
  REQUEST = 4,
  REPLY = 5,
  MAX_MOVING = 300,
  CROSS = 'M-7-7L7 7M7-7L-7 7';

// The height of an entry in a message's picture, and the least share of it that a redundant message
// must have room for.
const BODY_HEIGHT = 25,
  LEAST_ZOOM = 0.8;

// How much longer than the shortest link that of a leader may be, and its most pixels of height.
const LEADER_LONGEST = 1.3,
  LEADER_HEIGHT = 76;

// How far a bent route looks back and ahead for its direction, in pixels, and how many places stand
// for it.
const HEADING_REACH = 16,
  BENT_STEPS = 48;
const middle = ({ box }) =>
  box ? [box.x + box.width / 2, box.y + box.height / 2] : [layout.width / 2, layout.height / 2];

// The point where a link leaves a card, or where a message of the given size is clear of the card.
function edge(node, other, [wide, high] = [0, 0]) {
  const [x, y] = middle(node),
    [toX, toY] = middle(other),
    { width = 0, height = 0 } = node.box ?? {};
  const part = Math.min(
    0.47,
    (width + wide) / 2 / Math.max(1, Math.abs(toX - x)),
    (height + high) / 2 / Math.max(1, Math.abs(toY - y)),
  );
  return { x: x + (toX - x) * part, y: y + (toY - y) * part };
}

// The path of a message of the given size from one node to another. `at` returns the place and the
// direction after a part of the way, `aside` pixels to the right.
function routeOf(from, to, size = [0, 0]) {
  const bend = layout.bends.find(
    it => it.from === Math.min(from, to) && it.to === Math.max(from, to),
  );
  const points = bend
    ? [...bend.points]
    : [edge(nodes[from], nodes[to], size), edge(nodes[to], nodes[from], size)];
  if (bend && from > to) points.reverse();
  const legs = points.slice(1).map((end, index) => {
    const { x, y } = points[index];
    return { x, y, dx: end.x - x, dy: end.y - y, length: Math.hypot(end.x - x, end.y - y) };
  });
  const whole = legs.reduce((sum, leg) => sum + leg.length, 0),
    inset = bend ? Math.min(0.47 * whole, Math.max(...size) / 2) : 0,
    length = whole - 2 * inset;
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
      point(inset + part * length + step),
    );
    const angle = Math.atan2(ahead.y - behind.y, ahead.x - behind.x);
    return { x: x - aside * Math.sin(angle), y: y + aside * Math.cos(angle), angle };
  };
  return { length, at, steps: bend ? BENT_STEPS : 1 };
}

// The messages that were sent from the time `since` on, and still move or have just been lost.
function movingAt(time, since) {
  const now = along(scene.clock, time),
    moving = [];
  for (const message of scene.messages) {
    const { left, sent, took, lostAt, turns } = message;
    if (left > time || moving.length >= MAX_MOVING) break;
    const isLost = lostAt >= 0 && time >= lostAt,
      isOver = isLost ? time >= lostAt + data.travel : took <= 0 || now >= sent + took;
    if (left < since || isOver) continue;
    const age = Math.max(0, now - sent),
      part = (isLost ? 1 : age / took) * (lostAt >= 0 ? 0.5 : 1);
    const isNews = turns.filter(at => at <= age).length % 2 === 1;
    moving.push({ ...message, isLost, part, isNews });
  }
  return moving;
}

// The islands between which a message carries new state, as a key; empty if it crosses no gap.
function crossingOf({ from, to, isNews, lostAt, shape }) {
  const ends = [from, to].map(node => nodes[node].box?.island);
  return isNews && lostAt < 0 && shape < REQUEST && ends[0] !== ends[1] ? ends.join() : '';
}

// One message leads in each direction across a gap, as in the window: of those on short links, the
// two that lie furthest apart.
function leadersOf(moving) {
  return [...new Set(moving.map(crossingOf))].filter(Boolean).map(key => {
    const [one, other] = key.split(',');
    const rivals = moving
      .filter(it => crossingOf(it) === key)
      .map(it => ({ it, route: routeOf(it.from, it.to) }));
    const longest = LEADER_LONGEST * Math.min(...rivals.map(({ route }) => route.length));
    const across = ({ route }) =>
      (one < other ? 1 : -1) * route.at(0.5)[layout.width < layout.height ? 'x' : 'y'];
    return rivals
      .filter(({ route }) => route.length <= longest)
      .reduce((best, next) => (across(next) < across(best) ? next : best)).it;
  });
}

// How much a leader is enlarged, so that it takes most of its link.
function leaderScale({ from, to }, { width, height }) {
  const route = routeOf(from, to),
    { angle } = route.at(0.5);
  const extent = Math.abs(Math.cos(angle)) > Math.SQRT1_2 ? width : height;
  return Math.min(LEADER_HEIGHT / height, (0.7 * route.length) / (extent + 20));
}

// Draws a message around the origin, with an arrowhead where the direction `angle` leaves its
// outline.
function drawMessage(parent, { index, width, height }, angle) {
  const [x, y] = [width / 2 + 2, height / 2 + 2];
  const reach = Math.min(x / Math.abs(Math.cos(angle)), y / Math.abs(Math.sin(angle)));
  svg('path', parent, {
    d: `M${reach + 1}-4l9 4l-9 4z`,
    transform: `rotate(${(angle * 180) / Math.PI})`,
  });
  svg('rect', parent, { ...boxOf(-x, -y, 2 * x, 2 * y), rx: 5 });
  parent.insertAdjacentHTML('beforeend', markup(index));
}

function drawMoving(parent, time, since) {
  const em = Math.min(layout.em, 22),
    moving = movingAt(time, since),
    leaders = leadersOf(moving);
  for (const message of [...moving.filter(it => !leaders.includes(it)), ...leaders]) {
    const { from, to, shape, isLost, part, isNews } = message;
    const isLeader = leaders.includes(message),
      isBeside = !isLeader && (crossingOf(message) || (leaders.length && !isNews)),
      body = scene.bodies[message.body],
      zoom = (em * (isNews ? 2.1 : layout.band ? 1.7 : 1.5)) / BODY_HEIGHT;
    // A redundant message gives up its content where that would crowd small cards.
    const hasEntries =
      body &&
      !isBeside &&
      (isLeader || layout.card !== 'dot') &&
      (isNews || layout.band || (zoom >= LEAST_ZOOM && !(body.isLines && shape === DIAMOND)));
    const { width, height } = hasEntries ? body : { width: 0, height: 0 };
    const usual = hasEntries ? Math.max(1, zoom) : isBeside ? 0.6 : 1;
    const scale = isLeader && hasEntries ? Math.max(usual, leaderScale(message, body)) : usual;
    // Each direction has its own lane, which a leader needs only if another shares its link.
    const isAlone = isLeader && !leaders.some(it => it.from === to && it.to === from);
    const lane = isAlone ? 0 : hasEntries ? 0.58 * scale * height : 3;
    const { x, y, angle } = routeOf(from, to, [scale * width, scale * height]).at(part, lane);
    const transform = `translate(${x} ${y}) scale(${scale})`;
    const kind = isLost
      ? 'lost'
      : shape === REPLY
        ? 'reply'
        : shape === REQUEST
          ? 'request'
          : isNews
            ? 'news'
            : shape === DIAMOND
              ? 'old digest'
              : 'old';
    const style = { class: 'frame ' + kind, transform },
      radius = Math.min(8, 0.4 * em);
    if (isLost) svg('path', parent, { ...style, d: CROSS });
    else if (hasEntries) drawMessage(svg('g', parent, style), body, angle);
    else if (shape === SQUARE)
      svg('rect', parent, {
        ...style,
        x: -radius,
        y: -radius,
        width: 2 * radius,
        height: 2 * radius,
      });
    else if (shape === DIAMOND) svg('path', parent, { ...style, d: 'M0-6L6 0L0 6L-6 0Z' });
    else svg('circle', parent, { ...style, r: shape === DISC || shape >= REQUEST ? radius : 2 });
  }
  parent.append(...parent.querySelectorAll('.request, .reply'));
  parent.prepend(...parent.querySelectorAll('.old')); // redundant messages never cover the others
}

// How far from its place a message is after a part of the way to an end of its route, 0 or 1.
function travelled(route, place, end, part) {
  const miss = at => Math.hypot(route.at(at).x - place.x, route.at(at).y - place.y);
  const start = stepsTo(1, BENT_STEPS).reduce((one, at) => (miss(at) < miss(one) ? at : one));
  const foot = route.at(start),
    { x, y } = route.at(start + (end - start) * part);
  return [x - foot.x + (foot.x - place.x) * part, y - foot.y + (foot.y - place.y) * part];
}

const stepsTo = (last, count) => Array.from({ length: count + 1 }, (_, at) => (last * at) / count);

// A waiting message travels from its sender to its place, and from there to its receiver.
function drawWaiting(parent, time) {
  for (const { since, until, fate, from, to, places } of layout.waits) {
    const place = valueAt(places, time);
    if (!place || time >= until + (fate === 'lost' ? data.travel : 0)) continue;
    const { x, y, body, surroundings, description } = place;
    if (time >= until) {
      svg('path', parent, {
        class: 'frame lost',
        transform: `translate(${x} ${y}) scale(2)`,
        d: CROSS,
      });
      continue;
    }
    const coming = 1 - (time - since) / data.travel,
      going = fate === 'delivered' ? 1 - (until - time) / data.travel : 0;
    const away = Math.max(0, coming, going),
      [dx, dy] = away ? travelled(routeOf(from, to), place, going > 0 ? 1 : 0, away) : [0, 0];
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
