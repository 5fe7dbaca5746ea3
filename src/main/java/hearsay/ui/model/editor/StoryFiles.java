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
import hearsay.ui.model.mode.SaveDialogs;
import hearsay.ui.model.mode.UnsavedWork;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.steps.StoryPlayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The commands that open and save story files. Application thread only.
public record StoryFiles(
    RunController run,
    StoryPlayer player,
    StoryEditor editor,
    Recordings recordings,
    Confirmation confirmation,
    Captions captions,
    Notices notices) {
  private static final Texts TEXTS = Texts.of(StoryFiles.class);

  /// What to write to a story's file.
  ///
  /// @param applied the story's text on the stage, which lacks any typing that was not applied
  /// @param omission why a part of the run is not in the text, if so
  private record Content(
      StoryDocument document,
      String text,
      String applied,
      Function<Path, String> message,
      Optional<String> omission) {}

  /// A request to save a story in a file.
  ///
  /// @param mayReplace whether the user has agreed to overwrite whatever the file holds
  /// @param then runs once the file has been written
  private record Request(Path file, boolean mayReplace, SaveDialogs dialogs, Runnable then) {}

  /// Reads a story in the background, and plays it. A wrong one is offered for editing.
  public void open(Path file) {
    recordings.open(file, _ -> load(file));
  }

  /// Reads a story on a background thread, and returns the action that plays it.
  public Runnable load(Path file) throws IOException {
    try {
      var story = StoryFile.read(file);
      return () -> play(story, file);
    } catch (StoryException wrong) {
      var text = withLineFeeds(TextFile.read(file, StoryFile.MAX_BYTES).text());
      return () -> offerRepair(file, text, wrong);
    }
  }

  /// Plays a story that was read from `file`, where [#save] then writes it.
  public void play(Lecture story, Path file) {
    recordings.activity().addRecentFile(file);
    player.play(
        story,
        () -> {},
        () -> editor.text().shownDocument().setSaved(file, story.text()),
        wrong -> offerRepair(file, story.text(), wrong));
  }

  private void offerRepair(Path file, String text, StoryException wrong) {
    recordings.activity().addRecentFile(file);
    var notice = Recordings.unopened(file, wrong.summary());
    notices.add(
        editor.isAvailable()
            ? new Notice(
                notice.problem(), TEXTS.phrase("repair"), () -> editor.repair(file, text, wrong))
            : notice);
  }

  /// The file to which [#save] writes the story.
  public Optional<Path> file() {
    return Optional.ofNullable(editor.text().document().file);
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
  public void save(SaveDialogs dialogs) {
    run.submit(() -> {
      if (savesRecording()) {
        recordings.save(dialogs);
      } else if (hasText(dialogs)) {
        inOwnFile(editor.text().document(), dialogs, () -> {}, this::write);
      }
    });
  }

  public void saveAs(SaveDialogs dialogs) {
    run.submit(() -> {
      if (hasText(dialogs)) {
        inChosenFile(editor.text().document(), dialogs, () -> {}, this::write);
      }
    });
  }

  private void inOwnFile(
      StoryDocument document, SaveDialogs dialogs, Runnable then, Consumer<Request> write) {
    if (document.file == null) {
      inChosenFile(document, dialogs, then, write);
    } else {
      write.accept(new Request(document.file, /* mayReplace= */ false, dialogs, then));
    }
  }

  private void inChosenFile(
      StoryDocument document, SaveDialogs dialogs, Runnable then, Consumer<Request> write) {
    var own = Optional.ofNullable(document.file);
    own.ifPresent(recordings.activity()::useDirectoryOf);
    var name = own.map(StoryFile::baseName).orElse("demo");
    dialogs.chooseFile(
        name + StoryFile.EXTENSION,
        file ->
            run.submit(
                () -> write.accept(new Request(file, /* mayReplace= */ true, dialogs, then))));
  }

  /// Lists the stories with edits that are in no file.
  public List<UnsavedWork> unsaved() {
    return editor.text().unsavedDocuments().stream().map(this::work).toList();
  }

  private UnsavedWork work(StoryDocument document) {
    var file = document.file;
    return new UnsavedWork(
        new UnsavedWork.StoryText(
            editor.text().hasUnsavedTyping() && document.equals(editor.text().document())),
        file == null ? TEXTS.phrase("unsaved.untitled") : TEXTS.phrase("unsaved.file", name(file)),
        (dialogs, then) -> inOwnFile(document, dialogs, then, request -> write(document, request)));
  }

  /// Writes any story. One that the editor is not showing is written as the editor last had it.
  private void write(StoryDocument document, Request request) {
    boolean isInEditor = document.equals(editor.text().document());
    if (isInEditor
        && editor.shownProperty().get()
        && document.equals(editor.text().shownDocument())) {
      write(request);
    } else {
      var applied = document.unsaved().map(Lecture::text).orElse("");
      var text = isInEditor && editor.text().isEdited() ? editor.text().get() : applied;
      Function<Path, String> message = file -> TEXTS.get("saved.text", name(file));
      write(new Content(document, text, applied, message, Optional.empty()), request);
    }
  }

  /// Returns whether there is a story to save, and otherwise says why not.
  private boolean hasText(SaveDialogs dialogs) {
    if (player.isSecret()) {
      captions.showText(TEXTS.phrase("save.secret"));
      return false;
    }
    var draft = run.draft();
    if (editor.text().isEdited() || !draft.text().isEmpty()) {
      return true;
    }
    var reason = draft.omissions().stream().findFirst().orElse(TEXTS.get("save.empty"));
    offerRecording(TEXTS.phrase("save.refused", reason), dialogs);
    return false;
  }

  private void offerRecording(Phrase why, SaveDialogs dialogs) {
    confirmation.ask(why, TEXTS.phrase("save.recording"), () -> recordings.save(dialogs));
  }

  /// Asks before steps that the editor has not shown change the middle of a scene in the file.
  private void write(Request request) {
    var inside =
        run.draft().extended().stream()
            .filter(StoryDraft.Extension::isInside)
            .filter(_ ->
                !request.mayReplace && !editor.shownProperty().get() && !editor.text().isEdited())
            .findFirst();
    inside.ifPresentOrElse(
        it ->
            confirmation.ask(
                TEXTS.phrase("save.insert", it.scene(), name(request.file)),
                TEXTS.phrase("save.insert.yes"),
                () -> run.submit(() -> writeShown(request))),
        () -> writeShown(request));
  }

  /// Applies edited text first if nothing speaks against it, so that the stage matches the file.
  private void writeShown(Request request) {
    if (hasText(request.dialogs)) {
      if (editor.text().isEdited() && !editor.revisions().losesPart()) {
        editor.revisions().apply();
      }
      run.submit(() -> {
        var draft = run.draft();
        editor.text().shownDocument().setEdited(draft.lecture(), /* hasText= */ true);
        adopt(draft);
        run.submit(() -> write(content(draft), request));
      });
    }
  }

  private Content content(StoryDraft draft) {
    boolean isEdited = editor.text().isEdited();
    return new Content(
        editor.text().document(),
        isEdited ? editor.text().get() : draft.text(),
        draft.text(),
        file -> isEdited ? editedMessage(file) : savedMessage(file, draft),
        draft.omissions().stream().findFirst());
  }

  /// Makes saved clicks part of the story. *Return to story* would discard them as improvised, and
  /// the next save would take them out of the file.
  private void adopt(StoryDraft draft) {
    if (run.script().story().isExtendedBy(draft)
        && !editor.text().isEdited()
        && editor.revisions().canAdopt()) {
      player.start(draft.lecture(), /* isRevision= */ true, () -> {});
    }
  }

  private void write(Content content, Request request) {
    var file = request.file;
    var document = content.document;
    var message = content.message.apply(file);
    boolean isTyped = !content.text.equals(content.applied);
    boolean losesEdits = document.isFileAhead && !isTyped;
    recordings.write(
        file,
        _ -> {
          if (!request.mayReplace && Files.exists(file)) {
            var loss = loss(file, losesEdits ? null : document.savedText);
            if (loss.isPresent()) {
              return () -> askToReplace(loss.get(), content, request);
            }
            // The file may have that scene from when it was shorter.
            if (content.omission.isPresent()) {
              var question = TEXTS.phrase("save.part", name(file), content.omission.get());
              return () -> askToReplace(question, content, request);
            }
          }
          StoryFile.write(file, content.text);
          document.savedText = content.text; // a second save may follow before the next frame
          return () -> {
            document.file = file;
            document.isFileAhead = isTyped && editor.text().isEdited();
            document.markKept(content.applied);
            recordings.activity().addRecentFile(file);
            confirmation.dismiss(); // it may be about unsaved edits
            captions.offer(message, new Caption.ShowFile(file));
            content.omission.ifPresent(why ->
                offerRecording(TEXTS.phrase("saved.part", name(file), why), request.dialogs));
            request.then.run();
          };
        });
  }

  private void askToReplace(Phrase question, Content content, Request request) {
    var agreed = new Request(request.file, /* mayReplace= */ true, request.dialogs, request.then);
    confirmation.ask(question, TEXTS.phrase("save.replace"), () -> write(content, agreed));
  }

  private String editedMessage(Path file) {
    return TEXTS.get(
        editor.text().parse().isPresent() ? "saved.unapplied" : "saved.wrong", name(file));
  }

  private String savedMessage(Path file, StoryDraft draft) {
    var parts = new StringJoiner(" · ");
    parts.add(TEXTS.get("saved", draft.lecture().scenes().size(), name(file)));
    if (draft.improvised() > 0) {
      parts.add(TEXTS.get("saved.improvised", draft.improvised()));
    }
    var scenes = draft.extended().stream().map(it -> "" + it.scene()).distinct().toList();
    if (!scenes.isEmpty()) {
      parts.add(TEXTS.get("saved.inserted", scenes.size(), String.join(", ", scenes)));
    }
    draft.obstacles().forEach(why -> parts.add(TEXTS.get("apart", why)));
    if (draft.dependsOnTiming()) {
      parts.add(Texts.of(StoryPlayer.class).get("story.timing"));
    }
    if (!recordings.unsavedBookmarks().isEmpty()) {
      parts.add(TEXTS.get("saved.bookmarks"));
    }
    return parts.toString();
  }

  /// Returns the question to ask before a file is overwritten, unless it has exactly this text. It
  /// does not after another program has changed it, if the command line has given the story another
  /// rule, or if a comment could not be decoded.
  private static Optional<Phrase> loss(Path file, @Nullable String text) {
    try {
      var stored = TextFile.read(file, StoryFile.MAX_BYTES);
      // Reading a file gives its last line an end.
      var held = withLineFeeds(stored.text()).stripTrailing();
      if (text != null && held.equals(withLineFeeds(text).stripTrailing())) {
        return stored.invalidLines().stream()
            .findFirst()
            .map(line -> TEXTS.phrase("save.not_utf8", name(file), line));
      }
    } catch (IOException _) {
      // The file no longer holds a story.
    }
    return Optional.of(TEXTS.phrase("save.differs", name(file)));
  }

  private static String withLineFeeds(String text) {
    return text.replaceAll("\\R", "\n");
  }

  private static ProcessNames.Verbatim name(Path file) {
    return new ProcessNames.Verbatim(String.valueOf(file.getFileName()));
  }
}
