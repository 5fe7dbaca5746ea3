package hearsay.ui.model.settings;

import java.util.Locale;
import java.util.Optional;

/// The amount of detail that the window shows.
public enum DetailLevel {
  LECTURE,
  EXPLORE;

  /// The level's name on the command line and in presets.
  public String keyword() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Finds a level by its keyword, ignoring case. `expert` is an alias of [#EXPLORE].
  public static Optional<DetailLevel> parse(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "lecture" -> Optional.of(LECTURE);
      case "explore", "expert" -> Optional.of(EXPLORE);
      default -> Optional.empty();
    };
  }
}
