package hearsay.ui.model.editor;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.story.Lecture;
import hearsay.story.StoryWarning;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import org.jspecify.annotations.Nullable;

/// Tells the author of the warnings in a story that has just opened. They may quote an answer, so
/// the notice ends for good once a class can see the window. Application thread only.
public final class WarningNotice {
  private static final Texts TEXTS = Texts.of(WarningNotice.class);

  private final Notices notices;
  private final StoryEditor editor;
  private final ObservableValue<Boolean> isProjected;
  private @Nullable Notice notice;

  /// The document whose warnings may still be told, as some come late.
  private @Nullable StoryDocument opened;

  public WarningNotice(Notices notices, StoryEditor editor, ObservableValue<Boolean> isProjected) {
    this.notices = notices;
    this.editor = editor;
    this.isProjected = isProjected;
    isProjected.subscribe((_, _) -> end());
    editor.shownProperty().subscribe((_, _) -> end()); // the editor lists them all
  }

  /// Only the answers in a file of the user's are checked, because that plays their scenes.
  public void onOpened(Lecture story) {
    opened = isProjected.getValue() ? null : editor.text().shownDocument();
    if (opened != null && opened.file != null) {
      editor.text().warnings().check(story, this::tell);
    } else {
      tell(story.warnings());
    }
  }

  /// Warns of what a new setup has made false, unless the editor lists it.
  void onChanged(Lecture story) {
    var document = editor.text().shownDocument();
    opened = isProjected.getValue() || editor.shownProperty().get() ? null : document;
    if (opened != null) {
      var stale = document.staleWords(story);
      editor
          .text()
          .warnings()
          .check(story, it -> tell(Stream.concat(stale.stream(), it.stream()).toList()));
    }
  }

  private void tell(List<StoryWarning> warnings) {
    if (!warnings.isEmpty()
        && editor.text().shownDocument().equals(opened)
        && editor.isAvailable()) {
      withdraw();
      var first = new ProcessNames.Verbatim(warnings.getFirst().message());
      var problem = TEXTS.phrase("warning.opened", first, warnings.size() - 1);
      notice = new Notice(problem, TEXTS.phrase("repair"), editor::open, /* isInfo= */ true);
      notices.add(notice);
    }
  }

  private void end() {
    opened = null;
    withdraw();
  }

  private void withdraw() {
    if (notice != null) {
      notices.dismiss(notice);
    }
  }
}
