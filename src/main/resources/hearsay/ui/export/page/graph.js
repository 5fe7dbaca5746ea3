// Draws the graph of the current scene, in the layout that suits the shape of its room.
const graph = byId('graph'), [lines, calls, flying, cards] = [1, 2, 3, 4].map(() => svg('g', graph));
let layout, nodes = [];

// How long a changed entry of a recording stays outlined, in milliseconds.
const HIGHLIGHT = 1200;

function chooseLayout() {
  const { width, height } = graph.getBoundingClientRect();
  const misfit = it => Math.abs(Math.log(it.width / it.height * height / width));
  const best = scene.layouts.reduce((one, other) => misfit(other) < misfit(one) ? other : one);
  if (best === layout) return;
  layout = best;
  const margin = layout.card === 'dot' ? 0 : 0.6 * tagSize();
  graph.setAttribute('viewBox', `0 ${-margin} ${layout.width} ${layout.height + 2 * margin}`);
  graph.setAttribute('class', layout.card);
  cards.replaceChildren();
  nodes = scene.nodes.map((node, index) => ({ ...node, box: layout.boxes[index], card: svg('g', cards) }));
}

// A story shows only the messages of the current press, and none that move once it has come to rest.
function showGraph(time, press) {
  chooseLayout();
  nodes.forEach(node => showNode(node, time, data.isStory ? press.from - 1 : time - HIGHLIGHT));
  const [links] = valueAt(layout.links, time), arrows = valueAt(scene.calls, time);
  if (isNew(lines, links)) lines.innerHTML = markup(links);
  if (isNew(calls, arrows, layout.width, scene.index)) { calls.replaceChildren(); drawCalls(calls, arrows); }
  flying.replaceChildren();
  if (!data.isStory || time < press.time) drawMoving(flying, time, data.isStory ? press.from : -Infinity);
  drawWaiting(flying, time);
}

function describeGraph(time) {
  const states = nodes.map(node => stateOf(node, time)).filter(Boolean).map(state => state.spoken || `${state.title}: ${state.value}`);
  const waiting = [...flying.querySelectorAll('.waiting title')].map(title => title.textContent);
  return sentences([say.graph, ...states, ...waiting, valueAt(scene.links, time)]);
}
