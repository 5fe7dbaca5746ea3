// Shows the space–time diagram, the curves of gossip, and the values above a recording's slider.
const diagram = byId('diagram'),
  curves = byId('curves');

// The font size in pixels below which the diagram scrolls instead of shrinking. Its names stay in
// view.
const SMALLEST_FONT = 12;

function showDiagram(time, isOnPaper) {
  const { figure, x, hasMore } = valueAt(scene.diagram, time),
    { picture, namesWidth } = scene.figures[figure],
    { width, height } = picture;
  const fitting = Math.min((diagram.offsetWidth - 4) / width, (diagram.offsetHeight - 4) / height);
  const scale = isOnPaper ? fitting : Math.max(fitting, SMALLEST_FONT / data.diagramEm);
  if (isNew(diagram, picture, scale)) {
    diagram.replaceChildren();
    for (const [left, right] of scale > fitting
      ? [
          [0, namesWidth],
          [namesWidth, width],
        ]
      : [[0, width]]) {
      drawPicture(diagram, picture, {
        viewBox: `${left} 0 ${right - left} ${height}`,
        width: scale * (right - left),
        height: scale * height,
      });
    }
    svg('rect', diagram.lastChild, { class: 'ahead', height });
  }
  const veil = diagram.querySelector('.ahead');
  if (!isNew(veil, x, hasMore)) return;
  veil.setAttribute('x', x);
  veil.setAttribute('width', hasMore ? width - x : 0);
  diagram.scrollLeft = scale * (x + 4 * data.diagramEm) - diagram.clientWidth;
}

function describeDiagram(time) {
  const { figure, x, hasMore } = valueAt(scene.diagram, time),
    { events } = scene.figures[figure];
  return sentences([say.diagram, ...events.filter(it => !hasMore || it.x <= x).map(it => it.text)]);
}

function showCurves({ picture, legend }) {
  if (!isNew(curves, picture, legend)) return;
  curves.replaceChildren(html('b', say.curves));
  drawPicture(curves, picture);
  curves.append(
    html(
      'div',
      ...legend.map(({ sample, label, result }) =>
        html('p', drawPicture(null, sample), ' ', html('b', label), ' ', html('span', result)),
      ),
    ),
  );
  curves.setAttribute('aria-label', sentences([say.curves, ...legend.map(it => it.description)]));
}

function drawValues(chart) {
  const series = scene.nodes.map(node =>
    node.states
      .filter((_, at) => at % 2 === 0)
      .map(time => ({ time, number: stateOf(node, time)?.number })),
  );
  const numbers = series.flat().map(it => it.number ?? 0);
  const lowest = numbers.reduce((one, other) => Math.min(one, other), 0),
    highest = numbers.reduce((one, other) => Math.max(one, other), 1);
  const x = time => (1000 * (time - scene.begin)) / (scene.end - scene.begin),
    y = number => (100 * (highest - number)) / (highest - lowest);
  chart.setAttribute('viewBox', '0 0 1000 100');
  svg('title', chart).append(`${say.values}: ${lowest} … ${highest}`);
  series.forEach((points, index) => {
    const steps = points.map(({ time, number }, at) => {
      const command = points[at - 1]?.number === undefined ? 'M' : 'L';
      const until = points[at + 1]?.time ?? scene.end;
      return number === undefined ? '' : `${command}${x(time)} ${y(number)}H${x(until)}`;
    });
    svg('path', chart, { d: steps.join(''), stroke: `var(--${scene.nodes[index].colour})` });
  });
}
