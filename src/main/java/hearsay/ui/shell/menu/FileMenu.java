package hearsay.ui.shell.menu;

import static hearsay.ui.shell.action.MenuEntry.SEARCH_ONLY;
import static hearsay.ui.shell.action.MenuEntry.SEPARATOR;

import hearsay.base.text.Texts;
import hearsay.journal.file.RecordingFile;
import hearsay.story.FileKind;
import hearsay.story.StoryFile;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.ui.control.Clipboards;
import hearsay.ui.model.MomentLinks;
import hearsay.ui.model.editor.StoryFiles;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.HandIn;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.ProgressFiles;
import hearsay.ui.model.mode.SaveDialogs;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.ActionMenus;
import hearsay.ui.shell.action.MenuEntry;
import hearsay.ui.shell.action.Shortcut;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Scene;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.TransferMode;
import javafx.stage.FileChooser;
import javafx.stage.FileChooser.ExtensionFilter;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.jspecify.annotations.Nullable;

/// The File menu, its dialogs and the handling of dropped files. JavaFX thread only.
///
/// @param includeCaption whether exported pictures have a caption
public record FileMenu(
    Recordings recordings,
    StoryFiles stories,
    Lessons lessons,
    ProgressFiles progressFiles,
    ShownPresentation presentation,
    Timeline timeline,
    Appearance appearance,
    MomentLinks links,
    BooleanProperty includeCaption) {
  private static final Texts TEXTS = Texts.of(FileMenu.class);

  /// Whether exports that show more than the window are allowed. They would reveal the answer to a
  /// lesson's open question.
  boolean canExportRun() {
    return !presentation.hides(Concealed.RESULTS);
  }

  ActionGroup menu(Window owner) {
    var saveKey = Shortcut.control(KeyCode.S);
    BooleanSupplier hasRecording = () -> !recordings.recordingProperty().get().isEmpty();
    return ActionGroup.of(
        "menu.file",
        Action.of("file.new_story", stories.editor()::newStory)
            .enabledIf(stories.editor()::isAvailable),
        Action.of("file.open", () -> open(owner)).withKeys(Shortcut.control(KeyCode.O)),
        ActionGroup.dynamic("file.recent", () -> recentFiles(recordings.activity().recentFiles())),
        SEPARATOR,
        Action.of("file.save_story", () -> saveStory(owner))
            .withText(this::saveText)
            .withKeys(saveKey),
        Action.of("file.save_story_as", () -> stories.saveAs(saveDialogs(owner))),
        Action.of("file.save", () -> save(owner)).withKeys(saveKey.withShift(true)),
        ActionGroup.dynamic("export", () -> exports(owner).entries()),
        SEPARATOR,
        Action.of(
                "file.quit",
                () -> owner.fireEvent(new WindowEvent(owner, WindowEvent.WINDOW_CLOSE_REQUEST)))
            .withKeys(Shortcut.control(KeyCode.Q)),
        SEARCH_ONLY,
        Action.of("file.close", recordings::close).enabledIf(hasRecording),
        Action.of("file.save_lesson", () -> saveAsLesson(owner)).enabledIf(this::canExportRun),
        Action.toggle("picture.caption", includeCaption));
  }

  private List<MenuEntry> recentFiles(List<Path> files) {
    var entries = new ArrayList<MenuEntry>();
    for (var file : files) {
      // The directory tells files of the same name apart.
      var depth = file.getNameCount();
      var name = depth > 2 ? file.subpath(depth - 2, depth) : file;
      entries.add(Action.named(name.toString(), () -> open(file)));
    }
    if (!files.isEmpty()) {
      entries.add(SEPARATOR);
      entries.add(Action.of("file.clear_recent", files::clear));
    }
    return entries;
  }

  /// Returns the menu items for actions on the displayed point in time, such as copying a link.
  public List<MenuItem> momentItems(@Nullable Window owner) {
    return ActionMenus.items(List.of(copyLinkAction(owner)));
  }

  Action copyLinkAction(@Nullable Window owner) {
    return Action.of("file.link", () -> copyLink(owner)).withKeys(Shortcut.control(KeyCode.L));
  }

  ExportMenu exports(Window owner) {
    return new ExportMenu(timeline, appearance, recordings, stories, links, this, owner);
  }

  public void open(@Nullable Window owner) {
    var dialog =
        dialog(
            TEXTS.get("open.title"),
            new ExtensionFilter(TEXTS.get("files.all"), "*"), // a story may have any name
            recordingFiles(),
            storyFiles(),
            lessonFiles(),
            filter(TEXTS.get("files.traces"), FileKind.TRACE));
    rememberDirectory(dialog.showOpenDialog(owner)).ifPresent(this::open);
  }

  Optional<Path> chooseRule(Window owner) {
    var filter = filter(TEXTS.get("files.rules"), FileKind.RULE);
    return rememberDirectory(dialog(TEXTS.get("rule.title"), filter).showOpenDialog(owner));
  }

  /// Opens a file according to its content. A rule is never run, but the user is told how to run
  /// it.
  public void open(Path file) {
    recordings.open(
        file,
        progress -> {
          var kind = FileKind.of(file);
          return switch (kind) {
            case STORY -> stories.load(file);
            case RECORDING, TRACE, UNKNOWN -> recordings.load(file, progress);
            case LESSON -> () -> openLesson(file);
            case PROGRESS -> progressFiles.load(file);
            case PRESET, RULE, DOCUMENT, PAGE -> throw new IOException(kind.advice(file));
          };
        });
  }

  private void openLesson(Path file) {
    lessons.opener().open(file);
    recordings.activity().addRecentFile(file);
  }

  public void save(@Nullable Window owner) {
    save(owner, TEXTS.get("save.title"), saved -> {});
  }

  private void save(@Nullable Window owner, String title, Consumer<Path> then) {
    var dialog = dialog(title, recordingFiles());
    chooseSaveFile(dialog, "session" + RecordingFile.EXTENSION, owner)
        .ifPresent(
            file -> recordings.save(file, then.andThen(recordings.activity()::addRecentFile)));
  }

  /// Copies a command that opens the recording at the displayed time. An unsaved run is saved
  /// first.
  private void copyLink(@Nullable Window owner) {
    var moment = links.current();
    Consumer<Path> copy = file -> Clipboards.copy(links.copy(file, moment));
    links.file().ifPresentOrElse(copy, () -> save(owner, TEXTS.get("link.title"), copy));
  }

  public void saveStory(Window owner) {
    stories.save(saveDialogs(owner));
  }

  private String saveText() {
    return stories.savesRecording()
        ? TEXTS.get("file.save_shown")
        : TEXTS.get("file.save_story") + (stories.file().isPresent() ? "" : "…");
  }

  public SaveDialogs saveDialogs(Window owner) {
    return (name, then) ->
        Platform.runLater(() -> chooseSaveFile(dialogFor(name), name, owner).ifPresent(then));
  }

  private FileChooser dialogFor(String name) {
    if (name.endsWith(StoryFile.EXTENSION)) {
      return dialog(TEXTS.get("save_story.title"), storyFiles());
    }
    return name.endsWith(RecordingFile.EXTENSION)
        ? dialog(TEXTS.get("save.title"), recordingFiles())
        : dialog(TEXTS.get("export"));
  }

  private void saveAsLesson(@Nullable Window owner) {
    if (!recordings.canSaveAsLesson()) {
      return;
    }
    var dialog = dialog(TEXTS.get("save_lesson.title"), lessonFiles());
    chooseSaveFile(dialog, "my-lesson" + LessonFile.EXTENSION, owner)
        .ifPresent(recordings::saveAsLesson);
  }

  public void saveVotes(@Nullable Window owner) {
    if (lessons.viewProperty().get() instanceof Lessons.View.Playing playing) {
      var table = lessons.votes().table(playing, Lessons.language());
      chooseExportFile(
          owner,
          table.lesson() + "-votes.csv",
          file ->
              recordings.export(
                  file,
                  progress -> {
                    table.save(file);
                    return "";
                  }));
    }
  }

  public void saveAnswers(@Nullable Window owner) {
    if (lessons.viewProperty().get() instanceof Lessons.View.Playing playing) {
      chooseExportFile(
          owner,
          HandIn.fileName(playing.lesson()),
          file -> recordings.export(file, lessons.handIn().saver(playing, file)));
    }
  }

  public void saveProgress(Window owner) {
    progressFiles.save(saveDialogs(owner), () -> {});
  }

  /// Asks for an export path and passes it to `write`. The suggested `name` determines the
  /// extension.
  void chooseExportFile(@Nullable Window owner, String name, Consumer<Path> write) {
    chooseSaveFile(dialog(TEXTS.get("export")), name, owner).ifPresent(write);
  }

  /// Asks for a file and one of the formats, and writes it.
  void export(Window owner, String stem, List<FileFormat> formats) {
    var dialog = dialog(TEXTS.get("export"));
    SaveDialog.export(dialog, stem, formats, () -> dialog.showSaveDialog(owner))
        .ifPresent(recordings.activity()::useDirectoryOf);
  }

  private Optional<Path> chooseSaveFile(FileChooser dialog, String name, @Nullable Window owner) {
    return SaveDialog.show(dialog, name, owner).flatMap(file -> rememberDirectory(file.toFile()));
  }

  private static ExtensionFilter recordingFiles() {
    return filter(TEXTS.get("files.sessions"), FileKind.RECORDING);
  }

  private static ExtensionFilter storyFiles() {
    return filter(TEXTS.get("files.stories"), FileKind.STORY);
  }

  private static ExtensionFilter lessonFiles() {
    return filter(TEXTS.get("files.lessons"), FileKind.LESSON);
  }

  private static ExtensionFilter filter(String label, FileKind kind) {
    return new ExtensionFilter(label, kind.extensions().stream().map("*"::concat).toList());
  }

  private FileChooser dialog(String title, ExtensionFilter... filters) {
    var dialog = new FileChooser();
    dialog.setTitle(title);
    dialog.getExtensionFilters().setAll(filters);
    recordings
        .activity()
        .directory()
        .map(Path::toFile)
        .filter(File::isDirectory)
        .ifPresent(dialog::setInitialDirectory);
    return dialog;
  }

  private Optional<Path> rememberDirectory(@Nullable File file) {
    if (file != null) {
      recordings.activity().useDirectoryOf(file.toPath());
    }
    return Optional.ofNullable(file).map(File::toPath);
  }

  public void acceptDrops(Scene scene, BooleanProperty isHovered) {
    var isInside = new AtomicBoolean();
    scene.setOnDragEntered(event -> isInside.set(true));
    scene.setOnDragOver(event -> {
      if (fileToOpen(event.getDragboard().getFiles()).isPresent()) {
        event.acceptTransferModes(TransferMode.COPY);
        // GTK keeps dispatching events while it fetches the files, so the drag may have ended.
        isHovered.set(isInside.get());
      }
      event.consume();
    });
    scene.setOnDragExited(event -> {
      isInside.set(false);
      isHovered.set(false);
    });
    scene.setOnDragDropped(event -> {
      var file = fileToOpen(event.getDragboard().getFiles());
      file.ifPresent(this::open);
      event.setDropCompleted(file.isPresent());
      event.consume();
    });
  }

  /// Returns the first file with a known extension, or else the first file. `files` is null if the
  /// dragged content contains no files.
  static Optional<Path> fileToOpen(@Nullable List<File> files) {
    return Stream.ofNullable(files)
        .flatMap(List::stream)
        .map(File::toPath)
        .min(Comparator.comparing(file -> FileKind.ofName(file) == FileKind.UNKNOWN));
  }
}
