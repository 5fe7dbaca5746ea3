package hearsay.ui.model.editor;

import hearsay.base.file.TextFile;
import hearsay.base.text.Phrase;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.run.StoryDraft;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.steps.StoryPlayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The commands that open and save story files. Application thread only.
public record StoryFiles(
    RunController run,
    StoryPlayer player,
    StoryEditor editor,
    Sessions sessions,
    Confirmation confirmation,
    Captions captions,
    Notices notices) {
  private static final Texts TEXTS = Texts.of(StoryFiles.class);

  /// The dialogs that saving may need. They are requested during a frame, and must not block it.
  ///
  /// @param chooseFile passes on a file that the user has agreed to write, unless they cancel
  public record Dialogs(Consumer<Consumer<Path>> chooseFile, Runnable saveRecording) {}

  /// Reads a story in the background, and plays it. A wrong one is offered for editing.
  public void open(Path file) {
    sessions.activity().addRecentFile(file);
    sessions.open(
        file,
        _ -> {
          try {
            var story = StoryFile.read(file);
            return () -> play(story, file);
          } catch (StoryException wrong) {
            var text = read(file);
            return () -> offerRepair(file, text, wrong);
          }
        });
  }

  /// Plays a story that was read from `file`, where [#save] then writes it.
  public void play(Lecture story, Path file) {
    sessions.activity().addRecentFile(file);
    player.play(
        story,
        () -> editor.shownDocument().setSaved(file, story.text()),
        wrong -> offerRepair(file, story.text(), wrong));
  }

  private void offerRepair(Path file, String text, StoryException wrong) {
    var notice = Sessions.unopened(file, wrong);
    notices.add(
        editor.isAvailable()
            ? new Notice(
                notice.problem(), TEXTS.phrase("repair"), () -> editor.repair(file, text, wrong))
            : notice);
  }

  /// The file to which [#save] writes the story.
  public Optional<Path> file() {
    return Optional.ofNullable(editor.document().file);
  }

  /// Whether [#save] saves a recording, because a story would lack what matters: the events and
  /// bookmarks of a recording or trace, or the run that a student hands in after a lesson.
  public boolean savesRecording() {
    var shown = run.script().place().run();
    return !editor.shownProperty().get()
        && (shown.title().isPresent()
            || shown.scene().kind() == Scene.Kind.LESSON
            || !editor.isAvailable());
  }

  /// Saves the whole story, or the text that is being edited, and asks for a file if it has none.
  public void save(Dialogs dialogs) {
    run.submit(
        () -> {
          if (savesRecording()) {
            dialogs.saveRecording().run();
          } else {
            file()
                .ifPresentOrElse(
                    own -> write(own, /* mayReplace= */ false, dialogs), () -> saveAs(dialogs));
          }
        });
  }

  public void saveAs(Dialogs dialogs) {
    run.submit(
        () -> {
          if (hasText(dialogs)) {
            dialogs.chooseFile().accept(file -> replace(file, dialogs));
          }
        });
  }

  private void replace(Path file, Dialogs dialogs) {
    run.submit(() -> write(file, /* mayReplace= */ true, dialogs));
  }

  /// Returns whether there is a story to save, and otherwise says why not.
  private boolean hasText(Dialogs dialogs) {
    if (player.isSecret()) {
      captions.showText(TEXTS.phrase("save.secret"));
      return false;
    }
    var draft = run.draft();
    if (editor.isEdited() || !draft.text().isEmpty()) {
      return true;
    }
    var reason = draft.omissions().stream().findFirst().orElse(TEXTS.get("save.empty"));
    offerRecording(TEXTS.phrase("save.refused", reason), dialogs);
    return false;
  }

  private void offerRecording(Phrase why, Dialogs dialogs) {
    confirmation.ask(why, TEXTS.phrase("save.recording"), dialogs.saveRecording());
  }

  /// Applies edited text first if nothing speaks against it, so that the stage matches the file.
  private void write(Path file, boolean mayReplace, Dialogs dialogs) {
    if (hasText(dialogs)) {
      if (editor.isEdited() && editor.loss().isEmpty()) {
        editor.apply();
      }
      run.submit(
          () -> {
            var draft = run.draft();
            adopt(draft);
            run.submit(() -> writeNow(file, draft, mayReplace, dialogs));
          });
    }
  }

  /// Makes saved clicks part of the story. *Return to story* would discard them as improvised, and
  /// the next save would take them out of the file.
  private void adopt(StoryDraft draft) {
    if (run.script().story().isExtendedBy(draft)
        && !editor.isEdited()
        && draft.omissions().isEmpty()
        && !sessions.hasUnsavedBookmarks()) {
      player.start(draft.lecture(), /* isRevision= */ true, () -> {});
    }
  }

  private void writeNow(Path file, StoryDraft draft, boolean mayReplace, Dialogs dialogs) {
    var document = editor.document();
    boolean isEdited = editor.isEdited();
    var text = isEdited ? editor.textProperty().get() : draft.text();
    var message = isEdited ? editedMessage(file) : savedMessage(file, draft);
    var omission = draft.omissions().stream().findFirst();
    var applied = document.unsavedText;
    boolean losesEdits = document.isFileAhead && !isEdited;
    sessions.write(
        file,
        _ -> {
          if (!mayReplace && Files.exists(file)) {
            if (losesEdits || !holds(file, document.savedText)) {
              return () -> askToReplace(TEXTS.phrase("save.differs", name(file)), file, dialogs);
            } else if (omission
                .isPresent()) { // the file may have that scene from when it was shorter
              return () ->
                  askToReplace(
                      TEXTS.phrase("save.part", name(file), omission.get()), file, dialogs);
            }
          }
          StoryFile.write(file, text);
          document.savedText = text; // a second save may follow before the next frame
          return () -> {
            document.file = file;
            document.isFileAhead = isEdited && editor.isEdited();
            if (Objects.equals(applied, document.unsavedText)) {
              document.unsavedText = null;
            }
            sessions.activity().addRecentFile(file);
            confirmation.dismiss(); // it may be about unsaved edits
            captions.offer(message, new Caption.ShowFile(file));
            omission.ifPresent(
                why -> offerRecording(TEXTS.phrase("saved.part", name(file), why), dialogs));
          };
        });
  }

  private void askToReplace(Phrase question, Path file, Dialogs dialogs) {
    confirmation.ask(question, TEXTS.phrase("save.replace"), () -> replace(file, dialogs));
  }

  private String editedMessage(Path file) {
    return TEXTS.get(editor.parse().isPresent() ? "saved.unapplied" : "saved.wrong", name(file));
  }

  private String savedMessage(Path file, StoryDraft draft) {
    var parts = new StringJoiner(" · ");
    parts.add(TEXTS.get("saved", draft.lecture().scenes().size(), name(file)));
    if (draft.improvised() > 0) {
      parts.add(TEXTS.get("saved.improvised", draft.improvised()));
    }
    if (draft.dependsOnTiming()) {
      parts.add(Texts.of(StoryPlayer.class).get("story.timing"));
    }
    if (sessions.hasUnsavedBookmarks()) {
      parts.add(TEXTS.get("saved.bookmarks"));
    }
    return parts.toString();
  }

  /// Whether a file has this text. It does not after another program has changed it, or if the
  /// command line has given the story another rule.
  private static boolean holds(Path file, @Nullable String text) {
    try {
      // Reading a file gives its last line an end.
      return text != null
          && read(file).stripTrailing().equals(text.replaceAll("\\R", "\n").stripTrailing());
    } catch (IOException _) {
      return false;
    }
  }

  private static String read(Path file) throws IOException {
    return TextFile.read(file, StoryFile.MAX_BYTES).text().replaceAll("\\R", "\n");
  }

  private static ProcessNames.Verbatim name(Path file) {
    return new ProcessNames.Verbatim(String.valueOf(file.getFileName()));
  }
}
