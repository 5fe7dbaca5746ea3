// Draws the card or disc of a node.

// What a node shows at a time; undefined if it does not exist then.
function stateOf(node, time) {
  const card = scene.cards[valueAt(node.states, time)];
  return card && { ...card, title: valueAt(node.titles, time) };
}

// Entries that have changed since the time `since` are outlined.
function showNode(node, time, since) {
  const state = stateOf(node, time),
    before = stateOf(node, since)?.row ?? state?.row,
    part = node.parts && valueAt(node.parts, time);
  if (!isNew(node.card, state, before, part)) return;
  node.card.replaceChildren();
  node.card.setAttribute('class', state ? 'node ' + state.style : '');
  if (!state || !node.box) return;
  const { x, y, width, height } = node.box,
    face = { ...node.box, height: layout.faceHeight ?? height },
    isDot = layout.card === 'dot',
    { em } = layout;
  node.card.setAttribute('transform', `translate(${x} ${y})`);
  node.card.style.setProperty('--strength', `${state.strength ?? 0}%`);
  svg('title', node.card).append(state.spoken || state.title);
  svg('rect', node.card, {
    class: 'card',
    width,
    height: layout.memoryHeight ?? height,
    rx: !isDot ? 0.7 * em : state.style.includes('stopped') ? 2 : width / 2,
  });
  if (isDot) drawDisc(node, state);
  else drawCard(node, face, { ...state, before });
  if (rowsOf(state.row, 'DELIVERED').length)
    drawBuffer(svg('g', node.card, { class: 'buffer' }), state.row, face, em);
  if (node.parts)
    svg('g', node.card, { class: 'part', transform: `translate(0 ${face.height})` }).innerHTML =
      markup(part);
}

// The least diameter of a disc that has room for a name.
const NAMED_DISC = 36;

// A long name shrinks to this share of its usual size before it is shortened.
const SMALLEST_NAME = 0.45;

function drawDisc({ card, box: { width } }, state) {
  const isNamed = width >= NAMED_DISC,
    size = (isNamed ? 0.45 : 0.62) * width;
  if (isNamed)
    writeWithin(
      card,
      [fitted(state.title, 3)],
      'name',
      [width / 2, 0.42 * width],
      0.32 * width,
      0.85 * width,
    );
  writeWithin(
    card,
    [state.disc ?? state.value],
    'value',
    [width / 2, (isNamed ? 0.68 : 0.5) * width + 0.35 * size],
    size,
    0.85 * width,
  );
  if (state.style.includes('down'))
    svg('path', card, { class: 'cross', d: `M0 0L${width} ${width}M${width} 0L0 ${width}` });
  else if (state.below)
    writeWithin(
      card,
      [state.below],
      'tag below',
      [width / 2, 1.4 * width],
      0.35 * width,
      4 * width,
    );
}

function drawCard(node, face, state) {
  const {
      card,
      box: { width, height: bottom },
    } = node,
    { em } = layout,
    isFull = layout.card === 'full',
    content = contentOf(state.row);
  const height = face.height - layout.bufferHeight,
    pad = (isFull ? 0.45 : 0.25) * em,
    header = pad + 1.1 * em;
  const room = isFull ? width / em - 4 : (0.45 * width) / em,
    name = fitted(state.title, room / SMALLEST_NAME),
    nameSize = Math.min(1, Math.max(SMALLEST_NAME, room / textEms(name))) * em,
    chip = textEms(name) * nameSize + 0.7 * em;
  svg('rect', card, {
    x: pad,
    y: pad,
    width: chip,
    height: 1.5 * em,
    rx: 0.3 * em,
    fill: `var(--${node.colour})`,
  });
  writeWithin(card, [name], 'name chip', [pad + chip / 2, header], nameSize, chip);
  node.entries = svg('g', card);
  if (state.emptied || state.pair)
    drawMemory(card, state, boxOf(pad, pad, width - 2 * pad, height - pad), chip, em);
  else if (content.slots) drawCart(node.entries, state, face, em, isFull);
  else {
    // The value stands beside a short name, and under a long one.
    const hasRows = cellsOf(state.row).length || rowsOf(state.row, 'PRINTED').length;
    const rows = hasRows ? (isFull ? 0.38 : 0.48) * height : 0,
      floor = height - pad - rows;
    const after = 2 * pad + chip,
      before = width - pad - (isFull ? Math.min(2.4, textEms(state.version)) * em : 0);
    const isBeside = !isFull || before - after > 2 * em * textEms(state.value);
    const [left, right, top] = isBeside ? [after, before, pad] : [pad, width - pad, pad + 1.5 * em];
    const size = Math.min(3 * em, 1.05 * (floor - top)),
      half = Math.min(right - left, size * textEms(state.value)) / 2;
    writeWithin(
      card,
      [state.value],
      'value',
      [Math.max(width / 2, left + half), (top + floor) / 2 + 0.33 * size],
      size,
      right - left,
    );
    if (isFull) writeWithin(card, [state.version], 'version', [width - pad, header], em, 2.4 * em);
    if (rows) drawRows(node.entries, state, [], boxOf(pad, floor, width - 2 * pad, rows), em);
  }
  const role = ['spreading', 'stopped'].find(name => state.style.includes(name));
  if (isFull || state.style.includes('harmed'))
    writeWithin(card, [state.above], 'tag above', [width / 2, -0.25 * em], tagSize(), 1.05 * width);
  writeWithin(
    card,
    [state.below || state.heard || say[role] || ''],
    'tag below',
    [width / 2, bottom + tagSize()],
    tagSize(),
    1.1 * width,
  );
}

// The face of an opened card that has a counter and a version, or nothing. A low face has them
// beside the name, whose width is `chip`.
function drawMemory(card, { memory, emptied, pair = [] }, { x, y, width, height }, chip, em) {
  const isLow = height < 5 * em,
    [left, top] = isLow ? [x + 3.4 * em, y] : [x, y + 1.5 * em],
    room = x + width - left,
    floor = y + height - 1.2 * em,
    size = Math.min(3 * em, 1.1 * (floor - top));
  const title = isLow ? [x, y + 2.5 * em] : [x + chip + 0.4 * em, y + 1.05 * em];
  writeWithin(card, [memory], 'memory', title, 0.82 * em, isLow ? 3.4 * em : width - chip);
  if (emptied) {
    const at = [left + room / 2, (top + y + height) / 2 + 0.4 * em];
    writeWithin(card, [emptied], 'emptied warning', at, 1.2 * em, 0.95 * room);
  }
  pair.forEach(({ figure, label }, place) => {
    const middle = left + (place + 0.5) * (room / 2),
      baseline = (top + floor) / 2 + 0.38 * size;
    writeWithin(card, [figure], place ? 'figure' : 'value', [middle, baseline], size, 0.45 * room);
    writeWithin(card, [label], 'label', [middle, floor + 0.8 * em], 0.82 * em, room / 2);
  });
}

// The font size of the remarks above and below a card.
const MAX_TAG = 22,
  tagSize = () => Math.min(layout.em, MAX_TAG);
