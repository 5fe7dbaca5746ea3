// Draws the messages between the cards: moving ones, waiting ones, and the calls of a gossip round.
const DISC = 0,
  SQUARE = 1,
  DIAMOND = 2,
  REQUEST = 4,
  REPLY = 5,
  MAX_MOVING = 300,
  CROSS = 'M-7-7L7 7M7-7L-7 7';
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
  return [x + (toX - x) * part, y + (toY - y) * part];
}

// Draws the messages that were sent from the time `since` on, and are on their way or have just
// been lost.
function drawMoving(parent, time, since) {
  const now = along(scene.clock, time),
    em = Math.min(layout.em, 22);
  for (const { left, sent, took, lostAt, from, to, shape, row, turns } of scene.messages) {
    if (left > time) break;
    const isLost = lostAt >= 0 && time >= lostAt,
      isOver = isLost ? time >= lostAt + data.travel : took <= 0 || now >= sent + took;
    if (left < since || isOver || parent.childElementCount >= MAX_MOVING) continue;
    const age = Math.max(0, now - sent),
      part = (isLost ? 1 : age / took) * (lostAt >= 0 ? 0.5 : 1);
    const isNews = turns.filter(at => at <= age).length % 2 === 1,
      high = (isNews ? 2.1 : 1.5) * em;
    const hasEntries =
      row >= 0 && layout.card !== 'dot' && !(linesOf(row) && shape === DIAMOND && !isNews);
    const [width, height] = !hasEntries
      ? [0, 0]
      : linesOf(row)
        ? linesSize(linesOf(row), 0.45 * high)
        : [messageWidth(row, high), high];
    const [x1, y1] = edge(nodes[from], nodes[to], [width, height]),
      [x2, y2] = edge(nodes[to], nodes[from], [width, height]);
    // Each direction has its own lane.
    const lane = (hasEntries ? 0.55 * height : 3) / Math.max(1, Math.hypot(x2 - x1, y2 - y1));
    const x = x1 + (x2 - x1) * part - (y2 - y1) * lane;
    const y = y1 + (y2 - y1) * part + (x2 - x1) * lane;
    const transform = `translate(${x} ${y})`;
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
    else if (hasEntries)
      drawMessage(svg('g', parent, style), row, Math.atan2(y2 - y1, x2 - x1), width, height);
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
      [farX, farY] = middle(nodes[going > 0 ? to : from]);
    const group = svg('g', parent, {
      class: 'waiting',
      transform: `translate(${(farX - x) * away} ${(farY - y) * away})`,
    });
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
    const [x1, y1] = edge(nodes[from], nodes[to]),
      [x2, y2] = edge(nodes[to], nodes[from]),
      length = Math.hypot(x2 - x1, y2 - y1);
    const head = Math.min(0.6 * length, 3 + (kind === 'useful' ? 4 : 2.6) * bold),
      degrees = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
    const arrow = svg('g', parent, {
      class: 'call ' + kind,
      transform: `translate(${x1} ${y1}) rotate(${degrees}) translate(0 ${3 * bold * lane})`,
    });
    svg('path', arrow, {
      d: `M0 0H${length - head}`,
      'stroke-width': kind === 'useful' ? bold : 0.42 * bold,
    });
    svg('path', arrow, {
      d: `M${length} 0l${-head} ${-0.42 * head}v${0.84 * head}z`,
      stroke: 'none',
    });
    if (!isReply) svg('circle', arrow, { r: bold, stroke: 'none' });
    if (kind === 'lost')
      svg('path', arrow, { class: 'cross', d: CROSS, transform: `translate(${0.35 * length})` });
  }
}
