package hearsay.ui.model.session;

import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.Session;
import hearsay.journal.file.SessionException;
import hearsay.journal.file.SessionFile;
import hearsay.journal.importer.SessionLoader;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.grade.StudentSeed;
import hearsay.teach.lesson.record.DivergencePoint;
import hearsay.teach.lesson.record.LessonRecorder;
import hearsay.teach.lesson.record.Rerun;
import hearsay.ui.model.command.EndedRun;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.settings.UserActivity;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.setup.Comparison;
import hearsay.ui.model.task.BackgroundWork;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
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
public final class Sessions {
  private static final Texts TEXTS = Texts.of(Sessions.class);

  public static final String FILE_PATTERN = "*" + SessionFile.EXTENSION;

  private final Timeline timeline;
  private final ClusterChoice choice;
  private final Comparison twin;
  private final Captions captions;
  private final Notices notices;
  private final UserActivity activity;
  private final ShownSession shown;
  private final BackgroundWork work = new BackgroundWork();
  private final SavedFile savedFile = new SavedFile();
  private String seedLabel = "";

  public Sessions(
      Timeline timeline,
      ClusterChoice choice,
      Comparison twin,
      ShownSession shown,
      Captions captions,
      Notices notices,
      UserActivity activity) {
    this.activity = activity;
    this.timeline = timeline;
    this.choice = choice;
    this.twin = twin;
    this.shown = shown;
    this.captions = captions;
    this.notices = notices;
    shown.recentRuns().whenFull(this::warnFull);
  }

  private void warnFull() {
    var problem = TEXTS.phrase("away.full", RecentRuns.MAX_OTHERS);
    notices.add(Notice.warning(problem, TEXTS.phrase("away.full.remedy")));
  }

  /// The title of the open recording; empty if there is none.
  public ReadOnlyStringProperty recordingProperty() {
    return shown.titleProperty();
  }

  /// The title for exported images. During a comparison, the title includes the main view's
  /// heading.
  public String pictureTitle() {
    var recording = recordingProperty().get();
    var name = recording.isEmpty() ? "Hearsay" : recording;
    return twin.snapshot().isPresent() ? name + " · " + twin.mainTitle() : name;
  }

  /// Progress text of the current file task; empty when idle.
  public ReadOnlyStringProperty progressProperty() {
    return work.statusProperty();
  }

  public void cancel() {
    work.cancel();
  }

  public Session current() {
    return shown.current();
  }

  /// Sets the `--seed` value to save in recordings of the running cluster. Grading uses this value.
  public void labelWith(String seed) {
    seedLabel = seed;
  }

