// Shows the space–time diagram, the curves of gossip, and the values above a recording's slider.
const diagram = byId('diagram'),
  curves = byId('curves');

// The font size in pixels that a diagram keeps if it can, by losing its empty margins.
const SMALLEST_FONT = 12;

// How many times its room a figure covers at that size, but at least 1.
function roomsNeeded({ picture, smallestFont, top, bottom }, room) {
  const times = (length, available) =>
    Math.max(1, (length * SMALLEST_FONT) / smallestFont / available);
  return times(picture.width, room.width) * times(bottom - top, room.height);
}

// A diagram that is unreadable even without those margins, and in its narrow form, scrolls. Its
// names then stay in view.
function showDiagram(time, isOnPaper) {
  const { figure, hasMore, ...now } = valueAt(scene.diagram, time),
    usual = scene.figures[figure];
  const room = { width: diagram.offsetWidth - 3, height: diagram.offsetHeight - 3 };
  const isNarrow = usual.narrow && roomsNeeded(usual.narrow, room) < roomsNeeded(usual, room);
  const { picture, namesWidth, smallestFont, top, bottom } = isNarrow ? usual.narrow : usual,
    { width, height } = picture,
    x = isNarrow ? now.narrowX : now.x;
  const fitting = high => Math.min(room.width / width, room.height / high);
  const trimmed = Math.min(fitting(bottom - top), SMALLEST_FONT / smallestFont);
  const least = data.isStory ? LEAST_TEXT : SMALLEST_FONT;
  const scale = Math.max(fitting(height), trimmed, isOnPaper ? 0 : least / smallestFont);
  const [y, high] = scale > fitting(height) ? [top, bottom - top] : [0, height];
  if (isNew(diagram, picture, scale, high)) {
    diagram.replaceChildren();
    for (const [left, right] of scale > fitting(high)
      ? [
          [0, namesWidth],
          [namesWidth, width],
        ]
      : [[0, width]]) {
      drawPicture(diagram, picture, {
        viewBox: `${left} ${y} ${right - left} ${high}`,
        width: scale * (right - left),
        height: scale * high,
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

// Where room is short, the key does without the titles of scenes, and then without the figures of
// earlier curves.
function showCurves({ picture, legend }) {
  const { offsetWidth, offsetHeight } = byId('stage');
  const panes = [graph.hasAttribute('hidden'), diagram.hidden];
  if (!isNew(curves, picture, legend, slide.className, panes, offsetWidth, offsetHeight)) return;
  const key = html('div');
  curves.replaceChildren(html('b', say.curves), drawPicture(null, picture), key);
  curves.setAttribute('aria-label', sentences([say.curves, ...legend.map(it => it.description)]));
  const fillKey = (label, results) =>
    key.replaceChildren(
      ...legend.map((it, index) =>
        html(
          'p',
          drawPicture(null, it.sample),
          ' ',
          html('b', it[label]),
          ' ',
          Object.assign(html('span', it.result), { hidden: index < legend.length - results }),
        ),
      ),
    );
  const isOverfull = () => curves.scrollHeight > curves.clientHeight + 1;
  fillKey('label', legend.length);
  if (isOverfull()) fillKey('shortLabel', legend.length);
  if (isOverfull()) fillKey('shortLabel', 1);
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
