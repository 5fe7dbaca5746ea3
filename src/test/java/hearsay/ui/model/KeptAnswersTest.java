package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.Problem;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.vote.ClassVote;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Topic;
import hearsay.ui.model.lesson.Attempts.KeptFile;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.StudyPlan.Next;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.SavedAttempt;
import hearsay.ui.model.settings.SettingsFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The answers of a lesson are kept without a question, also when Hearsay is closed.
class KeptAnswersTest {
  private static final String LESSON =
      "vary: {a: [1, 2], b: [1, 2, 3]}\n"
          + SmallLesson.of(
              "rule: pn, nodes: 2, topology: mesh, hop: 0 ms",
              """
              - say: {en: "First {a} {b}."}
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
    var key = lessons.key().orElseThrow();
    Runnable leaveAndReturn =
        () -> {
          exit.accept(model);
          played.lab().pulse();
          assertThat(prompt()).isEmpty();
          assertThat(mayQuit()).isTrue();
          lessons.resume(key);
        };
    answer(3, Phase.ASKING);
    lessons.toggle(); // unlocks the commands
    leaveAndReturn.run();
    played.until(Phase.ASKING);
    answer(7, Phase.FINISHED);
    assertThat(lessons.score(played.view()).orElseThrow().points()).isEqualTo(2);
    var before = answers();
    leaveAndReturn.run();
    played.until(Phase.FINISHED);
    assertThat(answers()).isEqualTo(before);
    lessons.back(); // the run of this page is no longer wanted when it starts
    lessons.back();
    played.lab().until(() -> played.lab().value("n2") == 3);
  }

  @Test
  void answerThatWasNotYetRevealedIsRevealedOnReturn() throws IOException {
    draft(3);
    lessons.commit();
    quitAndStart();
    played.open(LESSON, Phase.REVEALED);
    assertThat(answers().pages().get(1).result()).isEqualTo(SavedAnswers.Result.CORRECT);
  }

  /// Opens a new window with what the settings file would hold.
  private void quitAndStart() throws IOException {
    quitAndStart(UnaryOperator.identity());
  }

  private void quitAndStart(UnaryOperator<String> damage) throws IOException {
    assertThat(mayQuit()).isTrue();
    var file = new SettingsFile(folder.resolve("settings.json"));
    file.save(model.settings());
    Files.writeString(file.path(), damage.apply(Files.readString(file.path())));
    played.close();
    var loaded = file.load();
    assertThat(loaded.error()).isEmpty();
    played = new PlayedLesson(folder, loaded.settings());
    model = played.lab().model();
    lessons = played.lessons();
  }

  private void then(Runnable press, Phase phase) {
    press.run();
    played.lab().pulse();
    played.until(phase);
    assertThat(prompt()).isEmpty();
  }

  private int page() {
    return played.view().progress().shownPage() + 1;
  }

  /// Returns the values of the variables `a` and `b`.
  private List<Integer> variant() {
    var text = played.view().lesson().pages().getFirst().text().in("en");
    return Stream.of(text.split("\\D+")).skip(1).map(Integer::valueOf).toList();
  }

  private static List<Integer> after(List<Integer> variant) {
    return List.of(variant.getFirst() % 2 + 1, variant.getLast() % 3 + 1);
  }

  private String savedFile() throws IOException {
    var file = folder.resolve("answers.txt");
    lessons.handIn().studentProperty().set("Ada");
    lessons.handIn().saver(played.view(), file).write(_ -> {});
    return Files.readString(file);
  }

  private void assertDropped() {
    assertThat(page()).isOne();
    assertThat(played.view().progress().visits().getFirst().answer()).isNull();
    assertThat(played.lab().caption().text())
        .isEqualTo(Texts.of(Lessons.class).get("lesson.dropped"));
  }

  @Test
  void continueReturnsToAFileAfterItsLastAnswer() throws IOException {
    answer(99, Phase.ASKING);
    var before = answers();
    quitAndStart();
    assertThat(lessons.attempts().files())
        .containsExactly(new KeptFile(folder.resolve("small.yaml").toString(), "Small"));
    then(lessons.study()::proceed, Phase.ASKING);
    assertThat(page()).isEqualTo(2);
    assertThat(answers()).isEqualTo(before);

    lessons.back();
    played.lab().until(() -> played.lab().value("n2") == 3);
    assertThat(lessons.comparison().find(played.view(), ClassVote.NONE)).isEmpty();
    lessons.next();
    answer(7, Phase.FINISHED);
    assertThat(lessons.score(played.view()).orElseThrow().missedPages()).containsExactly(1);
  }

  @Test
  void continueReturnsToABundledLessonThatWasOnlyOpened() throws IOException {
    var id = Course.TOPICS.get(1).lesson();
    lessons.resume(id);
    played.lab().until(() -> lessons.key().equals(Optional.of(id)) && isWaitingForStudent());
    var lesson = played.view().lesson();
    quitAndStart();
    assertThat(lessons.unfinishedTitle(id)).contains(lessons.text(lesson.title()));
    lessons.study().proceed();
    played.lab().until(this::isWaitingForStudent);
    assertThat(played.view().lesson()).isEqualTo(lesson);
    assertThat(page()).isOne();
  }

  @Test
  void pageWithoutATaskIsShownAgain() throws IOException {
    lessons.close();
    played.lab().pulse();
    played.open(LESSON.replace("steps:\n", "steps:\n  - say: {en: Read this.}\n"), Phase.READY);
    quitAndStart();
    lessons.study().proceed();
    played.lab().until(this::isWaitingForStudent);
    assertThat(page()).isOne();
  }

  private boolean isWaitingForStudent() {
    played.lab().sleep(Lessons.REVEAL_HOLD_NANOS);
    return played.phase() != null && !played.phase().isWaiting();
  }

  @Test
  void finishedHomeworkWritesTheSameFileInALaterWindow() throws IOException {
    lessons.assign(4, "Ada");
    then(() -> lessons.open(folder.resolve("small.yaml")), Phase.ASKING);
    lessons.answer().reasonProperty().set("Çünkü \"so\"");
    finish();
    var before = savedFile();
    quitAndStart();
    played.open(LESSON, Phase.FINISHED);
    assertThat(savedFile()).isEqualTo(before).contains("Seed: 4 (--seed Ada)", "Çünkü");
    then(lessons::restart, Phase.ASKING);
    assertThat(answers().seed()).isEqualTo(4);
  }

  @Test
  void eachAssignedSeedHasItsOwnAttempt() throws IOException {
    launchWithSeed(4, Phase.ASKING);
    finish();
    launchWithSeed(10, Phase.ASKING); // the same variant
    assertThat(page()).isOne();
    answer(3, Phase.ASKING);
    launchWithSeed(4, Phase.FINISHED);
    assertThat(answers().seed()).isEqualTo(4);
  }

  private void launchWithSeed(long seed, Phase phase) throws IOException {
    quitAndStart();
    lessons.assign(seed, "student " + seed);
    launch(seed, phase);
  }

  private void launch(long seed, Phase phase) {
    var file = folder.resolve("small.yaml");
    var lesson = LessonFile.read(file, seed).lesson().orElseThrow();
    then(() -> lessons.play(lesson, file, seed), phase);
  }

  @Test
  void lessonOnTheCommandLineContinuesInTheKeptVariant() throws IOException {
    answer(3, Phase.ASKING);
    var before = answers();
    quitAndStart();
    launch(before.seed() + 1, Phase.ASKING);
    assertThat(answers()).isEqualTo(before);
  }

  @Test
  void eachNewAttemptMovesEveryVariableOn() throws IOException {
    var key = lessons.key().orElseThrow();
    var first = variant();
    finish();
    quitAndStart();
    then(() -> lessons.retake(key), Phase.ASKING);
    assertThat(variant()).isEqualTo(after(first));
    assertThat(page()).isOne();
    for (int attempt = 0; attempt < 3; attempt++) {
      var before = variant();
      then(lessons::restart, Phase.ASKING);
      assertThat(variant()).isEqualTo(after(before));
    }
  }

  @Test
  void answersStayUntilTheNewAttemptHasOneOfItsOwn() throws IOException {
    var key = lessons.key().orElseThrow();
    finish();
    var homework = answers();
    then(lessons::restart, Phase.ASKING);
    lessons.skip();
    played.lab().until(() -> page() == 2 && played.phase() == Phase.ASKING);
    quitAndStart();
    then(() -> lessons.resume(key), Phase.FINISHED);
    assertThat(answers()).isEqualTo(homework);

    then(() -> lessons.retake(key), Phase.ASKING);
    assertThat(page()).as("the question that was skipped is not asked again").isEqualTo(2);
    answer(7, Phase.FINISHED);
    var retaken = answers();
    quitAndStart();
    then(() -> lessons.resume(key), Phase.FINISHED);
    assertThat(answers()).isEqualTo(retaken).isNotEqualTo(homework);
  }

  @Test
  void changedLessonStartsAgain() throws IOException {
    finish();
    quitAndStart();
    played.open(LESSON.replace("n1+3", "n1+5"), Phase.ASKING);
    assertDropped();
    assertThat(model.activity().attempts()).noneMatch(SavedAttempt::hasOwnWork);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"\"hints\"|\"tips\"", "\"99\"|\"x\"", "\"pages\" : [|\"pages\" : [7,"})
  void damagedAttemptCostsNothingElse(String intact, String damaged) throws IOException {
    finish();
    model.activity().solvedProblems().add("merge easy 1");
    quitAndStart(text -> text.replace(intact, damaged));
    assertThat(model.activity().solvedProblems()).containsExactly("merge easy 1");
    played.open(LESSON, Phase.ASKING);
    assertDropped();
  }

  @Test
  void continueLeadsOnIfTheFileIsGoneAndItsAnswersStay() throws IOException {
    answer(3, Phase.ASKING);
    quitAndStart();
    var file = folder.resolve("small.yaml");
    Files.delete(file);
    lessons.study().proceed();
    played.lab().pulse();
    assertThat(lessons.study().planProperty().get().next()).isInstanceOf(Next.InTopic.class);
    assertThat(model.notices().shown())
        .extracting(Notice::text)
        .containsExactly(Texts.of(Lessons.class).get("lesson.gone", file));
    played.open(LESSON, Phase.ASKING);
    assertThat(page()).isEqualTo(2);
  }

  @Test
  void copyWithABundledIdSharesNothingWithTheBundledLesson() throws IOException {
    var id = Course.TOPICS.getFirst().lesson();
    lessons.close();
    played.lab().pulse();
    played.open(LESSON.replace("id: small", "id: " + id), Phase.ASKING);
    answer(3, Phase.ASKING);
    assertThat(lessons.unfinishedTitle(id)).isEmpty();
    answer(7, Phase.FINISHED);
    assertThat(lessons.bestScore(id)).isEmpty();
    assertThat(lessons.study().hasPassed(id)).isFalse();
  }

  @Test
  void lessonThatWasOnlyPresentedOpensOnItsFirstPage() throws IOException {
    present();
    quitAndStart();
    played.open(LESSON, Phase.ASKING);
    assertThat(page()).isOne();
  }

  private void present() {
    played
        .lab()
        .until(
            () -> {
              played.lab().sleep(Lessons.REVEAL_HOLD_NANOS);
              model.steps().next();
              return played.phase() == Phase.FINISHED;
            });
  }

  @Test
  void votesOfAClassAreNobodysAnswers() {
    var quiz =
        SmallLesson.of(
            "rule: pn, nodes: 2, topology: mesh, hop: 0 ms",
            """
            - say: {en: First.}
              do: [manual on, n1+3]
              ask: {form: number, answer: value(n1), reveal: {say: {en: So.}}}
            - say: {en: Second.}
              ask:
                form: choice
                vote: yes
                options:
                  - {text: {en: Three.}, right: value(n1) = 3}
                  - {text: {en: Four.}, right: value(n1) = 4}
                reveal: {say: {en: So.}}
            """);
    var id = Course.LESSONS.getFirst();
    var read = LessonFile.read(quiz.replace("id: small", "id: " + id), "quiz.yaml", 1);
    assertThat(read.problems()).noneMatch(Problem::isFatal);
    var before = model.activity().attempts();
    then(() -> lessons.start(read.lesson().orElseThrow()), Phase.ASKING);
    lessons.skip();
    played.lab().until(() -> page() == 2 && played.phase() == Phase.ASKING);
    lessons.askClass();
    lessons.votes().count(0, 12);
    lessons.reveal();
    turnPage(Phase.FINISHED);
    assertThat(model.activity().attempts()).isEqualTo(before);
    assertThat(lessons.bestScore(id)).isEmpty();
  }

  @Test
  void forgettingLeavesNothingOfTheStudent() throws IOException {
    lessons.assign(4, "Ada");
    then(() -> lessons.open(folder.resolve("small.yaml")), Phase.ASKING);
    lessons.answer().reasonProperty().set("Ada thinks so");
    answer(3, Phase.ASKING);
    lessons.handIn().studentProperty().set("Ada");
    lessons.study().askToForget();
    model.gate().confirmation().confirm();
    played.lab().pulse();
    assertThat(lessons.handIn().studentProperty().get()).isEmpty();
    assertThat(model.activity().attempts()).isEmpty();
    played.open(LESSON, Phase.ASKING);
    quitAndStart();
    assertThat(folder.resolve("settings.json")).content().doesNotContain("Ada");
  }
}
