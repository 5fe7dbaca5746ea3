package hearsay.ui.tour;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.LabWindow;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.application.Platform;
import javafx.stage.Stage;

/// A tour that plays every built-in lesson in projector mode and saves a screenshot of each outcome
/// as `lesson-ID.png`. The tour takes a few minutes and needs a display or headless JavaFX.
public record LessonTour(Path directory, Consumer<String> out) {
  /// The width of the largest 16:9 window that fits the headless JavaFX platform's screen.
  private static final double WIDTH = 1760;

  private static final double HEIGHT = 990;
  private static final long SEED = 1;

  /// Plays the lessons, exits JavaFX and returns whether every lesson succeeded. Call this method
  /// only once per process, and not on the JavaFX application thread.
  public boolean play() throws IOException {
    Screenshots.prepare(directory);
    Platform.startup(() -> Platform.setImplicitExit(false));
    // One lesson has an external node, which needs a discovery server.
    var settings = ClusterSettings.of(1).withDiscovery(new DiscoveryChoice.Embedded(0));
    try (var viewModel = new LabViewModel(Cluster.start(settings), LabSettings.DEFAULT)) {
      var window =
          FxThread.get(() -> {
            viewModel.appearance().projectorProperty().set(true);
            var opened = new LabWindow(new Stage(), viewModel);
            opened.show(WIDTH, HEIGHT);
            return opened;
          });
      try {
        return playAll(
            new TourDriver(window, new Screenshots(window, directory), out), viewModel.lessons());
      } finally {
        FxThread.run(window::close);
      }
    } finally {
      Platform.exit();
    }
  }

  private boolean playAll(TourDriver driver, Lessons lessons) {
    var library = LessonLibrary.open();
    for (var id : library.ids()) {
      var lesson = library.find(id, SEED).flatMap(read -> read.lesson()).orElseThrow();
      try {
        play(driver, lessons, lesson);
        out.accept(id + ": lesson-" + id + ".png");
      } catch (FxThread.Failure e) {
        out.accept(id + " failed: " + e.getMessage());
        return false;
      }
    }
    return true;
  }

  private static void play(TourDriver driver, Lessons lessons, Lesson lesson) {
    FxThread.run(() -> lessons.opener().start(lesson));
    FxThread.until(() -> "the lesson's cluster has started", lessons::isPlaying);
    driver.useShortDelay();
    var isAtKeyMoment = false;
    while (!isAtKeyMoment) {
      FxThread.until(() -> lessons.missingProperty().get(), () -> !phase(lessons).isWaiting());
      if (FxThread.get(() -> phase(lessons)) == Phase.TURN) {
        FxThread.run(lessons::solve);
        FxThread.until(() -> lessons.missingProperty().get(), () -> phase(lessons) != Phase.TURN);
      } else {
        isAtKeyMoment = FxThread.get(() -> advance(lessons, lesson));
      }
    }
    driver.capture("lesson-" + lesson.id());
  }

  private static Phase phase(Lessons lessons) {
    return lessons.viewProperty().get() instanceof View.Playing(_, var progress)
        ? progress.phase()
        : Phase.ENTERING;
  }

  /// Advances the lesson and returns whether it is ready for its screenshot.
  private static boolean advance(Lessons lessons, Lesson lesson) {
    var view = (View.Playing) lessons.viewProperty().get();
    var page = lesson.pages().get(Math.min(view.progress().shownPage(), lesson.pages().size() - 1));
    switch (view.progress().phase()) {
      case ASKING -> {
        lessons.answer().draftProperty().set(guess(lessons, (Task.Question) page.task()));
        lessons.commit();
      }
      case READY -> {
        if (page.task() instanceof Task.Turn && lesson.kind() == Lesson.Kind.CHALLENGE) {
          return true;
        }
        lessons.next();
      }
      case REVEALED, FINISHED -> {
        return true;
      }
      case TURN, ENTERING, REVEALING -> {}
    }
    return false;
  }

  private static Value guess(Lessons lessons, Task.Question question) {
    return switch (question.form()) {
      case CHOICE, NUMBER -> new Value.Count(BigInteger.ONE);
      case NODE -> new Value.Node("n1");
      case CART -> new Value.Cart(Set.of());
      case VECTOR -> new Value.Vector(List.of(1L, 0L, 0L));
      case SIDE -> new Value.Nodes(Set.of("n1"));
      case ORDER ->
          new Value.Ranking(IntStream.rangeClosed(1, question.options().size()).boxed().toList());
      case LINK -> new Value.UndirectedLink(lessons.cluster().links().keySet().iterator().next());
    };
  }
}
