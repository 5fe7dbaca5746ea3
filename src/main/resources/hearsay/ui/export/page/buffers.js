// Draws a node's buffer on its card and in the diagram.

// The vector and the buffer fill the bottom of a card. A disc only has the number of its buffered operations above it.
function drawBuffer(parent, index, [, , width, height], em) {
  const figure = row => row.cells[0][1], { buffered } = contentOf(index);
  const pad = 0.3 * em, top = height - data.bufferHeight - pad / 2, step = (data.bufferHeight - pad) / (data.bufferLines + 1);
  const write = (words, y, colour, fontWeight) => Object.assign(
    writeWithin(parent, [words], '', [width / 2, y], em, Math.max(5 * em, width - 3 * pad)).style,
    { fill: `var(--${colour})`, textAnchor: 'middle', fontWeight });
  if (!data.bufferHeight) return buffered && write(`${say.buffer}: ${buffered}`, -pad, 'ink', 700);
  const row = place => top + (place + 0.75) * step, hidden = buffered - data.bufferLines;
  write(figure(rowsOf(index, 'DELIVERED')[0]), row(0), 'ink', 700);
  svg('rect', parent, { x: pad, y: top + step, width: width - 2 * pad, height: data.bufferLines * step, rx: pad, fill: 'var(--back)' });
  if (hidden < 0) write(rowsOf(index, 'TEXT').at(-1).label, row((buffered + data.bufferLines + 1) / 2), 'muted', 400);
  rowsOf(index, 'BUFFERED').slice(0, data.bufferLines).forEach((operation, place) => {
    const isLast = hidden > 0 && place === data.bufferLines - 1;
    write(`${operation.label} ${isLast ? filled(say.more, hidden) : figure(operation)}`, row(place + 1), operation.cells[0][2], 700);
  });
}

// An operation waits from `since` to `until`, while a node's states list it. If the version has risen then, it was delivered.
function waitsOf(states) {
  const waits = [], count = version => Number(version.replace(/\D/g, ''));
  for (let at = 0, open = []; at < states.length; at += STATES) {
    const [time, , , version, index] = states.slice(at, at + STATES), rows = rowsOf(index, 'BUFFERED');
    for (const wait of open.filter(wait => !rows.some(row => row.label === wait.label))) {
      Object.assign(wait, { until: time, isDelivered: count(version) > count(states[at + 3 - STATES]) });
    }
    const added = rows.filter(row => !open.some(wait => row.label === wait.label)).map(row => ({ label: row.label, colour: row.cells[0][2], since: time }));
    open = [...open.filter(wait => wait.until === undefined), ...added];
    waits.push(...added);
  }
  return waits;
}

// In the diagram, a dotted line leads from a ring at the arrival to a diamond at the delivery.
function drawWaits(pen, x, y, now) {
  nodes.forEach((node, number) => node.buffered.filter(wait => wait.since <= time).forEach(wait => {
    const hasEnded = wait.until <= time, [from, to, level] = [x(clusterTime(wait.since)), x(hasEnded ? clusterTime(wait.until) : now), y(number)];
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
