package hearsay.ui.model.recording;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.importer.RecordingLoader;
import hearsay.run.Run;
import hearsay.run.RunController;
import hearsay.run.Script;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.grade.LessonStamp;
import hearsay.teach.lesson.grade.StudentSeed;
import hearsay.teach.lesson.record.LessonRecorder;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.SaveDialogs;
import hearsay.ui.model.mode.UnsavedWork;
import hearsay.ui.model.settings.UserActivity;
import hearsay.ui.model.setup.Comparison;
import hearsay.ui.model.task.BackgroundWork;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringProperty;
import org.jspecify.annotations.Nullable;

/// Commands that save, open and export recordings in the background. A failed command shows a
/// notice and leaves the view unchanged. Application thread only.
public final class Recordings {
  private static final Texts TEXTS = Texts.of(Recordings.class);

  private final Timeline timeline;
  private final RunController controller;
  private final ModeSwitch modes;
  private final Confirmation confirmation;
  private final Comparison comparison;
  private final Captions captions;
  private final Notices notices;
  private final UserActivity activity;
  private final ShownRecording shown;
  private final BackgroundWork work = new BackgroundWork();
  private final SavedFile savedFile = new SavedFile();
  private String seedLabel = "";
  private Supplier<Optional<LessonStamp>> lessonStamp = Optional::empty;

  /// The runs that the user could reach when the displayed run last changed.
  private List<Run> reachable;

  public Recordings(
      Timeline timeline,
      RunController controller,
      ModeSwitch modes,
      Confirmation confirmation,
      Comparison comparison,
      ShownRecording shown,
      Captions captions,
      Notices notices,
      UserActivity activity) {
    this.activity = activity;
    this.timeline = timeline;
    this.controller = controller;
    this.confirmation = confirmation;
    this.modes = modes;
    this.comparison = comparison;
    this.shown = shown;
    this.captions = captions;
    this.notices = notices;
    reachable = reachableRuns().toList();
    timeline.runProperty().subscribe(this::offerDroppedRuns);
  }

  private Stream<Run> reachableRuns() {
    return timeline.script().runs().stream();
  }

  /// Offers to show each run whose unsaved bookmarks would otherwise be lost without a word.
  private void offerDroppedRuns() {
    var before = reachable;
    reachable = reachableRuns().toList();
    var kept = reachable.stream().flatMap(it -> it.unsavedBookmarks().stream()).toList();
    for (var run : before) {
      var lost = run.unsavedBookmarks().stream().filter(it -> !kept.contains(it)).findFirst();
      lost.ifPresent(mark ->
          notices.add(
              new Notice(
                  TEXTS.phrase("session.dropped", mark.name()),
                  TEXTS.phrase("session.dropped.show"),
                  () -> timeline.show(new Run.Place(run, mark.position())))));
    }
  }

  /// The title of the open recording; empty if there is none.
  public ReadOnlyStringProperty recordingProperty() {
    return shown.titleProperty();
  }

  /// The title for exported images. During a comparison, the title includes the main view's
  /// heading.
  public String pictureTitle() {
    var title = recordingProperty().get();
    var name = title.isEmpty() ? "Hearsay" : title;
    return comparison.snapshot().isPresent()
        ? Direction.isolated(name) + " · " + comparison.mainTitle()
        : name;
  }

  /// Progress text of the current file task; empty when idle.
  public ReadOnlyStringProperty progressProperty() {
    return work.statusProperty();
  }

  public void cancel() {
    work.cancel();
  }

  public Recording current() {
    return shown.current();
  }

  /// Sets the `--seed` value to save in recordings of the running cluster. Grading uses this value.
  public void labelWith(String seed) {
    seedLabel = seed;
  }

  /// Sets what tells the grader of a recording which version of a lesson was being played.
  public void stampWith(Supplier<Optional<LessonStamp>> playing) {
    lessonStamp = playing;
  }

  private Recording labelledForGrading(Recording recording) {
    var stamped = lessonStamp.get().map(stamp -> stamp.addTo(recording)).orElse(recording);
    return seedLabel.isEmpty() ? stamped : StudentSeed.label(stamped, seedLabel);
  }

  /// Saves the displayed journal, and passes the file to `then` on success.
  public void save(Path file, Consumer<Path> then) {
    save(timeline.run(), file, then);
  }

  /// Asks for a file, and saves the displayed journal.
  public void save(SaveDialogs dialogs) {
    save(timeline.run(), dialogs, () -> {});
  }

