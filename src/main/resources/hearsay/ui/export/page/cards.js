// Shows the card of a node, whose pictures are part of the data.

// The least width of a tiny card that has a name, and the largest font of a card's remarks.
const NAMED_TINY = 36;
const MAX_TAG = 22;

// The font size of the name beside a card that has no room for it.
const NAME_TAG = 14;

const ROLL = { duration: 270, easing: 'ease-out' };
const isMotionReduced = () => matchMedia('(prefers-reduced-motion)').matches;

// What a node shows at a time; undefined if it does not exist then.
function stateOf(node, time) {
  const card = scene.cards[valueAt(node.states, time)];
  return card && { ...card, title: scene.titles[valueAt(node.titles, time)] };
}

const entriesIn = card => [...card.querySelectorAll('.entry:not(.empty), .item.in')];

// A remark may be wider than its card, and then moves away from the edge of the graph.
function keepInside(remark, left) {
  const { x, width } = remark.getBBox();
  const shift = Math.max(-left - x, Math.min(0, layout.width - left - x - width));
  if (shift) remark.setAttribute('transform', `translate(${shift})`);
}

// A total that has changed rolls into its place.
function roll(value, oldText) {
  if (oldText && value && value.textContent !== oldText && !isMotionReduced())
    value.animate({ translate: ['0 0.4em', '0 0'], opacity: [0, 1] }, ROLL);
}

// A card that is too small for its name gets a tag while the words mention it.
function tagName(card, box, title) {
  const y = box.y < 2 * NAME_TAG ? box.height + NAME_TAG : -NAME_TAG / 2;
  const tag = svg('text', card, { class: 'tag', x: box.width / 2, y, 'font-size': NAME_TAG });
  tag.textContent = title;
}

// Entries that have changed since the time `since` are outlined.
function showNode(node, time, since, isMoving, words) {
  const { faces, names } = scene.shapes[layout.shape],
    { card, box } = node,
    state = stateOf(node, time),
    face = faces[valueAt(node.states, time)],
    before = faces[valueAt(node.states, since)] ?? face,
    part = node.parts && valueAt(node.parts, time);
  const isTagged = detailOf(layout) === DETAIL.tiny && words.includes(state?.title);
  if (!isNew(card, state, face, before, part, isTagged)) return;
  const oldValue = card.querySelector('.value')?.textContent;
  card.replaceChildren();
  card.setAttribute('class', state ? 'node ' + state.style : '');
  if (!state || !box) return;
  card.setAttribute('transform', `translate(${box.x} ${box.y})`);
  card.innerHTML = markup(face) + markup(names[valueAt(node.titles, time)]);
  card.prepend(Object.assign(svg('title'), { textContent: state.spoken || state.title }));
  if (isTagged) tagName(card, box, state.title);
  for (const remark of card.querySelectorAll('.tag, .badge')) keepInside(remark, box.x);
  if (isMoving && layout.card !== 'tiny') roll(card.querySelector('.value'), oldValue);
  if (before !== face) {
    const old = entriesIn(Object.assign(svg('g'), { innerHTML: markup(before) }));
    for (const entry of entriesIn(card))
      entry.classList.toggle('changed', !old.some(it => it.textContent === entry.textContent));
  }
  if (part !== undefined && node.parts)
    svg('g', card, { class: 'part', transform: `translate(0 ${layout.faceHeight})` }).innerHTML =
      markup(part);
}
