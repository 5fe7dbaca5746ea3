package hearsay.ui.shell.status;

import java.util.List;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/// Font sizes, in ems, that fit the convergence status into a fixed height. If the status grew
/// taller, the graph would shrink and node cards would shift under the mouse. A `detail` size of 0
/// hides the detail text.
record VerdictFit(double headline, double detail) {

  static final VerdictFit LARGEST = new VerdictFit(1.25, 1.05);

  private static final List<VerdictFit> BEST_FIRST =
      List.of(
          LARGEST,
          new VerdictFit(1.1, 0.95),
          new VerdictFit(0.95, 0.85),
          new VerdictFit(0.9, 0.8),
          new VerdictFit(1.25, 0),
          new VerdictFit(1.1, 0),
          new VerdictFit(0.9, 0));

  private static final double HEIGHT = 3.3;

  /// Returns the most preferred font sizes at which the text fits an area `width` pixels wide.
  /// Returns the smallest sizes if the text never fits.
  static VerdictFit of(String headlineText, String detail, Font text, double width) {
    return BEST_FIRST.stream()
        .filter(fit -> !(detail.isEmpty() && fit.hasDetail()))
        .filter(fit -> fit.height(headlineText, detail, text, width) <= HEIGHT * text.getSize())
        .findFirst()
        .orElse(BEST_FIRST.getLast());
  }

  boolean hasDetail() {
    return detail > 0;
  }

  private double height(String above, String below, Font text, double width) {
    var bold = Font.font(text.getFamily(), FontWeight.BOLD, headline * text.getSize());
    return height(above, bold, width)
        + (hasDetail()
            ? height(below, Font.font(text.getFamily(), detail * text.getSize()), width)
            : 0);
  }

  private static double height(String content, Font font, double width) {
    var lines = new Text(content);
    lines.setFont(font);
    lines.setWrappingWidth(width);
    return Math.ceil(lines.getLayoutBounds().getHeight());
  }
}
