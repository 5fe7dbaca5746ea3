'use strict';
// The exported data, and what all drawing shares. Times are milliseconds; the cluster clock uses
// ticks and stops during a pause.
const data = JSON.parse(document.getElementById('data').textContent);
const say = data.texts;

// A table has the names of its objects' fields only once.
const objectsOf = ({ fields, rows }) =>
  rows.map(row => Object.fromEntries(fields.map((field, at) => [field, row[at]])));
data.scenes.forEach((it, index) =>
  Object.assign(it, { index, messages: objectsOf(it.messages), arrows: objectsOf(it.arrows) }),
);
for (const it of data.scenes.flatMap(({ layouts, insides = [] }) => [...layouts, ...insides]))
  Object.assign(it, { tokens: objectsOf(it.tokens), arrivals: objectsOf(it.arrivals) });
const presses = data.scenes.flatMap(it =>
  it.presses.map(press => Object.assign(press, { scene: it })),
);
presses.forEach((press, index) => (press.index = index));
let scene = data.scenes[0];

const byId = id => document.getElementById(id);
const svg = (name, parent, attributes) => {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const key in attributes) element.setAttribute(key, attributes[key]);
  if (parent) parent.append(element);
  return element;
};
const html = (name, ...children) => {
  const element = document.createElement(name);
  element.append(...children);
  return element;
};
// Keeps a right-to-left text from changing the order of the text around it.
const isolated = text => (/[\u0590-\u08ff]/.test(text) ? `\u2068${text}\u2069` : text);
const filled = (text, ...parts) => text.replace(/\{(\d)\}/g, (_, place) => parts[place]);
const sentences = parts =>
  parts
    .filter(Boolean)
    .map(part => (/[.?!]$/.test(part) ? part : part + '.'))
    .join(' ');

// Whether an element has to be drawn again, because these inputs differ from its last ones.
function isNew(element, ...inputs) {
  const before = element.inputs;
  element.inputs = JSON.stringify(inputs);
  return element.inputs !== before;
}

// An element is stored as the index of a template, and the places that this leaves out.
data.elements = data.elements.map(packed => {
  const [template, ...values] = packed.split('|');
  return data.templates[template].replace(
    / (c?[xy][12]?|width|height|d|rx|font-size)=''/g,
    (_, name) => ` ${name}='${values.shift()}'`,
  );
});

// A picture is a list of SVG elements, whose texts are already escaped.
const markup = picture => data.pictures[picture].map(index => data.elements[index]).join('');
const drawPicture = (parent, { index, width, height }, attributes) =>
  Object.assign(svg('svg', parent, { viewBox: `0 0 ${width} ${height}`, ...attributes }), {
    innerHTML: markup(index),
  });

// A track is a list of ascending times, each followed by a value. Returns the offset of the last
// time up to `time`.
function find(track, time) {
  let low = 0,
    high = track.length / 2;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (track[2 * middle] <= time) low = middle + 1;
    else high = middle;
  }
  return 2 * (low - 1);
}
const valueAt = (track, time) => track[find(track, time) + 1];

// Converts `time` from one clock to another, using a list of sample pairs.
function along(pairs, time) {
  const at = Math.max(0, find(pairs, time)),
    [from, begin = time, to, end] = pairs.slice(at, at + 4);
  return to === undefined || to === from
    ? begin
    : begin + (end - begin) * Math.max(0, Math.min(1, (time - from) / (to - from)));
}

// The real time of a recording, even in slow motion, such as 0:12.500.
function clockText(time) {
  const millis = Math.floor(along(scene.real, time) + 1e-3);
  return `${Math.floor(millis / 60000)}:${((millis % 60000) / 1000).toFixed(3).padStart(6, '0')}`;
}

// The width of a bold text. A canvas can measure it even while the page is in a hidden frame.
const ruler = Object.assign(html('canvas').getContext('2d'), {
  font: 'bold 100px Inter, Helvetica, Arial, sans-serif',
});
const textEms = text => ruler.measureText(text).width / 100;
