package hearsay.base.text;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/// Spelling suggestions for mistyped words.
public final class NearestWord {
  /// Maximum word length. The length is limited because comparing two words takes quadratic time.
  private static final int MAX_CHARACTERS = 40;

  private NearestWord() {}

  /// Returns the known word closest to `word` by edit distance, or empty if none is close enough.
  public static Optional<String> of(String word, Collection<String> known) {
    var lower = word.toLowerCase(Locale.ROOT);
    return known.stream()
        .filter(other -> Math.max(word.length(), other.length()) <= MAX_CHARACTERS)
        .filter(
            other -> editDistance(lower, other.toLowerCase(Locale.ROOT)) <= 1 + word.length() / 4)
        .min(
            Comparator.comparingInt(
                    (String other) -> editDistance(lower, other.toLowerCase(Locale.ROOT)))
                .thenComparing(Comparator.naturalOrder()));
  }

  /// Returns a suffix such as ": did you mean 'reveal'?", or an empty string if no word is close.
  public static String hint(String word, Collection<String> known) {
    return of(word, known).map(": did you mean '%s'?"::formatted).orElse("");
  }

  /// Counts insertions, deletions, substitutions and adjacent transpositions (Damerau 1964).
  private static int editDistance(String from, String to) {
    var rows = new int[from.length() + 1][to.length() + 1];
    Arrays.setAll(rows[0], column -> column);
    for (int i = 1; i <= from.length(); i++) {
      rows[i][0] = i;
      for (int j = 1; j <= to.length(); j++) {
        boolean isSame = from.charAt(i - 1) == to.charAt(j - 1);
        int least = Math.min(rows[i - 1][j], rows[i][j - 1]) + 1;
        least = Math.min(least, rows[i - 1][j - 1] + (isSame ? 0 : 1));
        boolean isSwapped =
            i > 1
                && j > 1
                && from.charAt(i - 1) == to.charAt(j - 2)
                && from.charAt(i - 2) == to.charAt(j - 1);
        rows[i][j] = isSwapped ? Math.min(least, rows[i - 2][j - 2] + 1) : least;
      }
    }
    return rows[from.length()][to.length()];
  }
}