  /// Saves the displayed journal, and passes the file to `then` on success.
  public void save(Path file, Consumer<Path> then) {
    var target = withExtension(file, SessionFile.EXTENSION);
    var session = current();
    var end = session.journal().end();
    var isWhole = session.journal().begin() == 0;
    var labelled =
        seedLabel.isEmpty() || timeline.isRecording()
            ? session
            : StudentSeed.label(session, seedLabel);
    write(
        TEXTS.get("session.saving", name(target)),
        progress -> {
          var count = SessionFile.write(target, labelled, progress);
          return () -> {
            savedFile.set(target, session.journal(), end);
            recentRuns().markSaved(session.journal(), session.bookmarks());
            choice.dismissConfirmation(TEXTS.get("quit"));
            var key = isWhole ? "session.saved" : "session.saved.last";
            saved(TEXTS.get(key, count, name(target)), target);
            then.accept(target);
          };
        },
        TEXTS.get("session.unsaved", name(target)),
        TEXTS.get("session.unsaved.remedy"));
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
    var session = current();
    write(
        TEXTS.get("session.lesson", name(target)),
        progress -> {
          var problems = LessonRecorder.record(session, target);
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
    begin(
        TEXTS.get("session.opening", name(file)),
        progress -> {
          var session = SessionLoader.read(file, progress);
          return () -> show(session, file);
        },
        TEXTS.get("session.unopened", name(file)),
        TEXTS.get("session.unopened.remedy"));
  }

  public UserActivity activity() {
    return activity;
  }

  public void show(Session session, Path file) {
    show(session, name(file));
    activity.addRecentFile(file);
    savedFile.set(file, session.journal(), session.journal().end());
  }

  /// Returns the file to which the displayed journal was saved, if that file includes `position`.
  public Optional<Path> fileOf(long position) {
    return savedFile.find(timeline.journal(), position);
  }

  public void show(Session session, String name) {
    Supplier<String> title = () -> ShownSession.title(name, session.savedMillis());
    shown.show(title, session);
    shown.ensureTimelineVisible();
    if (recentRuns().others().stream().anyMatch(item -> item.title().get().equals(title.get()))) {
      notices.add(Notice.info(TEXTS.phrase("away.again", name), TEXTS.phrase("away.full.remedy")));
    }
    if (!session.warnings().isEmpty()) {
      notices.add(Notice.info(session.warnings(), ""));
    }
  }

  /// Closes the recording and returns to the running cluster, starting one if necessary.
  public void close() {
    choice.dismissConfirmation();
    if (shown.closeRecording()) {
      captions.offer(TEXTS.phrase("session.unkept"), new Caption.RestoreRun());
    }
    timeline.closeRecording();
    if (!timeline.isLive()) {
      choice.startOver();
    }
  }

  /// Stores the replaced cluster's run. Must be called before the timeline clears its bookmarks.
  public void clusterChanged(Optional<EndedRun> former, boolean isFork) {
    if (isFork && timeline.isRecording() && fileOf(0).isEmpty()) {
      recentRuns().forkedFrom(timeline.journal());
    }
    var bookmarks = timeline.runningBookmarks();
    // A double click on "Start over" must not replace the stored run with an empty one.
    former
        .filter(run -> !hasLastRun() || !run.isBlank() || !bookmarks.isEmpty())
        .ifPresentOrElse(run -> shown.ended(run, bookmarks), shown::closeRecording);
  }

  public RecentRuns recentRuns() {
    return shown.recentRuns();
  }

  /// Whether quitting now would lose bookmarks.
  public boolean hasUnsavedBookmarks(Optional<Journal> running) {
    var notes = timeline.runningBookmarks();
    return running.filter(journal -> recentRuns().hasUnsavedBookmarks(journal, notes)).isPresent()
        || recentRuns().hasUnsavedBookmarks(timeline.journal(), timeline.bookmarks())
        || timeline.bookmarkModel().editingProperty().get() >= 0
        || recentRuns().anyUnsavedBookmarks(timeline.journal());
  }

  public boolean hasLastRun() {
    return recentRuns().lastRun().isPresent();
  }

  /// Opens the last run as a recording.
  public void restore() {
    recentRuns().lastRun().ifPresent(this::restore);
  }

  public void restore(RecentRuns.Item item) {
    begin(
        TEXTS.get("session.returning"),
        progress -> {
          var session = item.session().get();
          return () -> {
            // The last run may already be open, with newer bookmarks.
            if (!recentRuns().isShown(item, timeline.journal())) {
              shown.show(item.title(), session);
              recentRuns().onRestored(item, session);
            }
            // Show the run's final state.
            timeline.backToLive();
            shown.ensureTimelineVisible();
          };
        },
        TEXTS.get("session.lost"),
        TEXTS.get("session.lost.remedy"));
  }

  /// Repeats the displayed journal's actions on real nodes, and tells the user if the outcome
  /// differs from the recorded one.
  public void repeatOnRealNodes() {
    var journal = timeline.journal();
    begin(
        TEXTS.get("session.real.doing"),
        progress -> {
          var again = Rerun.of(journal);
          var real = again.play();
          var text = new ReenactmentText(real, false);
          var breach = ViolationPoint.find(real.journal());
          var marks =
              Stream.concat(breach.map(ViolationPoint::mark).stream(), text.marks().stream());
          return () -> {
            showEnd(text::title, real.journal(), marks.toList());
            shown.ensureTimelineVisible();
            breach
                .filter(ViolationPoint::isFarFromEnd)
                .map(ViolationPoint::position)
                .ifPresent(timeline::seek);
            text.notice().ifPresent(notices::add);
          };
        },
        TEXTS.get("session.real.failed"),
        TEXTS.get("session.unopened.remedy"));
  }

  public interface RecordingTask {
    /// Creates the recording on a background thread. `progress` takes the completed fraction (0 to
    /// 1) and throws if the task has been cancelled.
    Journal make(DoubleConsumer progress) throws IOException, SessionException;
  }

  /// Creates a recording in the background and passes it to `done` on the application thread.
  public void make(String message, RecordingTask task, Consumer<Journal> done, String failure) {
    begin(
        message,
        progress -> {
          var journal = task.make(progress);
          return () -> done.accept(journal);
        },
        failure,
        TEXTS.get("session.lost.remedy"));
  }

  /// Opens a recording at its end, keeping the current layout.
  public void showEnd(Supplier<String> title, Journal journal, List<Bookmark> marks) {
    var layout = shown.layout();
    shown.show(title, new Session(journal, marks, layout, System.currentTimeMillis()));
    timeline.backToLive();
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
    write(
        TEXTS.get("session.exporting", name(target)),
        progress -> {
          var remark = task.write(progress);
          var end = remark.isEmpty() ? "" : " · " + remark;
          return () -> saved(TEXTS.get("session.exported", name(target)) + end, target);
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

  private void begin(String message, BackgroundWork.Task task, String failure, String remedy) {
    if (work.begin(message, task, errorReporter(failure, remedy))) {
      choice.dismissConfirmation(); // a pending confirmation refers to the previous view
    } else {
      captions.showText(TEXTS.phrase("session.busy"));
    }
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
    var isHalf = twin.snapshot().isPresent();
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

  /// Texts for the result of repeating a recording on real nodes. `isPartial` is true if some
  /// recorded actions were skipped.
  private record ReenactmentText(Rerun.Outcome real, boolean isPartial) {

    String title() {
      return TEXTS.get(real.differences().isEmpty() ? "session.real.same" : "session.real.other");
    }

    /// Returns a bookmark where the repeated run diverges from the recording, if it does.
    List<Bookmark> marks() {
      return real.divergence().stream()
          .map(parting -> Bookmark.of(parting.realPosition(), where(parting)))
          .toList();
    }

    /// Returns a notice if the repeated run and the recording ended in different states.
    Optional<Notice> notice() {
      if (real.differences().isEmpty()) {
        return Optional.empty();
      }
      var why = TEXTS.get(isPartial ? "session.real.partial" : "session.real.remedy");
      return Optional.of(
          Notice.info(
              TEXTS.get("session.real.differs", real.differences().size()) + ". " + why,
              real.divergence().map(ReenactmentText::where).orElse("")));
    }

    private static String where(DivergencePoint parting) {
      var deed = parting.action();
      return TEXTS.get("session.real.parting", deed.begin() + 1, deed.text());
    }
  }
}
