package hearsay.ui.graph.layout;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardMetrics;
import java.util.function.DoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The card sizes that a layout tries, best first: full cards, small cards and tiny cards. Font
/// sizes are in pixels.
final class CardSizes {
  /// The fraction of the graph area that full cards may cover without hiding the links.
  static final double MAX_FULL_COVERAGE = 0.30;

  /// The same for cards whose font would otherwise be hard to read.
  static final double MAX_FEW_COVERAGE = 0.40;

  /// The same on a projector, whose larger bars must not make the cards smaller.
  private static final double MAX_PROJECTOR_COVERAGE = 0.31;

  /// The same for many nodes that gossip in rounds, whose arrows must be easy to follow.
  private static final double MAX_CALLER_COVERAGE = 0.2;

  /// The width below which tiny cards do not shrink for arrows, in pixels.
  private static final double LEGIBLE_TINY = 28;

  /// The factor by which a few dense cards may exceed the preferred font on a projector.
  private static final double PROJECTOR_GROWTH = 1.1;

  static final int FEW = 6;

  /// Clusters of up to this size have cards as large as the stage allows. They also accept a
  /// smaller font to keep their + buttons or, on tiny cards, their names, which the narration uses.
  static final int MAX_PRESENTED = 12;

  private static final double LARGEST_EM = 64;
  private static final double MIN_LECTURE_EM = 16;
  private static final double SMALLEST_NAME = 12;
  private static final double SMALLEST_TINY = 5;

  /// The smallest fonts of carts and buffers. They are low because a tiny card shows neither.
  private static final double MIN_FULL_EM_OF_FEW = 14;

  private static final double MIN_SMALL_EM = 11;

  private CardSizes() {}

  /// The sizes to try for `count` cards in an area of `pixels` square pixels.
  static Stream<CardMetrics> of(int count, double pixels, TextSize.Cards text, CardForm form) {
    var cards =
        switch (form) {
          case COUNTER, CALLER -> counters(text, count);
          case BUFFER -> buffers(text, count);
          case CART -> carts(text, count);
        };
    return Stream.concat(cards, tiny(text, count))
        .filter(metrics -> form != CardForm.CALLER || leavesRoomForCalls(metrics, count, pixels))
        .filter(metrics -> count * metrics.area() <= maxCoverage(metrics, text, count) * pixels);
  }

  private static boolean leavesRoomForCalls(CardMetrics metrics, int count, double pixels) {
    return count <= MAX_PRESENTED
        || metrics.width() <= LEGIBLE_TINY
        || count * metrics.area() <= MAX_CALLER_COVERAGE * pixels;
  }

  private static Stream<CardMetrics> counters(TextSize.Cards text, int count) {
    var least = leastFull(text);
    var leastSmall =
        count > MAX_PRESENTED
            ? text.smallest()
            : Math.clamp(0.75 * text.smallest(), Math.min(least, MIN_LECTURE_EM), least);
    return Stream.of(
            steps(largest(text, count), text.preferred(), CardMetrics::full),
            Stream.of(CardMetrics.tight(text.preferred())),
            steps(
                (text.isProjector() && count <= FEW ? PROJECTOR_GROWTH : 1) * text.preferred(),
                least,
                em -> CardMetrics.canBeDense(em) ? CardMetrics.dense(em) : CardMetrics.tight(em)),
            steps(text.preferred(), least, CardMetrics::small),
            steps(least, leastSmall, CardMetrics::small))
        .flatMap(sizes -> sizes);
  }

  private static Stream<CardMetrics> buffers(TextSize.Cards text, int count) {
    var roomy = Math.max(text.preferred(), 1.25 * text.smallest());
    var least = leastDetailed(text, count);
    return Stream.of(
            steps(largest(text, count), roomy, CardMetrics::full),
            Stream.of(CardMetrics.tight(roomy)),
            steps(roomy, least, CardMetrics::dense),
            steps(text.preferred(), Math.min(least, MIN_SMALL_EM), CardMetrics::small))
        .flatMap(sizes -> sizes.map(CardMetrics::withBuffer));
  }

  private static Stream<CardMetrics> carts(TextSize.Cards text, int count) {
    var least = leastDetailed(text, count);
    return Stream.concat(
        steps(
            largest(text, count),
            least,
            em -> CardMetrics.cart(em, em > text.preferred() ? CardFit.ROOMY : CardFit.TIGHT)),
        steps(text.preferred(), Math.min(least, MIN_SMALL_EM), CardMetrics::smallCart));
  }

  private static Stream<CardMetrics> tiny(TextSize.Cards text, int count) {
    var name =
        count <= MAX_PRESENTED ? Math.min(SMALLEST_NAME, text.smallestName()) : text.smallestName();
    return DoubleStream.iterate(3.7 * text.preferred(), it -> it >= SMALLEST_TINY, it -> 0.95 * it)
        .mapToObj(side -> CardMetrics.tiny(side, name));
  }

  /// The largest font. That of a large cluster is reached only by zooming in.
  private static double largest(TextSize.Cards text, int count) {
    return Math.max(count <= MAX_PRESENTED ? LARGEST_EM : 0, 1.4 * text.preferred());
  }

  /// The font at which full cards give way to small cards.
  static double leastFull(TextSize.Cards text, int count, CardForm form) {
    return form.isPlainCounter() ? leastFull(text) : leastDetailed(text, count);
  }

  private static double leastFull(TextSize.Cards text) {
    return Math.max(text.smallest(), 0.75 * text.preferred());
  }

  /// Only a full card has room for the details of a cart or buffer, which is worth a smaller font.
  private static double leastDetailed(TextSize.Cards text, int count) {
    return count <= FEW ? Math.min(text.smallest(), MIN_FULL_EM_OF_FEW) : leastFull(text);
  }

  /// Cards with descending fonts, in steps of half a pixel.
  private static Stream<CardMetrics> steps(
      double fromEm, double toEm, DoubleFunction<CardMetrics> card) {
    return DoubleStream.concat(
            DoubleStream.iterate(fromEm, em -> em > toEm, em -> (Math.ceil(2 * em) - 1) / 2),
            DoubleStream.of(toEm))
        .mapToObj(card);
  }

  private static double maxCoverage(CardMetrics metrics, TextSize.Cards text, int count) {
    return switch (metrics.size()) {
      case FULL ->
          count <= FEW && metrics.fit() != CardFit.ROOMY && metrics.em() <= text.preferred()
              ? MAX_FEW_COVERAGE
              : text.isProjector() ? MAX_PROJECTOR_COVERAGE : MAX_FULL_COVERAGE;
      case SMALL -> metrics.em() > leastFull(text) ? MAX_FULL_COVERAGE : MAX_FEW_COVERAGE;
      case TINY -> 1;
    };
  }
}
