package hearsay.ui.model.settings;

/// A single-key command that can be rebound through [KeyChoice].
public enum KeyCommand {
  PAUSE("Space"),
  FORWARD("Page Down"),
  BACK("Page Up"),
  ROUND("G"),
  START("Home"),
  LIVE("End"),
  FLIP("Back Quote"),
  BOOKMARK("B"),
  LESSONS("F2"),
  NOTES("N"),
  PEN("D"),
  PEN_COLOUR("C"),
  POINTER("H"),
  /// A further key for *Present*. Stored key choices use this name.
  FULL_SCREEN("F11"),
  BLANK("Period"),
  /// Starts or ends *Present*. Stored key choices use this name.
  PROJECTOR("P"),
  /// This and the next two all switch the details. Stored key choices use the three names.
  LECTURE("L"),
  EXPLORE("E"),
  EXPERT("X"),
  INSPECTOR("I"),
  TIMELINE("T"),
  /// Shows the next [StageView]. Stored key choices use this name.
  WHOLE("F"),
  /// Opens or closes [StageView#INSIDE]. Stored key choices use this name.
  ARCHITECTURE("A");

  private final String defaultKey;

  KeyCommand(String defaultKey) {
    this.defaultKey = defaultKey;
  }

  /// The JavaFX name of the default key.
  String defaultKey() {
    return defaultKey;
  }
}
