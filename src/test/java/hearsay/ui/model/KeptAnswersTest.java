package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import hearsay.engine.crdt.Rule;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Topic;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.presentation.Concealed;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Unsaved lesson answers are kept, or discarded only after a question.
class KeptAnswersTest {
  private static final String LESSON =
      SmallLesson.of(
          "rule: pn, nodes: 2, topology: mesh, hop: 0 ms",
          """
          - say: {en: First.}
            do: [manual on, n1+3]
            ask: {form: number, answer: value(n2), reveal: {do: ["n1>n2"], say: {en: So.}}}
          - say: {en: Second.}
            do: [n2+4]
            ask: {form: number, answer: value(n1), reveal: {do: ["n2>n1"], say: {en: So.}}}
          """);

  @TempDir private Path folder;
  private PlayedLesson played;
  private LabViewModel model;
  private Lessons lessons;

  @BeforeEach
  void openLesson() throws IOException {
    played = new PlayedLesson(folder);
    model = played.lab().model();
    lessons = played.lessons();
    played.open(LESSON, Phase.ASKING);
  }

  @AfterEach
  void close() {
    played.close();
  }

  private void draft(int number) {
    lessons.answer().draftProperty().set(new Value.Count(BigInteger.valueOf(number)));
  }

  private void answer(int number, Phase next) {
    draft(number);
    lessons.commit();
    turnPage(next);
  }

  private void turnPage(Phase next) {
    played.seeAnswer();
    lessons.next();
    played.until(next);
  }

  private void finish() {
    answer(3, Phase.ASKING);
    answer(99, Phase.FINISHED);
  }

  private SavedAnswers answers() {
    return lessons.handIn().answers(played.view());
  }

  private String prompt() {
    return model.gate().confirmation().questionProperty().get();
  }

  private boolean mayQuit() {
    return model.run().mayQuit(() -> {});
  }

  private void watch() {
    var lab = played.lab();
    lessons.practice().open(Topic.VECTOR, Difficulty.EASY, "1", 1);
    lab.pulse();
    lessons.practice().watch();
    lab.pulse();
    model.steps().next();
    lab.pulse();
  }

  @Test
  void watchingLeavesTheSummaryAndItsAnswers() {
    finish();
    var before = answers();
    watch();
    assertThat(mayQuit()).isFalse();
    lessons.practice().open();
    lessons.practice().close();
    played.lab().pulse();
    assertThat(played.phase()).isEqualTo(Phase.FINISHED);
    assertThat(answers()).isEqualTo(before);
  }

  @Test
  void watchingLeavesAnOpenQuestionWithItsDraftAndCluster() {
    answer(3, Phase.ASKING);
    draft(7);
    var cluster = model.cluster();
    watch();
    assertThat(model.presentation().hides(Concealed.CONCLUSIONS))
        .as("the problem's labels are shown")
        .isFalse();
    assertThat(model.gate().canAct()).isFalse();
    lessons.practice().close();
    played.lab().pulse();
    assertThat(model.presentation().hides(Concealed.CONCLUSIONS)).isTrue();
    assertThat(model.cluster()).isSameAs(cluster);
    assertThat(model.timeline().isLive()).isTrue();
    lessons.commit();
    turnPage(Phase.FINISHED);
    assertThat(lessons.score(played.view()).orElseThrow().points()).isEqualTo(2);
  }

  static List<Named<Consumer<LabViewModel>>> exits() {
    return List.of(
        named("close", it -> it.lessons().close()),
        named("all lessons", it -> it.lessons().choose()),
        named("another lesson", it -> it.lessons().start(LessonDriver.builtIn("one-click"))),
        named("reset", it -> it.run().resetAll()),
        named("story", it -> TypedStory.open(it, "n1+1")),
        named("new cluster", it -> it.choice().startDefault()),
        named("rule", it -> it.choice().startOver(Rule.OR_SET)),
        named("comparison", it -> it.choice().askFor(it.twin().variants().getFirst())));
  }

  @ParameterizedTest
  @MethodSource("exits")
  @Tag("long")
  void leavingKeepsTheAnswersWithoutAsking(Consumer<LabViewModel> exit) {
    var lesson = played.view().lesson();
    Runnable leaveAndReturn =
        () -> {
          exit.accept(model);
          played.lab().pulse();
          assertThat(prompt()).isEmpty();
          assertThat(mayQuit()).isFalse();
          lessons.start(lesson, 12345);
        };
    answer(3, Phase.ASKING);
    lessons.toggle(); // unlocks the commands
    leaveAndReturn.run();
    played.until(Phase.ASKING);
    answer(7, Phase.FINISHED);
    assertThat(lessons.score(played.view()).orElseThrow().points()).isEqualTo(2);
    var before = answers();
    assertThat(before.seed()).isNotEqualTo(12345);
    leaveAndReturn.run();
    played.until(Phase.FINISHED);
    assertThat(answers()).isEqualTo(before);
    lessons.backTo(1);
    played.lab().pulse();
    assertThat(played.lab().value("n2")).isEqualTo(3);
  }

  @Test
  void answerThatWasNotYetRevealedIsRevealedOnReturn() throws IOException {
    draft(3);
    lessons.commit();
    lessons.close();
    played.open(LESSON, Phase.REVEALED);
    assertThat(answers().pages().get(1).result()).isEqualTo(SavedAnswers.Result.CORRECT);
  }

  @Test
  void restartAsksOnceBeforeItDiscardsAnswers() {
    finish();
    long seed = answers().seed();
    model.run().startOver();
    assertThat(played.phase()).isEqualTo(Phase.FINISHED);
    model.gate().confirmation().chooseAlternative();
    played.until(Phase.ASKING);
    assertThat(answers().seed()).isEqualTo(seed);
    assertThat(mayQuit()).isTrue();
  }

  @Test
  void anotherVersionOfTheFileAsksFirst() throws IOException {
    finish();
    lessons.close();
    lessons.open(played.write(LESSON.replace("n1+3", "n1+5")));
    played.lab().until(() -> !prompt().isEmpty());
    assertThat(lessons.unsaved()).hasSize(1);
  }

  @Test
  void answersCountAsSavedOnlyOnceTheyAreWritten() {
    finish();
    save(folder.resolve("small.yaml/answers.txt"));
    assertThat(mayQuit()).isFalse();
    save(folder.resolve("answers.txt"));
    assertThat(mayQuit()).isTrue();
    lessons.close();
    assertThat(lessons.unsaved()).isEmpty();
  }

  private void save(Path file) {
    model.sessions().export(file, lessons.handIn().saver(played.view(), file));
    played.lab().until(() -> model.sessions().progressProperty().get().isEmpty());
  }

  @Test
  void presentingWithNextLeavesNothingToAskAbout() {
    played
        .lab()
        .until(
            () -> {
              played.lab().sleep(Lessons.REVEAL_HOLD_NANOS);
              model.steps().next();
              return played.phase() == Phase.FINISHED;
            });
    assertThat(mayQuit()).isTrue();
    lessons.restart();
    assertThat(prompt()).isEmpty();
  }
}
