// Draws the operations in a node's buffer. Each waits from `since` to `until`, or from `begin` to `end` on the cluster clock.
const MAX_CHIPS = 3;
const bufferOf = (node, time) => node.buffered.filter(({ since, until = Infinity }) => since <= time && time < until);
const bufferText = buffer => buffer.length ? `${say.buffer}: ${buffer.map(({ label, vector }) => `${label} ${vector}`).join(', ')}` : '';

// The vector takes the place of the version. A small card has no such place, so its vector stands above it.
function placeVector({ version, chip, box: [, , width] }, em) {
  const isInside = data.card === 'full', room = isInside ? width - chip.getAttribute('width') - 1.5 * em : 1.2 * width;
  if (!isInside) Object.entries({ x: width, y: -0.3 * em }).forEach(pair => version.setAttribute(...pair));
  version.setAttribute('font-size', em);
  version.setAttribute('font-size', em * Math.min(1, room / version.getComputedTextLength()));
}

// The buffer is a dashed tray below the card, or above it if there is no room.
function drawBuffer(parent, buffer, [, top, width, height], em) {
  if (!buffer.length) return;
  const shown = buffer.slice(0, MAX_CHIPS), step = 1.35 * em, pad = 0.3 * em, tall = (shown.length + 1) * step + pad;
  const view = graph.viewBox.baseVal, isBelow = top + height + tall < view.y + view.height;
  const tray = svg('g', parent, { class: 'buffer', transform: `translate(0 ${isBelow ? height + pad : -tall - pad})` });
  svg('rect', tray, { width, height: tall, rx: 0.4 * em, fill: 'var(--card)', stroke: 'var(--ink)', 'stroke-dasharray': '5 3' });
  const write = (words, place, colour) => Object.assign(
    writeWithin(tray, [words], '', [width / 2, (place + 0.8) * step], em, width - 2 * pad).style,
    { fill: `var(--${colour})`, textAnchor: 'middle', fontWeight: place ? 700 : 400 });
  write(buffer.length > shown.length ? `${say.buffer} (${buffer.length})` : say.buffer, 0, 'muted');
  shown.forEach(({ label, vector, colour }, place) => write(`${label} ${vector}`, place + 1, colour));
}

// In the diagram, a dotted line leads from a ring at the arrival to a diamond at the delivery.
function drawWaits(pen, x, y, now) {
  nodes.forEach((node, number) => node.buffered.filter(wait => wait.since <= time).forEach(wait => {
    const hasEnded = wait.until <= time, [from, to, level] = [x(wait.begin), x(hasEnded ? wait.end : now), y(number)];
    pen.strokeStyle = colour(wait.colour);
    pen.setLineDash([2, 3]);
    line(pen, from, level + 5, to, level + 5);
    pen.setLineDash([]);
    pen.fillStyle = colour('back');
    pen.beginPath(); pen.arc(from, level, 5, 0, 7); pen.fill(); pen.stroke();
    if (!hasEnded || !wait.isDelivered) return;
    pen.fillStyle = colour(wait.colour);
    pen.fill(new Path2D(`M${to} ${level - 7}l7 7l-7 7l-7-7z`));
  }));
}
