package hearsay.ui.model.settings;

import java.util.Locale;
import java.util.Optional;

/// The amount of detail that the window shows.
public enum DetailLevel {
  /// *View → Details* is off.
  LECTURE,
  /// *View → Details* is on.
  EXPLORE;

  public DetailLevel toggled() {
    return this == LECTURE ? EXPLORE : LECTURE;
  }

  /// The level's name on the command line and in presets.
  public String keyword() {
    return this == LECTURE ? "simple" : "details";
  }

  /// Finds a level by its keyword or a released alias, ignoring case.
  public static Optional<DetailLevel> parse(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "simple", "lecture" -> Optional.of(LECTURE);
      case "details", "explore", "expert" -> Optional.of(EXPLORE);
      default -> Optional.empty();
    };
  }
}
