// Draws the contents of cards and messages.
const contentOf = index => scene.contents[index] ?? { rows: [] };
const rowOf = ({ kind, label, cells }) => ({
  kind,
  label,
  cells: cells.map(index => scene.cells[index]),
});
const rowsOf = (index, ...kinds) =>
  contentOf(index)
    .rows.map(rowOf)
    .filter(row => !kinds.length || kinds.includes(row.kind));
const cellsOf = index => rowsOf(index, 'ENTRIES', 'BAR', 'GRID').flatMap(row => row.cells);
const isBar = index => rowsOf(index, 'BAR').length > 0;
const linesOf = index => rowsOf(index, 'LINES', 'NAME')[0]?.cells;
// The estimated width of a character, in ems. Measuring text on every frame would be slow.
const CHARACTER = 0.62;

// Fills a box with cells or a stacked bar, and outlines the cells that the row `before` lacks.
function drawEntries(parent, row, { x, y, width, height }, before = row) {
  const cells = cellsOf(row),
    old = cellsOf(before),
    total = cells.reduce((sum, cell) => sum + cell.weight, 0);
  const isStacked = isBar(row) && cells.length > 1,
    gap = isStacked ? 0.5 : 3;
  if (isStacked) [y, height] = [y + 0.2 * height, 0.6 * height];
  for (const cell of cells) {
    const { label, figure: text, colour, weight, mark } = cell,
      step = (width + gap) * (isStacked ? weight / total : 1 / cells.length);
    const room = Math.max(0.5, step - gap),
      state = !weight
        ? 'empty'
        : old.some(it => it.label === label && it.figure === text)
          ? ''
          : 'changed';
    const group = svg('g', parent, {
      class: `entry ${state} ${mark}`,
      style: `--origin: var(--${colour})`,
    });
    svg('rect', group, { x, y, width: room, height, rx: isStacked ? 0 : 4 });
    const write = (words, baseline, size) =>
      svg('text', group, {
        x: x + room / 2,
        y: y + baseline * height,
        'font-size': Math.min(size * height, room / CHARACTER / words.length),
      }).append(words);
    if (isStacked) svg('title', group).append(`${label}: ${text}`);
    else {
      write(label.length > 8 ? `${label.slice(0, 3)}…${label.slice(-3)}` : label, 0.42, 0.45);
      write(text, label ? 0.9 : 0.68, 0.52);
    }
    x += step;
  }
}

function messageWidth(row, height) {
  const cells = cellsOf(row),
    longestCell = Math.max(
      ...cells.map(({ label, figure }) =>
        Math.max(0.65 * Math.min(8, label.length), figure.length),
      ),
    );
  return isBar(row) && cells.length > 1
    ? 1.6 * height
    : cells.length * height * Math.min(2, 0.35 + 0.3 * longestCell);
}

// Draws a message around the origin, with an arrowhead where the direction `angle` leaves its
// outline.
function drawMessage(parent, row, angle, width, height) {
  const reach = Math.min(
    (width / 2 + 3) / Math.abs(Math.cos(angle)),
    (height / 2 + 3) / Math.abs(Math.sin(angle)),
  );
  svg('path', parent, {
    d: `M${reach + 1}-6l12 6l-12 6z`,
    transform: `rotate(${(angle * 180) / Math.PI})`,
  });
  svg('rect', parent, {
    x: -width / 2 - 3,
    y: -height / 2 - 3,
    width: width + 6,
    height: height + 6,
    rx: 6,
  });
  if (linesOf(row)) drawLines(parent, linesOf(row), height);
  else drawEntries(parent, row, boxOf(-width / 2, -height / 2, width, height));
}

// Writes a text, which shrinks if it is wider than `room`.
function writeWithin(parent, words, style, [x, y], size, room) {
  const text = svg('text', parent, { class: style, x, y });
  text.append(...words);
  text.setAttribute('font-size', Math.min(size, room / textEms(text.textContent)));
  return text;
}

// Draws a card's printed state, or else its entries, or else these notes: lines of text that may
// end in a version vector.
function drawRows(parent, { row: index, before }, notes, box, em) {
  const [printed] = rowsOf(index, 'PRINTED'),
    { x, y: top, width, height } = box,
    step = Math.min(1.7 * em, height / Math.max(1, notes.length));
  if (printed) return drawPrinted(parent, printed, box, em);
  if (cellsOf(index).length) return drawEntries(parent, index, box, before);
  notes.forEach(({ kind, label, cells }, place) => {
    const wanted =
      cells.length * Math.max(0, ...cells.map(it => textEms(`${it.label}:${it.figure}`) + 0.4));
    const y = top + place * step,
      room = Math.min(wanted * em, (width * wanted) / (wanted + textEms(label)));
    writeWithin(
      parent,
      [label],
      kind === 'WARNING' ? 'note warning' : 'note',
      [x, y + step / 2 + 0.3 * em],
      0.95 * em,
      width - room - 0.2 * em,
    );
    if (room)
      drawVector(parent, cells, boxOf(x + width - room, y + 0.05 * step, room, 0.9 * step), em);
  });
}

// Draws as many lines as fit in the box, after the letter that nodes with equal states share. A
// long line loses its end.
function drawPrinted(parent, { label: letter, cells }, { x, y, width, height }, em) {
  const lines = cells.map(it => it.figure);
  const size = 0.9 * em,
    step = 1.15 * size,
    shown = height < 1.8 * step ? [lines.join(' ')] : lines,
    indent = letter ? 1.2 * em : 0;
  const write = (style, left, line, size) =>
    svg('text', parent, {
      class: style,
      x: left,
      y: y + height / 2 + line * step + 0.33 * size,
      'font-size': size,
    });
  if (letter) write('letter', x, 0, 1.1 * em).append(letter);
  shown.forEach((words, place) => {
    const text = write('printed', x + (width + indent) / 2, place - (shown.length - 1) / 2, size);
    text.textContent = words;
    for (const kept = [...words]; size * textEms(text.textContent) > width - indent && kept.pop();)
      text.textContent = kept.join('') + '…';
  });
}

// A version vector has a cell for each replica, with its name and number on one line.
function drawVector(parent, cells, { x, y, width, height }, em) {
  const step = width / cells.length;
  cells.forEach(({ label, figure, colour, weight, mark }, place) => {
    const group = svg('g', parent, {
      class: `entry ${weight ? '' : 'empty'} ${mark}`,
      style: `--origin: var(--${colour})`,
    });
    svg('rect', group, { x: x + place * step + 1, y, width: step - 2, height, rx: 4 });
    writeWithin(
      group,
      [`${label}:${figure}`],
      '',
      [x + (place + 0.5) * step, y + height / 2 + 0.3 * em],
      0.9 * em,
      step - 4,
    );
  });
}

// The width and height of a message with these lines, each of which has a plain and a bold part.
const linesSize = (lines, size) => [
  size *
    (0.6 +
      CHARACTER * Math.max(...lines.map(line => `${line.label} ${line.figure}`.trim().length))),
  1.25 * size * lines.length,
];

function drawLines(parent, lines, height) {
  const step = height / lines.length;
  lines.forEach(({ label: plain, figure: bold }, place) => {
    const text = svg('text', parent, {
      class: 'line',
      y: (place + 0.78) * step - height / 2,
      'font-size': step / 1.25,
    });
    svg('tspan', text, { 'font-weight': 700 }).append(bold);
    text.append(bold && plain ? ' ' + plain : plain);
  });
}
