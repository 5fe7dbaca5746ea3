// Shows the board alone, or beside or below the stage, wherever the picture stays larger.
const board = byId('board');

// The distance between two lines, the padding, and the largest font beside a cluster, on a phone
// and without a cluster, in ems.
const BOARD_LINE = 1.3;
const BOARD_PADDING = 0.55;
const BOARD_FONT = 1.05;
const PHONE_BOARD_FONT = 0.8;
const LONE_BOARD_FONT = 1.7;

// The share of the stage's width or height that a board takes, and the most that it takes to stay
// readable.
const BOARD_WIDTH_SHARE = 0.36;
const BOARD_HEIGHT_SHARE = 0.3;
const MOST_BOARD_SHARE = 0.55;

function setBoard({ font, isBelow }) {
  byId('main').className = isBelow ? 'stacked' : '';
  board.style.cssText = `font-size: ${font}px; line-height: ${BOARD_LINE};
    padding: ${BOARD_PADDING}em`;
}

// On screen, lines that are too long for the smallest font wrap.
function placeBoard(press, width, height, em) {
  board.style.cssText = `position: fixed; font-size: 100px; line-height: ${BOARD_LINE};
    width: max-content; max-width: none; max-height: none`;
  const wide = board.offsetWidth / 100 + 2 * BOARD_PADDING + 0.2;
  const high = board.offsetHeight / 100 + 2 * BOARD_PADDING + 0.2;
  const fitting = (across, down) => Math.min((across * width) / wide, (down * height) / high);
  const least = slide.matches('.paper') ? 0 : LEAST_TEXT;
  if (scene.isBoardOnly)
    return setBoard({ font: Math.max(least, Math.min(LONE_BOARD_FONT * em, fitting(1, 1))) });
  const largest = em * (slide.matches('.tall, .short') ? PHONE_BOARD_FONT : BOARD_FONT);
  const readable = Math.max(LEAST_TEXT, 0.8 * largest);
  const places = [
    [false, fitting(BOARD_WIDTH_SHARE, 1), fitting(MOST_BOARD_SHARE, 1)],
    [true, fitting(1, BOARD_HEIGHT_SHARE), fitting(1, MOST_BOARD_SHARE)],
  ].map(([isBelow, usual, most]) => {
    const font = Math.min(largest, most, Math.max(usual, readable));
    const place = { isBelow, font: Math.max(least, font), shortfall: Math.max(0, readable - font) };
    setBoard(place);
    return { ...place, picture: pictureSize(press) };
  });
  places.sort((one, other) => one.shortfall - other.shortfall || other.picture - one.picture);
  setBoard(places[0]);
}

function showBoard(press) {
  const text = boardText(press);
  board.hidden = !text;
  if (board.textContent !== text) board.replaceChildren(...linked(text));
  const { offsetWidth, offsetHeight } = byId('main');
  const em = parseFloat(getComputedStyle(slide).fontSize);
  const panes = [...byId('stage').children].map(it => it.hasAttribute('hidden'));
  if (isNew(board, scene.index, text, slide.className, panes, offsetWidth, offsetHeight) && text)
    placeBoard(press, offsetWidth - em / 2, offsetHeight - em / 2, em);
}

const boardText = press => press.scene.boards[press.board]?.join('\n') ?? '';
