package hearsay.ui.graph.layout;

import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardMetrics;
import java.util.stream.Stream;

/// The card sizes that a layout tries for carts, best first. A cart's card is much wider than a
/// counter's, and a disc cannot show a cart well, so carts accept smaller fonts.
final class CartSizes {
  // The smallest fonts, in pixels.
  private static final double MIN_FULL_EM_OF_FEW = 14;
  private static final double MIN_FULL_EM = 16;
  private static final double MIN_SMALL_EM = 11;

  private CartSizes() {}

  static Stream<CardMetrics> of(TextSize text, int count) {
    var least = count <= CardLayout.FEW ? MIN_FULL_EM_OF_FEW : MIN_FULL_EM;
    var full =
        CardLayout.steps(text.largest(), Math.min(text.smallest(), least), 0.96)
            .mapToObj(
                em -> CardMetrics.cart(em, em > text.preferred() ? CardFit.ROOMY : CardFit.TIGHT));
    var small =
        CardLayout.steps(text.preferred(), Math.min(text.smallest(), MIN_SMALL_EM), 0.96)
            .mapToObj(CardMetrics::smallCart);
    return Stream.concat(full, small);
  }
}
