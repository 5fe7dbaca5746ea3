package hearsay.ui.draw;

/// Estimates the width of text without loading a font, so that a page can be laid out without
/// JavaFX. The estimate is generous enough for bold text.
public final class TextWidth {
  private static final double CHARACTER_EM = 0.58;

  private TextWidth() {}

  /// Returns the width of the longest line at a font size, in the same unit.
  public static double of(String text, double size) {
    double widest = 0;
    double ems = 0;
    for (int i = 0; i < text.length(); i++) {
      ems = text.charAt(i) == '\n' ? 0 : ems + ems(text.charAt(i));
      widest = Math.max(widest, ems);
    }
    return widest * size;
  }

  /// Returns the largest whole font size up to `size` at which the text fits into `width`.
  public static double fittingSize(String text, double size, double width) {
    return Math.max(1, Math.floor(Math.min(size, width / Math.max(0.01, of(text, 1)))));
  }

  /// Returns as much of a text's start as fits into `width`, with an ellipsis if that is not all.
  public static String shortened(String text, double size, double width) {
    var shown = text;
    for (var end = text.length(); end > 0 && of(shown, size) > width + 0.5; ) {
      end = text.offsetByCodePoints(end, -1);
      shown = text.substring(0, end) + "…";
    }
    return shown;
  }

  private static double ems(char character) {
    return switch (character) {
      case ' ', ',', '.', ':' -> 0.3;
      case '\u200c', '\u200e', '\u200f', '\u2068', '\u2069' -> 0; // invisible marks
      case '(', ')' -> 0.42;
      case 'm', 'w', 'M', 'W' -> 0.9;
      case '0', '1', '2', '3', '4', '5', '6', '7', '8', '9', '+', '−' -> 0.66;
      default ->
          Character.isIdeographic(character)
              ? 1
              : Character.isUpperCase(character) ? 0.72 : CHARACTER_EM;
    };
  }
}
