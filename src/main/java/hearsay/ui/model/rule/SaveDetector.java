package hearsay.ui.model.rule;

/// Decides from regular readings of a file when an editor has finished saving it. Editors write in
/// several pieces, and some empty or remove the file first. Not thread-safe.
final class SaveDetector {
  /// How many equal readings in a row make a version final.
  static final int READINGS = 2;

  /// The same for a missing or empty file, which is usually a save in progress.
  static final int READINGS_IF_BLANK = 6;

  private FileVersion saved;
  private FileVersion latest;
  private int readings;

  SaveDetector(FileVersion first) {
    saved = first;
    latest = first;
  }

  /// Takes the next reading, and returns whether it is a newly saved version.
  boolean isNewlySaved(FileVersion reading) {
    readings = reading.equals(latest) ? Math.min(readings + 1, READINGS_IF_BLANK) : 1;
    latest = reading;
    if (reading.equals(saved) || readings < (reading.bytes() > 0 ? READINGS : READINGS_IF_BLANK)) {
      return false;
    }
    saved = reading;
    return true;
  }
}
