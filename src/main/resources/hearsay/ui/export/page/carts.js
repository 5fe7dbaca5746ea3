// Draws the items of a cart on its card.

// The parts of the window's pictures of milk, eggs and bread, in a square of 24 units.
const PICTURES = [
  { 'M8 1h8v3l3 5v14H5V9l3-5z': 'white', 'M8 1h8v3H8zM5 13h14v6H5z': '#3D8BE0' },
  {
    'M16 2c4 0 7 7 7 11a7 7 0 0 1-14 0c0-4 3-11 7-11z': '#E8B98A',
    'M8 5c4 0 7 7 7 11a7 7 0 0 1-14 0c0-4 3-11 7-11z': 'white',
  },
  {
    'M0 15c0-6 5-9 12-9s12 3 12 9q0 5-4 5H4q-4 0-4-5z': '#D48A35',
    'M8 10l-2 4M13 9.5l-2 4.5M18 10l-2 4': 'none',
  },
];

// Every item has a tile of its own, so that it keeps its place on all cards.
function drawSlots(parent, slots, old, { x, y, width, height }, em) {
  const gap = 0.3 * em,
    room = (width + gap) / slots.length - gap;
  slots.forEach(({ name, isIn, dots }, place) => {
    const isChanged = JSON.stringify(old[place]) !== JSON.stringify(slots[place]),
      left = x + place * (room + gap);
    const tile = svg('g', parent, {
      class: `item${isIn ? ' in' : ''}${isChanged ? ' changed' : ''}`,
    });
    svg('rect', tile, { x: left, y, width: room, height, rx: 0.4 * em });
    const size = Math.min(1.25 * em, 0.5 * height),
      baseline = y + (dots.length ? 0.47 * height : 0.5 * height + 0.35 * size);
    const side = isIn ? Math.min(1.1 * size, 0.3 * room) : 0;
    const top = baseline - 0.35 * size - side / 2;
    const picture = svg('g', isIn && tile, {
      stroke: '#2A2E35',
      transform: `translate(${left + gap} ${top}) scale(${side / 24})`,
    });
    for (const [d, fill] of Object.entries(PICTURES[place])) svg('path', picture, { d, fill });
    writeWithin(
      tile,
      [name],
      'item-name',
      [left + (room + side + (isIn ? gap : 0)) / 2, baseline],
      size,
      room - side - (isIn ? 2 : 1) * gap,
    );
    const spans = dots
      .map(dot => scene.cells[dot])
      .map(({ figure, colour }) =>
        Object.assign(svg('tspan', null, { fill: `var(--${colour})` }), {
          textContent: figure + ' ',
        }),
      );
    if (dots.length)
      writeWithin(
        tile,
        spans,
        'dots',
        [left + room / 2, y + 0.87 * height],
        0.75 * size,
        room - gap,
      );
  });
}

// Draws the items and, below them, what the rule decides by.
function drawCart(parent, state, { width, height }, em, isFull) {
  const pad = (isFull ? 0.55 : 0.25) * em,
    inner = width - 2 * pad,
    top = pad + 1.75 * em,
    tiles = (isFull ? 2.7 : 2.15) * em;
  const cart = contentOf(state.row),
    first = top + tiles + 0.2 * em;
  drawSlots(
    parent,
    cart.slots,
    contentOf(state.before).slots ?? cart.slots,
    boxOf(pad, top, inner, tiles),
    em,
  );
  drawRows(
    parent,
    state,
    (isFull ? cart.notes : cart.summary).map(rowOf),
    boxOf(pad, first, inner, height - pad / 2 - first),
    em,
  );
  if (cart.clock)
    writeWithin(
      parent,
      [cart.clock],
      'clock warning',
      [width / 2, pad + 1.1 * em],
      0.95 * em,
      inner - 6 * em,
    );
}