  private void save(Run run, SaveDialogs dialogs, Runnable then) {
    Consumer<Path> remember = activity::addRecentFile;
    dialogs.chooseFile(
        "session" + RecordingFile.EXTENSION,
        file -> save(run, file, remember.andThen(_ -> then.run())));
  }

  private void save(Run run, Path file, Consumer<Path> then) {
    var target = withExtension(file, RecordingFile.EXTENSION);
    var recording = shown.of(run);
    var end = recording.journal().end();
    var isWhole = recording.journal().begin() == 0;
    var labelled = run.title().isPresent() ? recording : labelledForGrading(recording);
    write(
        target,
        progress -> {
          var count = RecordingFile.write(target, labelled, progress);
          return () -> {
            savedFile.set(target, recording.journal(), end);
            run.markSaved(recording.bookmarks());
            confirmation.dismiss(); // it may be about these bookmarks
            var key = isWhole ? "session.saved" : "session.saved.last";
            saved(TEXTS.get(key, count, name(target)), target);
            then.accept(target);
          };
        });
  }

  /// Whether the displayed journal can be saved as a lesson. If not, a caption shows the reason.
  public boolean canSaveAsLesson() {
    var obstacle = LessonRecorder.unsuitableReason(timeline.journal());
    obstacle.ifPresent(why -> captions.showText(TEXTS.get("session.lesson.failed") + ": " + why));
    return obstacle.isEmpty();
  }

  /// Converts the actions in the displayed journal to a lesson, and test-runs it.
  public void saveAsLesson(Path file) {
    var target = withExtension(file, LessonFile.EXTENSION);
    var recording = current();
    write(
        TEXTS.get("session.lesson", name(target)),
        progress -> {
          var problems = LessonRecorder.record(recording, target);
          return () -> {
            saved(TEXTS.get("session.lesson.saved", name(target)), target);
            if (!problems.isEmpty()) {
              var first = problems.getFirst().toString();
              notices.add(Notice.warning(first, TEXTS.phrase("session.lesson.problem")));
            }
          };
        },
        TEXTS.get("session.lesson.failed"),
        TEXTS.get("session.lesson.remedy"));
  }

  /// Opens a recording while the cluster keeps running.
  public void open(Path file) {
    open(file, progress -> load(file, progress));
  }

  /// Reads a recording or trace on a background thread, and returns the action that shows it.
  public Runnable load(Path file, DoubleConsumer progress) throws IOException, RecordingException {
    var recording = RecordingLoader.read(file, progress);
    return () -> show(recording, file);
  }

  /// Reads a file in the background. A failure becomes a notice.
  public void open(Path file, BackgroundWork.Task reading) {
    controller.submit(() -> {
      if (begin(
          TEXTS.get("session.opening", name(file)),
          reading,
          cause -> notices.add(unopened(file, cause)))) {
        work.keepOrder(controller);
      }
    });
  }

  public static Notice unopened(Path file, Throwable cause) {
    return Notice.warning(
        TEXTS.get("session.unopened", name(file)) + ": " + BackgroundWork.reason(cause),
        TEXTS.get("session.unopened.remedy"));
  }

  public UserActivity activity() {
    return activity;
  }

  public void show(Recording recording, Path file) {
    show(recording, name(file));
    activity.addRecentFile(file);
    savedFile.set(file, recording.journal(), recording.journal().end());
  }

  /// Returns the file to which the displayed journal was saved, if that file includes `position`.
  public Optional<Path> fileOf(long position) {
    return savedFile.find(timeline.journal(), position);
  }

  public void show(Recording recording, String name) {
    Supplier<String> title = () -> ShownRecording.title(name, recording.savedMillis());
    modes.view(Run.of(recording, title));
    controller.submit(shown::ensureTimelineVisible);
    if (!recording.warnings().isEmpty()) {
      notices.add(Notice.info(recording.warnings(), ""));
    }
  }

  /// See [ModeSwitch#closeRecording].
  public void close() {
    modes.closeRecording();
  }

  /// Lists the runs with bookmarks that are in no file. A run that continues another has copies of
  /// its bookmarks, which count once.
  public List<UnsavedWork> unsavedBookmarks() {
    var seen = new HashSet<Bookmark>();
    var found = new ArrayList<UnsavedWork>();
    boolean isEditing = timeline.bookmarkModel().editingProperty().get() >= 0;
    for (var run : Stream.concat(Stream.of(timeline.run()), reachableRuns()).distinct().toList()) {
      if (seen.addAll(run.unsavedBookmarks()) || (isEditing && run.equals(timeline.run()))) {
        found.add(
            new UnsavedWork(
                new UnsavedWork.Bookmarks(run),
                TEXTS.phrase("unsaved.bookmarks"),
                (dialogs, then) -> save(run, dialogs, then)));
      }
    }
    return found;
  }

