// Draws carts on cards and messages. Their rows are objects: a card has `slots`, and a message has `lines`.
const cartOf = row => data.rows[row]?.slots && data.rows[row];
const linesOf = row => data.rows[row]?.lines;

// Writes a text, which shrinks if it is wider than `room`. The parent must be displayed.
function writeWithin(parent, words, style, [x, y], size, room) {
  const text = svg('text', parent, { class: style, x, y, 'font-size': size });
  text.append(...words);
  text.setAttribute('font-size', size * Math.min(1, room / text.getComputedTextLength()));
  return text;
}

// The parts of the window's pictures of milk, eggs and bread, in a square of 24 units.
const PICTURES = [{ 'M8 1h8v3l3 5v14H5V9l3-5z': 'white', 'M8 1h8v3H8zM5 13h14v6H5z': '#3D8BE0' },
  { 'M16 2c4 0 7 7 7 11a7 7 0 0 1-14 0c0-4 3-11 7-11z': '#E8B98A', 'M8 5c4 0 7 7 7 11a7 7 0 0 1-14 0c0-4 3-11 7-11z': 'white' },
  { 'M0 15c0-6 5-9 12-9s12 3 12 9q0 5-4 5H4q-4 0-4-5z': '#D48A35', 'M8 10l-2 4M13 9.5l-2 4.5M18 10l-2 4': 'none' }];

// Every item has a tile of its own, so that it keeps its place on all cards.
function drawSlots(parent, slots, old, [x, y, width, height], em) {
  const gap = 0.3 * em, room = (width + gap) / slots.length - gap;
  slots.forEach(([name, isIn, dots], place) => {
    const isChanged = JSON.stringify(old[place]) !== JSON.stringify(slots[place]), left = x + place * (room + gap);
    const tile = svg('g', parent, { class: `item${isIn ? ' in' : ''}${isChanged ? ' changed' : ''}` });
    svg('rect', tile, { x: left, y, width: room, height, rx: 0.4 * em });
    const size = Math.min(1.25 * em, 0.5 * height), baseline = y + (dots.length ? 0.47 * height : 0.5 * height + 0.35 * size);
    const side = isIn ? Math.min(1.1 * size, 0.3 * room) : 0;
    const picture = svg('g', isIn && tile, { stroke: '#2A2E35', transform: `translate(${left + gap} ${baseline - 0.35 * size - side / 2}) scale(${side / 24})` });
    for (const [d, fill] of Object.entries(PICTURES[place])) svg('path', picture, { d, fill });
    writeWithin(tile, [name], 'item-name', [left + (room + side + (isIn ? gap : 0)) / 2, baseline], size, room - side - (isIn ? 2 : 1) * gap);
    const spans = dots.map(([words, colour]) => Object.assign(svg('tspan', null, { fill: `var(--${colour})` }), { textContent: words + ' ' }));
    if (dots.length) writeWithin(tile, spans, 'dots', [left + room / 2, y + 0.87 * height], 0.75 * size, room - gap);
  });
}

// Draws the items and, below them, what the rule decides by: lines of text that may end in a version vector.
function drawCart(parent, cart, before, [, , width, height], em, isFull) {
  const pad = (isFull ? 0.55 : 0.25) * em, inner = width - 2 * pad, top = pad + 1.75 * em, tiles = (isFull ? 2.7 : 2.15) * em;
  drawSlots(parent, cart.slots, before.slots, [pad, top, inner, tiles], em);
  const notes = cart.printed ? [] : isFull ? cart.notes : [cart.summary], first = top + tiles + 0.2 * em;
  if (cart.printed) drawPrinted(parent, cart.printed, [pad, first, inner, height - pad / 2 - first], em);
  const step = Math.min(1.7 * em, (height - pad / 2 - first) / Math.max(1, notes.length));
  notes.forEach(([words, isWarning, vector], place) => {
    const y = first + place * step, room = Math.min(0.62 * inner, cellsOf(vector).length * 2.7 * em);
    writeWithin(parent, [words], isWarning ? 'note warning' : 'note', [pad, y + step / 2 + 0.3 * em], 0.95 * em, inner - room - 0.2 * em);
    if (room) drawVector(parent, vector, [width - pad - room, y + 0.05 * step, room, 0.9 * step], em);
  });
  if (cart.clock) writeWithin(parent, [cart.clock], 'clock warning', [width / 2, pad + 1.1 * em], 0.95 * em, inner - 6 * em);
}

// A version vector has a cell for each replica, with its name and number on one line.
function drawVector(parent, row, [x, y, width, height], em) {
  const cells = cellsOf(row), step = width / cells.length;
  cells.forEach(([label, number, colour, weight], place) => {
    const group = svg('g', parent, { class: weight ? 'entry' : 'entry empty', style: `--origin: var(--${colour})` });
    svg('rect', group, { x: x + place * step + 1, y, width: step - 2, height, rx: 4 });
    writeWithin(group, [`${label}:${number}`], '', [x + (place + 0.5) * step, y + height / 2 + 0.3 * em], 0.9 * em, step - 4);
  });
}

// The width and height of a message with these lines, each of which has a bold and a plain part.
const linesSize = (lines, size) =>
  [size * (0.6 + CHARACTER * Math.max(...lines.map(line => line.join(' ').trim().length))), 1.25 * size * lines.length];

function drawLines(parent, lines, height) {
  const step = height / lines.length;
  lines.forEach(([bold, plain], place) => {
    const text = svg('text', parent, { class: 'line', y: (place + 0.78) * step - height / 2, 'font-size': step / 1.25 });
    svg('tspan', text, { 'font-weight': 700 }).append(bold);
    text.append(bold && plain ? ' ' + plain : plain);
  });
}
