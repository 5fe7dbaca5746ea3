package hearsay.teach.practice;

import hearsay.base.text.Texts;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The size of a problem.
public enum Difficulty {
  EASY(3, 6),
  MEDIUM(3, 10),
  HARD(4, 15);

  private final int nodes;
  private final int leastEvents;

  Difficulty(int nodes, int leastEvents) {
    this.nodes = nodes;
    this.leastEvents = leastEvents;
  }

  /// Parses a [#keyword].
  public static Optional<Difficulty> parse(String text) {
    return Stream.of(values()).filter(it -> it.keyword().equals(text)).findFirst();
  }

  public int nodes() {
    return nodes;
  }

  /// A problem has this many events, or one more.
  int leastEvents() {
    return leastEvents;
  }

  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns the name in the current language.
  public String title() {
    return Texts.of(Difficulty.class).get("difficulty." + keyword());
  }
}
