// Draws counter entries on cards and messages. A row is [isBar, ...cell indexes]; a cell is [label, text, colour, weight].
const cellsOf = row => (Array.isArray(data.rows[row]) ? data.rows[row].slice(1) : []).map(index => data.cells[index]);
const isBar = row => data.rows[row]?.[0];
const originColour = row => cellsOf(row).length === 1 ? cellsOf(row)[0][2] : data.rows[row]?.colour ?? 'ink';
// The estimated width of a character, in ems. Measuring text on every frame would be slow.
const CHARACTER = 0.62;

// Fills a box with cells or a stacked bar, and outlines the cells that the row `before` lacks.
function drawEntries(parent, row, [x, y, width, height], before = row) {
  const cells = cellsOf(row), old = cellsOf(before), total = cells.reduce((sum, cell) => sum + cell[3], 0);
  const isStacked = isBar(row) && cells.length > 1, gap = isStacked ? 0.5 : 3;
  if (isStacked) [y, height] = [y + 0.2 * height, 0.6 * height];
  for (const cell of cells) {
    const [label, text, colour, weight] = cell, step = (width + gap) * (isStacked ? weight / total : 1 / cells.length);
    const room = Math.max(0.5, step - gap), state = !weight ? 'empty' : old.includes(cell) ? '' : 'changed';
    const group = svg('g', parent, { class: 'entry ' + state, style: `--origin: var(--${colour})` });
    svg('rect', group, { x, y, width: room, height, rx: isStacked ? 0 : 4 });
    const write = (words, baseline, size) => svg('text', group,
      { x: x + room / 2, y: y + baseline * height, 'font-size': Math.min(size * height, room / CHARACTER / words.length) }).append(words);
    if (isStacked) svg('title', group).append(`${label}: ${text}`);
    else {
      write(label.length > 8 ? `${label.slice(0, 3)}…${label.slice(-3)}` : label, 0.37, 0.34);
      write(text, label ? 0.87 : 0.68, 0.52);
    }
    x += step;
  }
}

function messageWidth(row, height) {
  const cells = cellsOf(row), longestCell = Math.max(...cells.map(([label, text]) => Math.max(0.65 * Math.min(8, label.length), text.length)));
  return isBar(row) && cells.length > 1 ? 1.6 * height : cells.length * height * Math.min(2, 0.35 + 0.3 * longestCell);
}

// Draws a message around the origin, with an arrowhead where the direction `angle` leaves its outline.
function drawMessage(parent, row, angle, width, height) {
  const reach = Math.min((width / 2 + 3) / Math.abs(Math.cos(angle)), (height / 2 + 3) / Math.abs(Math.sin(angle)));
  svg('path', parent, { d: `M${reach + 1}-6l12 6l-12 6z`, transform: `rotate(${angle * 180 / Math.PI})` });
  svg('rect', parent, { x: -width / 2 - 3, y: -height / 2 - 3, width: width + 6, height: height + 6, rx: 6 });
  if (linesOf(row)) drawLines(parent, linesOf(row), height);
  else drawEntries(parent, row, [-width / 2, -height / 2, width, height]);
}
