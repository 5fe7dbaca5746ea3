// Draws the state of a custom rule on a card. A row with such a state is an object that has `printed`.
const printedOf = row => data.rows[row]?.printed;

// Draws as many lines as fit in the box, after the letter that nodes with equal states share. A long line loses its end.
function drawPrinted(parent, { letter, lines }, [x, y, width, height], em) {
  const size = 0.9 * em, step = 1.15 * size, shown = height < 1.8 * step ? [lines.join(' ')] : lines, indent = letter ? 1.2 * em : 0;
  const write = (style, left, line, size) => svg('text', parent, { class: style, x: left, y: y + height / 2 + line * step + 0.33 * size, 'font-size': size });
  if (letter) write('letter', x, 0, 1.1 * em).append(letter);
  shown.forEach((words, place) => {
    const text = write('printed', x + (width + indent) / 2, place - (shown.length - 1) / 2, size);
    text.textContent = words;
    for (const kept = [...words]; text.getComputedTextLength() > width - indent && kept.pop();) text.textContent = kept.join('') + '…';
  });
}
