// Draws the graph of the current scene, in the layout that suits the shape of its room.
const graph = byId('graph'),
  [band, lines, calls, flying, cards, marks, landing] = Array.from({ length: 7 }, () =>
    svg('g', graph),
  );
marks.classList.add('marks');
let layout,
  nodes = [];

// How long a changed entry of a recording stays outlined, in milliseconds.
const HIGHLIGHT = 1200;

// How long cards take to slide to other places, in milliseconds.
const SLIDE = 500;

// How much a plan's cards show. Only the larger of the tiny ones have a name.
const DETAIL = { tiny: 0, namedTiny: 1, small: 2, full: 3 };
const detailOf = ({ card, boxes }) =>
  DETAIL[card === 'tiny' && boxes.find(Boolean)?.width >= NAMED_TINY ? 'namedTiny' : card];

// The font size in pixels down to which a cart keeps what its rule decides by.
const SMALLEST_CART_FONT = 9;

// The width in pixels below which a room takes a layout that is drawn for a phone's pixels. Its
// text is legible unless it shrinks.
const NARROW_ROOM = 540;
const isNarrow = ({ width }) => width < NARROW_ROOM;

// Returns the highest of a phone's areas that the room's height does not make shrink.
function chooseNarrowArea({ width, height }) {
  const areas = scene.layouts.filter(isNarrow);
  return areas.find(it => it.bottom * Math.min(1, width / it.width) <= height) ?? areas.at(-1);
}

// Returns the area whose shape suits the room. If it has to shrink, another wins that shows as much
// in larger text. Carts keep their details for as long as those are readable.
function chooseArea({ width, height }) {
  if (isNarrow({ width })) return chooseNarrowArea({ width, height });
  const misfit = it => Math.abs(Math.log(((it.width / it.height) * height) / width));
  const scale = it => Math.min(width / it.width, height / it.bottom);
  const font = it => scale(it) * Math.min(...it.plans.map(plan => plan.em));
  const detail = it => Math.min(...it.plans.map(detailOf));
  // A phone's low areas would only look coarse in a wide room.
  const areas = scene.layouts
    .filter(it => !isNarrow(it) || it.height >= 0.9 * it.width)
    .sort((one, other) => misfit(one) - misfit(other));
  const isDetailed = it => detail(it) === DETAIL.full && font(it) >= SMALLEST_CART_FONT;
  const usual = (!scene.hasValues && areas.find(isDetailed)) || areas[0];
  const rivals = areas.filter(
    it => (scale(usual) < 1 || usual !== areas[0]) && detail(it) >= detail(usual),
  );
  return rivals.reduce((one, other) => (font(other) > font(one) ? other : one), usual);
}

const areaOf = press =>
  press.stage === 'inside' ? chooseInsideArea() : chooseArea(graph.getBoundingClientRect());

// A measure of how large the picture is in the room that the stage has now.
function pictureSize(press) {
  if (graph.hasAttribute('hidden')) return Math.min(diagram.offsetWidth / 2, diagram.offsetHeight);
  const area = areaOf(press),
    { width, height } = graph.getBoundingClientRect();
  return area.plans[0].em * Math.min(width / area.width, height / (area.bottom - (area.top ?? 0)));
}

function chooseLayout(time, press, isMoving) {
  const area = areaOf(press);
  const plan = area.plans[valueAt(area.plan, time) ?? 0],
    before = layout;
  // On a phone, the picture stays at the top while the words below it come and go.
  graph.setAttribute('preserveAspectRatio', slide.matches('.tall') ? 'xMidYMin' : 'xMidYMid');
  if (plan === before?.plan) return;
  layout = { ...area, ...plan, area, plan };
  const hasMargin = !isNarrow(area) && area.plans.some(it => it.card !== 'tiny'),
    margin = hasMargin ? 0.6 * Math.min(area.plans[0].em, MAX_TAG) : 0;
  const top = area.band ? area.top : -margin,
    bottom = Math.max(area.bottom, area.height + (area.band ? 0 : margin));
  graph.setAttribute('viewBox', `0 ${top} ${area.width} ${bottom - top}`);
  graph.setAttribute('class', layout.card);
  // A named message can be longer than its link.
  marks.before(area.band ? flying : cards);
  cards.replaceChildren();
  nodes = scene.nodes.map((node, index) => ({
    ...node,
    box: layout.boxes[index],
    parts: layout.faceHeight && layout.parts[index],
    card: svg('g', cards),
  }));
  const isMoved =
    before?.area === area && JSON.stringify(before.boxes) !== JSON.stringify(plan.boxes);
  if (isMoving && isMoved && !isMotionReduced()) slideFrom(before.boxes);
}

function slideFrom(boxes) {
  const timing = { duration: SLIDE, easing: 'ease-out' };
  nodes
    .filter(node => node.box)
    .forEach(({ box, card }) => {
      const { x, y } = boxes[layout.boxes.indexOf(box)] ?? box;
      card.animate({ translate: [`${x - box.x}px ${y - box.y}px`, '0 0'] }, timing);
    });
  for (const layer of [lines, calls, flying, marks, landing])
    layer.animate({ opacity: [0, 0, 1] }, timing);
}

// A story shows only the messages of the current press, and none that move once it has come to
// rest. They would also stand still while healed sides linger. What a pause holds is a picture.
function showGraph(time, press, isMoving) {
  chooseLayout(time, press, isMoving);
  const since = data.isStory ? press.from - 1 : time - HIGHLIGHT;
  const words = (press.words ?? '').split(/[^\p{L}\p{N}]+/u);
  nodes.forEach(node => showNode(node, time, since, isMoving, words));
  const links = valueAt(layout.links, time).picture,
    arrows = valueAt(scene.calls, time);
  if (isNew(lines, links)) lines.innerHTML = markup(links);
  const panels = (layout.band ? [...layout.band, layout.registrations] : [])
    .map(track => valueAt(track, time))
    .filter(picture => picture !== undefined);
  if (isNew(band, panels)) band.innerHTML = panels.map(markup).join('');
  if (isNew(calls, arrows, layout.boxes, scene.index)) {
    calls.replaceChildren();
    drawCalls(calls, arrows);
  }
  const held = data.isStory ? marksAt(time).held : undefined,
    stills = [marksAt(time).picture, held].filter(picture => picture !== undefined),
    isStill = valueAt(scene.lingers, time) || held !== undefined;
  if (isNew(marks, stills)) marks.innerHTML = stills.map(markup).join('');
  flying.replaceChildren();
  landing.replaceChildren();
  if (time < press.time) drawArrivals(landing, time);
  if ((!data.isStory || time < press.time) && !isStill)
    drawMoving(flying, landing, time, data.isStory ? press.from : -Infinity);
  drawWaiting(flying, time);
}

// A node of a large cluster: its value, and whether it has crashed, is behind or has a role.
const briefly = ({ value, below, style }) =>
  [value, below, ...['behind', 'spreading', 'stopped'].map(key => style.includes(key) && say[key])]
    .filter(Boolean)
    .join(', ');

function describeGraph(time) {
  const states = nodes
    .map(node => stateOf(node, time))
    .filter(Boolean)
    .map(state => state.spoken || `${state.title}: ${briefly(state)}`);
  const waiting = [...flying.querySelectorAll('.waiting title')].map(title => title.textContent);
  const panels = layout.band ? valueAt(scene.panels, time).map(it => scene.panelTexts[it]) : [];
  const landed = data.descriptions[marksAt(time).spoken],
    links = valueAt(scene.links, time);
  return sentences([say.graph, ...states, ...panels, landed, ...waiting, links]);
}
