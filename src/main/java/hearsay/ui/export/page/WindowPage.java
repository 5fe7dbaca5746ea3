package hearsay.ui.export.page;

import hearsay.base.text.Texts;
import hearsay.journal.file.Recording;
import hearsay.run.RecordedScene;
import hearsay.run.Scene;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.ui.model.editor.StoryFiles;
import hearsay.ui.model.recording.Recordings;
import java.io.IOException;
import java.nio.file.Path;

/// The page of what the window shows: the whole story as saving would write it, or else the run as
/// a recording. Application thread only.
public record WindowPage(StoryFiles stories, Recordings recordings) {
  private static final Texts TEXTS = Texts.of(WindowPage.class);

  /// The file name to suggest.
  public String fileName() {
    var name = stories.file().map(StoryFile::baseName).orElse("lecture");
    return (isStory() ? name : "session") + PageExport.EXTENSION;
  }

  private static String withoutExtension(Path name) {
    return name.toString().replaceFirst("\\.[^.]*$", "");
  }

  private boolean isStory() {
    return !stories.savesRecording()
        && !stories.player().isSecret()
        && stories.run().script().outline().scenes().stream().anyMatch(Scene::isStory);
  }

  /// Writes the page in the background.
  ///
  /// @param shown the run that is shown
  /// @param options apply unless the story chooses its stage
  public void export(Recording shown, PageOptions options, Path file) {
    stories.run().submit(() -> recordings.export(file, task(shown, options, file)));
  }

  private Recordings.ExportTask task(Recording shown, PageOptions options, Path file) {
    var title = withoutExtension(file.getFileName());
    var draft = isStory() ? stories.run().draft() : null;
    var base = stories.player().privateBase().orElse(null);
    if (draft == null || base == null || draft.lecture().stories().isEmpty()) {
      return progress -> {
        PageExport.write(shown, title, PageExport.Range.ALL, options, file, progress);
        return draft == null ? "" : TEXTS.get("only_run");
      };
    }
    var scenes = draft.lecture().scenes();
    boolean choosesStage = scenes.getFirst().presses().getFirst().show() != null;
    var remark =
        stories.editor().text().isEdited()
            ? TEXTS.get("unapplied")
            : draft.omissions().stream()
                .findFirst()
                .map(why -> TEXTS.get("omitted", why))
                .orElse(draft.extended().isEmpty() ? "" : TEXTS.get("clicked"));
    return progress -> {
      try {
        PageExport.write(
            draft.lecture(),
            RecordedScene.of(draft.lecture(), scenes, base),
            title,
            choosesStage ? PageOptions.DEFAULT : options,
            file,
            progress);
        return remark;
      } catch (StoryException refused) {
        throw new IOException(refused.getMessage(), refused);
      }
    };
  }
}