  /// Starts a task that creates a recording in the background. A failure becomes a notice.
  public void make(String message, BackgroundWork.Task task, String failure) {
    begin(message, task, errorReporter(failure, TEXTS.get("session.lesson.remedy")));
  }

  /// Opens a recording at its end, keeping the current layout.
  public void showEnd(Supplier<String> title, Journal journal, List<Bookmark> marks) {
    var layout = shown.layout();
    var run = Run.of(new Recording(journal, marks, layout, System.currentTimeMillis()), title);
    timeline.show(new Run.Place(run, Script.END));
  }

  public void export(TextFormat format, Path file) {
    var target = withExtension(file, "." + format.extension());
    var journal = timeline.journal();
    var from = journal.begin();
    var to = format.isSnapshot() ? timeline.positionProperty().get() : journal.end();
    export(
        target,
        progress -> {
          format.save(journal, from, to, target, progress);
          return "";
        });
  }

  public interface ExportTask {
    /// Writes the file and returns a remark for the user, which may be empty.
    String write(DoubleConsumer progress) throws IOException;
  }

  public void export(Path target, ExportTask task) {
    export(target, task, () -> {});
  }

  /// Runs `then` once the file has been written.
  public void export(Path target, ExportTask task, Runnable then) {
    write(
        TEXTS.get("session.exporting", name(target)),
        progress -> {
          var remark = task.write(progress);
          var end = remark.isEmpty() ? "" : " · " + remark;
          return () -> {
            saved(TEXTS.get("session.exported", name(target)) + end, target);
            then.run();
          };
        },
        TEXTS.get("session.unwritten", name(target)),
        TEXTS.get("session.unsaved.remedy"));
  }

  /// Defers `quit` until all file writes finish. Returns false if no write is pending.
  public boolean deferQuit(Runnable quit) {
    return work.deferQuit(quit);
  }

  public void abandonWork() {
    work.abandon();
  }

  public void onFrame() {
    work.onFrame();
  }

  private boolean begin(String message, BackgroundWork.Task task, Consumer<Throwable> failed) {
    boolean isBegun = work.begin(message, task, failed);
    if (isBegun) {
      confirmation.dismiss(); // it refers to the previous view
    } else {
      captions.showText(TEXTS.phrase("session.busy"));
    }
    return isBegun;
  }

  /// Queues a task that saves a file and reports its own success. A failure becomes a notice.
  public void write(Path file, BackgroundWork.Task task) {
    write(
        TEXTS.get("session.saving", name(file)),
        task,
        TEXTS.get("session.unsaved", name(file)),
        TEXTS.get("session.unsaved.remedy"));
  }

  /// Queues a file write. The write is accepted even while another task is running, so that the
  /// user does not have to choose the file name again.
  private void write(String message, BackgroundWork.Task task, String failure, String remedy) {
    work.write(message, task, errorReporter(failure, remedy));
  }

  private Consumer<Throwable> errorReporter(String failure, String remedy) {
    return cause ->
        notices.add(Notice.warning(failure + ": " + BackgroundWork.reason(cause), remedy));
  }

  private void saved(String message, Path file) {
    var isHalf = comparison.snapshot().isPresent();
    captions.offer(
        isHalf ? TEXTS.get("session.left", message) : message, new Caption.ShowFile(file));
  }

  public static Path withExtension(Path file, String extension) {
    var name = name(file);
    return name.toLowerCase(Locale.ROOT).endsWith(extension)
        ? file
        : file.resolveSibling(name + extension);
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  /// The file that a journal was last saved to or loaded from, and the journal's end position at
  /// that time.
  private static final class SavedFile {
    /// A weak reference, because journals are large.
    private WeakReference<Journal> journal = new WeakReference<>(null);

    private @Nullable Path file;
    private long end;

    void set(Path kept, Journal source, long endOfIt) {
      file = kept;
      journal = new WeakReference<>(source);
      end = endOfIt;
    }

    Optional<Path> find(Journal source, long position) {
      return Optional.ofNullable(file)
          .filter(kept -> source.equals(journal.get()) && position <= end);
    }
  }
}
