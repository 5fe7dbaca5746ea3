package hearsay.teach.practice;

import hearsay.base.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The question whether one event, or the version at it, is before, after or concurrent with
/// another.
///
/// @param first the index of a box
/// @param answer how the first relates to the second
public record Pair(int first, int second, Order answer) {
  public enum Order {
    BEFORE,
    AFTER,
    CONCURRENT;

    /// Compares two vectors. Returns empty if they are equal.
    static Optional<Order> of(List<Long> one, List<Long> other) {
      var signs = Vectors.combined(one, other, Long::compare);
      return signs.contains(-1L)
          ? Optional.of(signs.contains(1L) ? CONCURRENT : BEFORE)
          : Optional.of(AFTER).filter(_ -> signs.contains(1L));
    }

    public String keyword() {
      return name().toLowerCase(Locale.ROOT);
    }

    /// Returns the words that stand between the two events, in the current language.
    public String title() {
      return Texts.of(Pair.class).get("order." + keyword());
    }
  }
}
