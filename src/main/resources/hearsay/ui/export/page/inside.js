// Chooses the layout of the Inside stage. A phone's layouts have no text that may shrink.
function chooseInsideArea() {
  const [wide, phone, low] = scene.insides;
  if (!slide.matches('.tall, .short')) return wide;
  const { width, height } = graph.getBoundingClientRect();
  return height / (phone.height - phone.top) >= Math.min(1, width / phone.width) ? phone : low;
}
