package hearsay.ui.model.editor;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.story.Lecture;
import hearsay.story.StoryWarning;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import java.util.List;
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

  public WarningNotice(Notices notices, StoryEditor editor, ObservableValue<Boolean> isProjected) {
    this.notices = notices;
    this.editor = editor;
    this.isProjected = isProjected;
    isProjected.subscribe((_, _) -> withdraw());
    editor.shownProperty().subscribe((_, _) -> withdraw()); // the editor lists them all
  }

  public void onOpened(Lecture story) {
    show(story.warnings());
  }

  void show(List<StoryWarning> warnings) {
    if (!warnings.isEmpty() && !isProjected.getValue() && !editor.shownProperty().get()) {
      var first = new ProcessNames.Verbatim(warnings.getFirst().message());
      var problem = TEXTS.phrase("warning.opened", first, warnings.size() - 1);
      notice = new Notice(problem, TEXTS.phrase("repair"), editor::open, /* isInfo= */ true);
      notices.add(notice);
    }
  }

  private void withdraw() {
    if (notice != null) {
      notices.dismiss(notice);
    }
  }
}
