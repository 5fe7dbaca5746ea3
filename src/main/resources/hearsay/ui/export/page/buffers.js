// Draws a node's buffer on its card.

// The vector and the buffer fill the bottom of a card. A disc only has the number of its buffered
// operations above it.
function drawBuffer(parent, index, { width, height }, em) {
  const figure = row => row.cells[0].figure,
    { buffered } = contentOf(index);
  const pad = 0.3 * em,
    top = height - layout.bufferHeight - pad / 2,
    step = (layout.bufferHeight - pad) / (layout.bufferLines + 1);
  const write = (words, y, colour, fontWeight) =>
    Object.assign(
      writeWithin(parent, [words], '', [width / 2, y], em, Math.max(5 * em, width - 3 * pad)).style,
      { fill: `var(--${colour})`, textAnchor: 'middle', fontWeight },
    );
  if (!layout.bufferHeight)
    return buffered && write(`${say.buffer}: ${buffered}`, -pad, 'ink', 700);
  const row = place => top + (place + 0.75) * step,
    hidden = buffered - layout.bufferLines;
  write(figure(rowsOf(index, 'DELIVERED')[0]), row(0), 'ink', 700);
  svg('rect', parent, {
    x: pad,
    y: top + step,
    width: width - 2 * pad,
    height: layout.bufferLines * step,
    rx: pad,
    fill: 'var(--back)',
  });
  if (hidden < 0)
    write(
      rowsOf(index, 'TEXT').at(-1).label,
      row((buffered + layout.bufferLines + 1) / 2),
      'muted',
      400,
    );
  rowsOf(index, 'BUFFERED')
    .slice(0, layout.bufferLines)
    .forEach((operation, place) => {
      const isLast = hidden > 0 && place === layout.bufferLines - 1;
      write(
        `${operation.label} ${isLast ? filled(say.more, hidden) : figure(operation)}`,
        row(place + 1),
        operation.cells[0].colour,
        700,
      );
    });
}
