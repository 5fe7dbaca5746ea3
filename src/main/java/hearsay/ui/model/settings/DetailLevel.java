package hearsay.ui.model.settings;

import java.util.Optional;
import java.util.stream.Stream;

/// The amount of detail that the window shows.
public enum DetailLevel {
  /// *View → Details* is off.
  LECTURE,
  /// *View → Details* is on.
  EXPLORE;

  public DetailLevel toggled() {
    return this == LECTURE ? EXPLORE : LECTURE;
  }

  /// The level's name on the command line, in presets and in the settings.
  public String keyword() {
    return this == LECTURE ? "simple" : "details";
  }

  /// Finds a level by its keyword, ignoring case.
  public static Optional<DetailLevel> parse(String text) {
    return Stream.of(values()).filter(it -> it.keyword().equalsIgnoreCase(text)).findFirst();
  }
}
