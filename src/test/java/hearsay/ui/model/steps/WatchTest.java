package hearsay.ui.model.steps;

import static hearsay.base.text.Wording.QUESTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.run.Scene;
import hearsay.story.BundledLecture;
import hearsay.story.Press;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.teach.practice.PracticeTopic;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.lesson.TopicScenes.Forward;
import hearsay.ui.model.lesson.TopicScenes.Watching;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A student who watches the scenes of a topic.
@Tag("long")
class WatchTest {
  private static final CourseTopic TOPIC = Course.TOPICS.getFirst();
  private static final int MAX_PRESSES = 100;

  @AutoClose
  private final Presenter user = new Presenter(ClusterSettings.of(3).withHost(new MemoryHost()));

  private final Study study = user.model.study();

  WatchTest() throws IOException {}

  @BeforeEach
  void watch() {
    user.act(_ -> study.open(TOPIC, Part.WATCH));
    user.lab.until(() -> watching().isPresent());
  }

  private Optional<Watching> watching() {
    return study.scenes().watchingProperty().get();
  }

  private Forward forward() {
    return watching().orElseThrow().forward();
  }

  private Press press() {
    return user.model.presentation().get().press().orElseThrow();
  }

  private int scene() {
    return user.model.steps().scenesProperty().get().index();
  }

  private int watched() {
    return study.planProperty().get().of(TOPIC).firstUnwatched();
  }

  private boolean isBeforeLastPress() {
    var presses = user.model.timeline().run().presses();
    return scene() == TOPIC.scenes().size() - 1 && presses.indexOf(press()) == presses.size() - 2;
  }

  private void goOnUntil(BooleanSupplier isThere) {
    for (int presses = 0; !isThere.getAsBoolean(); presses++) {
      assertThat(presses).isLessThan(MAX_PRESSES);
      user.model.picks().pick(0);
      user.next();
    }
  }

  @Test
  void aSceneIsWatchedAtItsLastPressAndTheLastLeadsToTheLesson() {
    goOnUntil(this::isBeforeLastPress);
    assertThat(watched()).isEqualTo(TOPIC.scenes().size() - 1);

    user.next();
    assertThat(watched()).isEqualTo(TOPIC.scenes().size());
    user.lab.until(() -> forward() == Forward.CONTINUE);
    assertThat(user.model.announcer().lineProperty().get()).contains(study.describeNext());

    user.next();
    user.lab.until(user.model.lessons()::isPlaying);
    assertThat(user.model.lessons().key()).contains(TOPIC.lesson());
    assertThat(watching()).isEmpty();
    assertThat(user.model.activity().recentFiles()).isEmpty();
  }

  @Test
  void aDoublePressDoesNotSkipTheLastWords() {
    goOnUntil(this::isBeforeLastPress);

    user.model.steps().next();
    user.model.pulse(user.model.frameNanos());
    user.next();

    assertThat(forward()).isEqualTo(Forward.CONTINUE);
    assertThat(user.model.lessons().isOpen()).isFalse();
  }

  @Test
  void aDoublePressOnContinueDoesNotSkipTheStartOfWhatFollows() {
    user.act(it -> it.steps().goToScene(TOPIC.scenes().size() - 1));
    goOnUntil(() -> forward() == Forward.CONTINUE);

    var scheduler = user.model.cluster().settings().host().scheduler();

    // The first scene is still unwatched. It opens while the window's clock stands still.
    user.model.steps().next();
    await()
        .pollInSameThread()
        .pollInterval(Duration.ZERO)
        .until(() -> {
          scheduler.sleep(Duration.ofMillis(5));
          user.model.pulse(user.model.frameNanos());
          return watching().filter(Watching::isAtStart).isPresent();
        });
    user.next();

    assertThat(watching()).contains(new Watching(TOPIC, true, Forward.NEXT));
  }

  @Test
  void nextWaitsForAPick() {
    goOnUntil(() -> press().kind() == Press.Kind.ASK);

    user.next();
    assertThat(press().kind()).isEqualTo(Press.Kind.ASK);
    assertThat(user.model.announcer().lineProperty().get()).isEqualTo(QUESTION.text("pick.prompt"));

    user.model.picks().pick(0);
    user.next();
    assertThat(press().kind()).isEqualTo(Press.Kind.STEP);
  }

  @Test
  void aClickerIsNeverHeldUpWhilePresenting() {
    goOnUntil(() -> press().kind() == Press.Kind.ASK);
    user.act(it -> it.appearance().projectorProperty().set(true));

    user.next();

    assertThat(press().kind()).isEqualTo(Press.Kind.STEP);
    assertThat(watching()).isEmpty();
  }

  static List<Consumer<LabViewModel>> improvisations() {
    return List.of(
        it -> it.operations().operate("n2", 1),
        it -> it.choice().start(Scene.Kind.USER, it.choice().setupWith(Rule.VERSIONED), () -> {}));
  }

  @ParameterizedTest
  @MethodSource("improvisations")
  void nextUndoesTheStudentsChangesAndShowsTheWordsAgain(Consumer<LabViewModel> improvise) {
    goOnUntil(() -> scene() == 1 && press().kind() == Press.Kind.SAY);
    var words = user.model.presentation().get().words();

    user.act(improvise);
    assertThat(forward()).isEqualTo(Forward.RETURN);
    assertThat(watched()).isEqualTo(1);
    assertThat(user.model.run().mayQuit(() -> {})).isTrue();

    user.next();
    assertThat(user.model.presentation().get().words()).isEqualTo(words);
    assertThat(user.values()).containsOnly(0L);
  }

  @ParameterizedTest
  @MethodSource("improvisations")
  void continueStaysAfterAChangeAtTheEnd(Consumer<LabViewModel> improvise) {
    goOnUntil(() -> forward() == Forward.CONTINUE);

    user.act(improvise);
    user.next();

    user.lab.until(user.model.lessons()::isPlaying);
    assertThat(user.model.gate().confirmation().questionProperty().get()).isEmpty();
  }

  @Test
  void backStaysInTheTopic() {
    user.increment("n1");
    user.act(it -> it.run().resetAll());
    user.increment("n1");
    watch();

    user.back();

    assertThat(watching()).contains(new Watching(TOPIC, true, Forward.NEXT));
  }

  @Test
  void continueReturnsToTheFirstUnwatchedScene() {
    goOnUntil(() -> scene() == 1 && press().kind() == Press.Kind.ASK);
    user.act(it -> it.run().resetAll());
    assertThat(watching()).isEmpty();

    user.act(_ -> study.proceed());

    user.lab.until(() -> watching().isPresent());
    assertThat(scene()).isEqualTo(1);
    assertThat(press().kind()).isEqualTo(Press.Kind.SCENE);
  }

  @Test
  void neitherPracticeNorTheLectureWithTheSameScenesIsTheTopic() {
    user.act(it -> it.study().practice().open(PracticeTopic.MERGE));
    assertThat(watching()).isEmpty();

    user.act(it -> it.run().present(BundledLecture.REPLICAS, 0));
    user.lab.until(() -> user.model.appearance().presenting().get());
    user.act(it -> it.appearance().projectorProperty().set(false));
    user.next();

    assertThat(watching()).isEmpty();
    assertThat(watched()).isZero();
  }
}
