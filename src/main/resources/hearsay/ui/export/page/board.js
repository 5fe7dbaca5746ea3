// Shows the board beside the stage, below it, or alone. It has the room of its scene's largest.
const board = byId('board');

// The distance between two lines, the padding, and the largest font beside a cluster and without
// one, in ems.
const BOARD_LINE = 1.35;
const BOARD_PADDING = 0.7;
const BOARD_FONT = 1.15;
const LONE_BOARD_FONT = 1.7;

// The most that a board takes of the stage's width or height, unless its text would be too small.
const BOARD_WIDTH_SHARE = 0.36;
const BOARD_HEIGHT_SHARE = 0.3;

// The ratio of width to height from which a stage is flat.
const FLAT_STAGE = 2.4;

function placeBoard(width, height, em) {
  board.textContent = scene.boards.flat().join('\n');
  board.style.cssText = 'position: fixed; font-size: 100px; padding: 0';
  const wide = board.offsetWidth / 100 + 2 * BOARD_PADDING + 0.3;
  const high =
    Math.max(...scene.boards.map(it => it.length)) * BOARD_LINE + 2 * BOARD_PADDING + 0.3;
  const alone = Math.min(LONE_BOARD_FONT * em, width / wide, height / high);
  // A flat stage has no height to spare, and gives up to half its width for a readable board.
  const isFlat = width > FLAT_STAGE * height;
  const readable = isFlat ? Math.min(Math.max(SMALLEST_FONT, 0.8 * em) * wide, width / 2) : 0;
  const beside = Math.min(
    BOARD_FONT * em,
    Math.max(BOARD_WIDTH_SHARE * width, readable) / wide,
    height / high,
  );
  const share = Math.max(BOARD_HEIGHT_SHARE * height, Math.min(SMALLEST_FONT * high, height / 2));
  const below = Math.min(BOARD_FONT * em, width / wide, share / high);
  const isBeside = beside >= below || (isFlat && beside > SMALLEST_FONT - 1);
  const size = scene.isBoardOnly ? alone : isBeside ? beside : below;
  byId('main').className = isBeside ? '' : 'stacked';
  board.style.cssText = `font-size: ${size}px; width: ${wide}em; height: ${high}em;
    line-height: ${BOARD_LINE}; padding: ${BOARD_PADDING}em`;
}

function showBoard(press) {
  board.hidden = !scene.boards.length;
  if (board.hidden) return;
  const { offsetWidth, offsetHeight } = byId('main');
  const em = parseFloat(getComputedStyle(slide).fontSize);
  if (isNew(board, scene.index, offsetWidth, offsetHeight, em))
    placeBoard(offsetWidth - em, offsetHeight - em / 2, em);
  const text = boardText(press);
  if (board.textContent !== text) board.replaceChildren(...linked(text));
}

const boardText = press => press.scene.boards[press.board]?.join('\n') ?? '';
