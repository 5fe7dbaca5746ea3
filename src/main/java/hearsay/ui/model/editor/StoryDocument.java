package hearsay.ui.model.editor;

import hearsay.story.Lecture;
import hearsay.story.Renaming;
import hearsay.story.StoryWarning;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the window knows of a story's file, and of the edits that the file lacks.
final class StoryDocument {
  /// Where the story was opened or last saved; null if it has no file.
  @Nullable Path file;

  /// The text that was opened or last saved. The thread that writes files also uses it.
  volatile @Nullable String savedText;

  /// Whether the file has edits that were never applied, so that the story lacks them.
  boolean isFileAhead;

  /// The story's text when it was last opened, saved or given up.
  private String keptText;

  /// The story as it was last edited or saved, with clicked steps but without unapplied typing.
  private @Nullable Lecture edited;

  /// The present name of each node or side that the user has renamed, by its old one.
  private final Map<String, String> formerNames = new LinkedHashMap<>();

  StoryDocument(String opened) {
    keptText = opened;
  }

  void setSaved(Path where, String text) {
    file = where;
    savedText = text;
  }

  /// Notes what the editor shows. Without steps or a text of its own, a run is no work.
  void setEdited(Lecture shown, boolean hasText) {
    boolean hasSteps = shown.stories().stream().anyMatch(it -> !it.entries().isEmpty());
    edited = hasSteps || hasText ? shown : null;
  }

  /// Notes that the story with this text is in the file.
  void markKept(String text) {
    keptText = text;
  }

  void noteRenamed(String old, String name) {
    formerNames.replaceAll((_, known) -> known.equals(old) ? name : known);
    formerNames.put(old, name);
    formerNames.keySet().removeIf(it -> it.isEmpty() || it.equals(name));
  }

  List<StoryWarning> staleWords(Lecture story) {
    return Renaming.staleWords(story, formerNames);
  }

  void giveUp() {
    edited().map(Lecture::text).ifPresent(this::markKept);
    edited = null;
  }

  Optional<Lecture> edited() {
    return Optional.ofNullable(edited);
  }

  /// The edited story, unless it is in a file.
  Optional<Lecture> unsaved() {
    return edited().filter(it -> !it.text().equals(keptText) && !it.text().equals(savedText));
  }
}
