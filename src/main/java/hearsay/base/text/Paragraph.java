package hearsay.base.text;

import java.text.Bidi;
import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/// Breaks a paragraph in any script into lines, and each line into pieces in the order in which
/// they are seen (UAX #9, rules L2 and L4). Whoever draws the pieces side by side needs to know
/// nothing about directions. Not thread-safe.
public final class Paragraph {
  private static final String ELLIPSIS = "…";
  private static final String NON_JOINER = "\u200c";
  private static final String JOINER = "\u200d";

  private static final Pattern INVISIBLE =
      Pattern.compile("[\\u061c\\u200b\\u200c\\u200e\\u200f\\u202a-\\u202e\\u2060-\\u206f\\ufeff]");

  /// Pairs of characters that are each other's mirror image.
  private static final String MIRRORED = "()[]{}<>«»‹›≤≥⊂⊃⊆⊇∈∋≺≻⊏⊐⊑⊒⟨⟩";

  /// One line of a paragraph.
  ///
  /// @param text the characters in the order in which they are read, with any spaces at the end
  /// @param pieces from left to right. Each is one right-to-left word, or has no right-to-left
  ///   letter. None has a direction mark
  /// @param width the sum of the pieces' widths
  public record Line(String text, List<String> pieces, double width, boolean isRightToLeft) {}

  private record Piece(String text, byte level) {}

  private final String text;
  private final ToDoubleFunction<String> ruler;
  private final Bidi bidi;

  // The offsets at which a line may begin, and those at which a character with its accents begins.
  private final BitSet words;
  private final BitSet characters;

  /// Analyses a text without line feeds.
  ///
  /// @param ruler measures the width of a piece
  public Paragraph(String written, ToDoubleFunction<String> ruler) {
    // An override could make a word read backwards, so it counts as an embedding.
    text = written.replace('\u202d', '\u202a').replace('\u202e', '\u202b');
    this.ruler = ruler;
    bidi =
        new Bidi(
            text,
            Direction.isRightToLeft(text)
                ? Bidi.DIRECTION_RIGHT_TO_LEFT
                : Bidi.DIRECTION_LEFT_TO_RIGHT);
    words = boundaries(text, BreakIterator.getLineInstance());
    characters = boundaries(text, BreakIterator.getCharacterInstance());
  }

  private static BitSet boundaries(String text, BreakIterator breaks) {
    var found = new BitSet();
    breaks.setText(text);
    for (int at = breaks.first(); at != BreakIterator.DONE; at = breaks.next()) {
      found.set(at);
    }
    return found;
  }

  /// Returns at least one line. Only a word that is wider than `width` by itself is split. If the
  /// text needs more than `maxLines`, the last line ends with an ellipsis.
  public List<Line> lines(double width, int maxLines) {
    var lines = new ArrayList<Line>();
    int start = 0;
    do {
      int end = endOfWords(start, width);
      if (end < text.length() && lines.size() + 1 >= maxLines) {
        end = endOfCharacters(start, width - ruler.applyAsDouble(ELLIPSIS));
        lines.add(line(start, end, end < text.length() ? ELLIPSIS : ""));
        break;
      }
      if (end == start) {
        end = endOfCharacters(start, width);
      }
      lines.add(line(start, end, ""));
      start = end;
    } while (start < text.length());
    return lines;
  }

  private int endOfWords(int start, double width) {
    int end = start;
    double used = 0;
    while (end < text.length()) {
      int next = words.nextSetBit(end + 1);
      int letters = withoutSpaces(end, next);
      used += width(pieces(end, letters));
      if (used > width && letters > end) {
        break;
      }
      used += width(pieces(letters, next));
      end = next;
    }
    return end;
  }

  /// Takes one character even if it does not fit, so that every line makes progress.
  private int endOfCharacters(int start, double width) {
    int end = start;
    while (end < text.length()) {
      int next = characters.nextSetBit(end + 1);
      if (end > start && width(pieces(start, withoutSpaces(start, next))) > width) {
        break;
      }
      end = next;
    }
    return end;
  }

  private int withoutSpaces(int start, int end) {
    return start + text.substring(start, end).stripTrailing().length();
  }

  private Line line(int start, int end, String suffix) {
    var pieces = pieces(start, withoutSpaces(start, end));
    if (!suffix.isEmpty()) {
      pieces.add(new Piece(suffix, (byte) bidi.getBaseLevel()));
    }
    var levels = new byte[pieces.size()];
    var seen = new String[pieces.size()];
    for (int i = 0; i < levels.length; i++) {
      levels[i] = pieces.get(i).level();
      seen[i] = pieces.get(i).text();
    }
    if (seen.length > 1) {
      Bidi.reorderVisually(levels, 0, seen, 0, seen.length);
    }
    return new Line(
        text.substring(start, end) + suffix,
        List.of(seen),
        width(pieces),
        !bidi.baseIsLeftToRight());
  }

  private double width(List<Piece> pieces) {
    return pieces.stream().map(Piece::text).mapToDouble(ruler).sum();
  }

  /// Returns the pieces of a range in the order in which they are read.
  private List<Piece> pieces(int start, int end) {
    var pieces = new ArrayList<Piece>();
    var invisible = INVISIBLE.matcher("");
    boolean isOpen = false;
    for (int from = start; from < end; from = characters.nextSetBit(from + 1)) {
      var written = text.substring(from, Math.min(end, characters.nextSetBit(from + 1)));
      var shown = invisible.reset(written).replaceAll("");
      if (shown.isEmpty()) {
        continue;
      }
      var level = (byte) bidi.getLevelAt(from);
      boolean joins = level % 2 == 0 || Character.isLetter(shown.codePointAt(0));
      if (level % 2 == 1) {
        int mirror = MIRRORED.indexOf(shown);
        shown =
            joins
                ? shown.replace(JOINER, "")
                : mirror < 0 ? shown : String.valueOf(MIRRORED.charAt(mirror ^ 1));
      }
      if (isOpen && joins && pieces.getLast().level() == level) {
        shown = pieces.removeLast().text() + shown;
      }
      pieces.add(new Piece(shown, level));
      // Letters in different pieces do not join, which is all that a non-joiner asks for.
      isOpen = joins && !written.isBlank() && !written.contains(NON_JOINER);
    }
    return pieces;
  }
}
