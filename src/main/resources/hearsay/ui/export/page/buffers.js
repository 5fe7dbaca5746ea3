// Draws the operations in a node's buffer. Each waits from `since` to `until`, or from `begin` to `end` on the cluster clock.
const bufferOf = (node, time) => node.buffered.filter(({ since, until = Infinity }) => since <= time && time < until);
const bufferText = buffer => buffer.length ? `${say.buffer}: ${buffer.map(({ label, vector }) => `${label} ${vector}`).join(', ')}` : '';

// The vector and the buffer fill the bottom of a card. A disc only has the number of its buffered operations above it.
function drawBuffer(parent, { version: vector, buffer }, [, , width, height], em) {
  const pad = 0.3 * em, top = height - data.bufferHeight - pad / 2, step = (data.bufferHeight - pad) / (data.bufferLines + 1);
  const write = (words, y, colour, fontWeight) => Object.assign(
    writeWithin(parent, [words], '', [width / 2, y], em, Math.max(5 * em, width - 3 * pad)).style,
    { fill: `var(--${colour})`, textAnchor: 'middle', fontWeight });
  if (!data.bufferHeight) return buffer.length && write(`${say.buffer}: ${buffer.length}`, -pad, 'ink', 700);
  const row = place => top + (place + 0.75) * step, hidden = buffer.length - data.bufferLines;
  write(vector, row(0), 'ink', 700);
  svg('rect', parent, { x: pad, y: top + step, width: width - 2 * pad, height: data.bufferLines * step, rx: pad, fill: 'var(--back)' });
  if (!buffer.length) write(say.empty, row((data.bufferLines + 1) / 2), 'muted', 400);
  else if (hidden < 0) write(say.buffer, row(data.bufferLines), 'muted', 400);
  buffer.slice(0, data.bufferLines).forEach(({ label, vector, colour }, place) => {
    const isLast = hidden > 0 && place === data.bufferLines - 1;
    write(`${label} ${isLast ? filled(say.more, hidden) : vector}`, row(place + 1), colour, 700);
  });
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
