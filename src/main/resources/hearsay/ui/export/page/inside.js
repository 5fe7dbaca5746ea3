// Chooses the layout of the Inside stage.

// The share of an upright slide's height up to which the Inside stage grows with its width.
const INSIDE_SHARE = 0.62;

// The layout for a phone has the same size whatever the words need. If it does not fit, it scrolls.
function chooseInsideArea() {
  const [wide, narrow] = scene.insides;
  if (!slide.matches('.tall, .short')) return wide;
  const height = narrow.height - narrow.top,
    wanted = Math.max(height, INSIDE_SHARE * slide.offsetHeight),
    most = (height * graph.getBoundingClientRect().width) / narrow.width;
  slide.style.setProperty('--inside-height', Math.min(wanted, most) + 'px');
  return narrow;
}
