package hearsay.ui.graph.model;

import java.util.Comparator;

/// The dimensions shared by the cards of one layout, in pixels.
///
/// @param em the font size, from which all other dimensions are derived
/// @param fit the padding; only a roomy tiny card shows its name
/// @param isOpened whether the bottom [#openedHeight] of the card shows its peers, timer and log
public record CardMetrics(
    CardSize size, double em, CardFit fit, double width, double height, boolean isOpened) {
  /// Orders full cards before small cards before tiny cards, then by descending area.
  public static final Comparator<CardMetrics> LARGEST =
      Comparator.comparing(CardMetrics::size)
          .thenComparing(CardMetrics::area, Comparator.reverseOrder());

  /// The font size of the node name on a tiny card, as a fraction of its width.
  private static final double NAME_FRACTION = 0.28;

  /// The smallest legible font size for a counter value, in pixels.
  public static final double SMALLEST_VALUE = 10;

  /// The width of a card's outline, in pixels. `cards.css` has it too.
  public static final double OUTLINE = 1.5;

  /// The minimum font size at which a dense card is easier to read than a small card.
  private static final double SMALLEST_DENSE_EM = 16;

  /// The height of a node's vector, and of each line of its buffer, in em.
  public static final double BUFFER_LINE_EMS = 1.5;

  /// The height of the room in which messages dock at a card, in em and at least in pixels.
  private static final double DOCK_EMS = 1.15;

  private static final double LOWEST_DOCK = 15;

  public CardMetrics(CardSize size, double em, CardFit fit, double width, double height) {
    this(size, em, fit, width, height, false);
  }

  public static CardMetrics full(double em) {
    return new CardMetrics(CardSize.FULL, em, CardFit.ROOMY, 12.25 * em, 8.5 * em);
  }

  public static CardMetrics tight(double em) {
    return new CardMetrics(CardSize.FULL, em, CardFit.TIGHT, 10.75 * em, 7.75 * em);
  }

  public static CardMetrics dense(double em) {
    return new CardMetrics(CardSize.FULL, em, CardFit.DENSE, 9.5 * em, 6.3 * em);
  }

  public static boolean canBeDense(double em) {
    return em >= SMALLEST_DENSE_EM;
  }

  public static CardMetrics small(double em) {
    return new CardMetrics(CardSize.SMALL, em, CardFit.ROOMY, 8.9 * em, 4.05 * em);
  }

  public static CardMetrics cart(double em, CardFit fit) {
    return new CardMetrics(CardSize.FULL, em, fit, 17.25 * em, 9.3 * em);
  }

  public static CardMetrics smallCart(double em) {
    return new CardMetrics(CardSize.SMALL, em, CardFit.ROOMY, 13.2 * em, 5.8 * em);
  }

  /// Returns the dimensions of a card that has a single line of text.
  public static CardMetrics singleLine(double em) {
    return new CardMetrics(CardSize.SMALL, em, CardFit.TIGHT, 11 * em, 2.1 * em);
  }

  /// The metrics of a tiny card. The name is omitted if its font would be smaller than
  /// `smallestText`.
  public static CardMetrics tiny(double side, double smallestText) {
    var isTight = NAME_FRACTION * side < smallestText;
    var em = isTight ? Math.max(0.42 * side, Math.min(SMALLEST_VALUE, 0.5 * side)) : 0.36 * side;
    var fit = isTight ? CardFit.TIGHT : CardFit.ROOMY;
    return new CardMetrics(CardSize.TINY, em, fit, side, side);
  }

  /// Returns a card that is taller by the vector and the buffer of an operation-based counter.
  public CardMetrics withBuffer() {
    return new CardMetrics(size, em, fit, width, height + bufferHeight());
  }

  /// Returns a card that is taller by its peers, its timer and its log.
  public CardMetrics opened() {
    return opened(OpenedForm.TALL);
  }

  /// Like [#opened()], but wider and lower.
  public CardMetrics openedWide() {
    return opened(OpenedForm.WIDE);
  }

  private CardMetrics opened(OpenedForm least) {
    var wider = Math.max(width, least.widthEms() * em);
    var lower = Math.rint(OpenedForm.ofCard(wider / em).heightEms() * em);
    return new CardMetrics(size, em, fit, wider, height + lower, true);
  }

  /// Whether an opened card of this width has the form of [#openedWide].
  public boolean isWide() {
    return form() == OpenedForm.WIDE;
  }

  private OpenedForm form() {
    return OpenedForm.ofCard(width / em);
  }

  /// The part of the height that lies below the face and the buffer; 0 unless the card is opened.
  public double openedHeight() {
    return isOpened ? Math.rint(form().heightEms() * em) : 0;
  }

  /// The height of the face and the buffer.
  public double faceHeight() {
    return height - openedHeight();
  }

  /// The height of the card's own box. The disk's box of an opened card stands below it.
  public double memoryHeight() {
    return isOpened ? height - Math.rint(form().diskEms() * em) : height;
  }

  public int bufferLines() {
    return size != CardSize.FULL ? 1 : fit == CardFit.ROOMY ? 3 : 2;
  }

  public double bufferHeight() {
    return (bufferLines() + 1) * Math.rint(BUFFER_LINE_EMS * em) + 0.25 * em;
  }

  /// The height that a layout keeps free below the card, for the messages that land on it and for
  /// their comparisons. A tiny card has no such room.
  public double dockHeight() {
    return size == CardSize.TINY ? 0 : Math.max(LOWEST_DOCK, Math.floor(DOCK_EMS * em));
  }

  /// The radius of the card's corners. `cards.css` has it too.
  public double corner() {
    return (size == CardSize.TINY ? 0.4 : 0.9) * em;
  }

  public double area() {
    return width * height;
  }
}
