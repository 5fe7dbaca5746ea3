package hearsay.ui.model;

import hearsay.base.text.Texts;
import hearsay.ui.model.mode.SaveDialogs;
import java.nio.file.Path;
import java.util.List;

/// Questions and dialogs for tests.
public final class Prompts {
  private Prompts() {}

  /// Asks one of the window's longer questions.
  public static void ask(LabViewModel lab, Runnable whenYes) {
    var texts = Texts.of(LabViewModel.class);
    lab.gate()
        .confirmation()
        .ask(texts.phrase("choice.external"), texts.phrase("choice.switch"), whenYes);
  }

  /// Returns dialogs that choose `file` for a story, and are cancelled for anything else.
  ///
  /// @param opened receives "story" or "recording" for each dialog
  public static SaveDialogs choosingStory(Path file, List<String> opened) {
    return (suggestedName, then) -> {
      boolean isStory = suggestedName.endsWith(".story");
      opened.add(isStory ? "story" : "recording");
      if (isStory) {
        then.accept(file);
      }
    };
  }
}
