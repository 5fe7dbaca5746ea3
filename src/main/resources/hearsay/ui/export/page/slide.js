// Draws the whole slide for a moment of a press, on screen or on paper.
const slide = byId('slide');

const MAX_SLIDES = 1000;

// The font size in pixels below which text is hard to read.
const LEAST_TEXT = 11;

const seen = new Set();
const hasDiagram = stage => stage === 'both' || stage === 'diagram';

// While messages move, signs are only added, so that the legend does not flicker.
function showLegend(time, stage, isMoving) {
  if (!isMoving) seen.clear();
  if (stage !== 'diagram') {
    valueAt(layout.links, time).faults.forEach(key => seen.add(key));
    marksAt(time).signs?.forEach(key => seen.add(key));
    data.signs.forEach(
      ({ key, selector }) => selector && graph.querySelector(selector) && seen.add(key),
    );
  }
  if (hasDiagram(stage))
    scene.figures[valueAt(scene.diagram, time).figure].signs.forEach(key => seen.add(key));
  // A waiting message that has no room for its content has it here.
  const contents =
    stage === 'diagram'
      ? []
      : layout.waits
          .map(({ until, places }) => time < until && valueAt(places, time)?.omitted)
          .filter(Boolean);
  const remarks = [...new Set(contents)];
  if (contents.length || stage === 'inside') seen.delete('waiting');
  const isPaused = slide.classList.toggle('paused', valueAt(scene.paused, time));
  if (!isNew(byId('legend'), [...seen], remarks, isPaused, scene.index)) return;
  byId('legend').replaceChildren(
    ...(isPaused ? [Object.assign(html('b', say.paused), { className: 'pause' })] : []),
    ...remarks.map(text => html('b', text)),
    ...data.signs.filter(({ key }) => seen.has(key)).map(({ key, style, d }) => {
      const sample = svg('svg', null, { viewBox: '-10 -10 20 20', 'aria-hidden': true });
      svg('path', sample, { class: style, d, 'stroke-width': 2 });
      return html('span', sample, say[key]);
    }),
  );
}

// The height in pixels below which a story's words stand beside the stage, as on a phone held
// sideways.
const SHORT_SCREEN = 420;

function screenShape() {
  if (innerWidth < 0.9 * innerHeight) return 'tall';
  return data.isStory && innerHeight < SHORT_SCREEN && innerWidth > 1.2 * SHORT_SCREEN
    ? 'short'
    : '';
}

function drawSlide(press, time, { isMoving = false, isOnPaper = false, stage = press.stage }) {
  scene = press.scene;
  slide.className = isOnPaper ? 'paper' : screenShape();
  slide.classList.toggle('story', data.isStory);
  slide.classList.toggle('board-only', scene.isBoardOnly);
  slide.classList.toggle('captioned', !scene.presses.some(it => it.step));
  slide.classList.toggle('inside', stage === 'inside');
  placeMessage(press);
  byId('title').textContent =
    scene.title || (data.scenes.length > 1 ? `${say.scenes} ${scene.index + 1}` : data.title);
  byId('rule').textContent = scene.rule ?? '';
  byId('step').textContent = press.step;
  byId('count').textContent = `${press.index} / ${presses.length - 1}`;
  const chart = valueAt(scene.charts, time) ?? {};
  graph.toggleAttribute('hidden', stage === 'diagram');
  diagram.hidden = !hasDiagram(stage);
  curves.hidden = !chart.picture;
  const showStage = () => {
    showBoard(press);
    if (chart.picture) showCurves(chart);
    showGraph(time, press, isMoving);
    if (!diagram.hidden) showDiagram(time, isOnPaper);
  };
  // The legend explains what the stage shows, and may then need another line of the stage's room.
  const legendHeight = byId('legend').offsetHeight;
  showStage();
  showLegend(time, stage, isMoving);
  if (byId('legend').offsetHeight !== legendHeight) showStage();
  showMessage(time, press, isOnPaper);
  if (isMoving) return;
  graph.setAttribute('aria-label', describeGraph(time));
  if (!diagram.hidden) diagram.setAttribute('aria-label', describeDiagram(time));
}

// Returns a copy of the slide for each press.
const paperSlides = stageOf =>
  presses.slice(0, MAX_SLIDES).map(press => {
    drawSlide(press, press.time, { isOnPaper: true, stage: stageOf(press) });
    return slide.cloneNode(true);
  });
