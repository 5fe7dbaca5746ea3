package hearsay.ui.model;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/// Plays a lesson through the window's view model, with a short message delay.
public final class LessonDriver implements AutoCloseable {
  private static final long HOP_NANOS = 20_000_000;

  public final PulsedLab lab;
  public final LabViewModel model;
  public final Lessons lessons;
  private final Lesson lesson;

  public LessonDriver(String id) throws IOException {
    this(builtIn(id));
  }

  public LessonDriver(Lesson lesson) throws IOException {
    this.lesson = lesson;
    var settings = ClusterSettings.of(2);
    lab =
        new PulsedLab(
            lesson.hasExternalNodes()
                ? settings.withDiscovery(new DiscoveryChoice.Embedded(0))
                : settings);
    model = lab.model();
    lessons = model.lessons();
    var fast = lesson.setup().withHopNanos(HOP_NANOS);
    lessons.opener().start(lesson.with(fast, lesson.pages()));
    until(lessons::isPlaying);
  }

  public static Lesson builtIn(String id) {
    return LessonLibrary.open().find(id, 1).orElseThrow().lesson().orElseThrow();
  }

  public View.Playing view() {
    return (View.Playing) lessons.viewProperty().get();
  }

  public Progress progress() {
    return view().progress();
  }

  public void until(Callable<Boolean> condition) {
    lab.until(() -> {
      lab.sleep(HOP_NANOS);
      return condition.call();
    });
  }

  public void until(Phase phase) {
    until(() -> progress().phase() == phase);
  }

  void settle() {
    until(() -> holds(Expression.parse("settled")));
  }

  public boolean holds(Expression condition) {
    return condition.holds(new Snapshots(lessons.cluster(), Map.of(), model.cluster().journal()));
  }

  /// Skips steps until the one with this index waits for the user.
  public void skipTo(int page) {
    while (progress().shownPage() < page) {
      int shown = progress().shownPage();
      lessons.skip();
      until(() -> progress().shownPage() > shown);
    }
    until(() -> !progress().phase().isWaiting());
  }

  /// Plays to the end. `student` must solve each turn; all other steps are skipped.
  public void play(Consumer<Task.Turn> student) {
    for (int page = 0; page < lesson.pages().size(); page++) {
      if (lesson.pages().get(page).task() instanceof Task.Turn turn) {
        skipTo(page);
        student.accept(turn);
        until(Phase.READY);
      }
    }
    skipTo(lesson.pages().size());
  }

  @Override
  public void close() {
    lab.close();
  }
}
