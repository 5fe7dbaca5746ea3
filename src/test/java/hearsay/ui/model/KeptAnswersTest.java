package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.story.FileKind;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.Problem;
import hearsay.teach.lesson.grade.ProgressTable;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.grade.SavedProgress;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.vote.ClassVote;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.PracticeTopic;
import hearsay.ui.model.lesson.Attempts.KeptFile;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.StudyPlan.Next;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.SettingsFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
    start();
    played.open(LESSON, Phase.ASKING);
  }

  private SettingsFile settings() {
    return new SettingsFile(folder.resolve("settings.json"));
  }

  private void start() throws IOException {
    played = new PlayedLesson(folder);
    model = played.lab().model();
    lessons = played.lessons();
    model.work().openAndRead(settings().openWork());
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
    model.study().practice().open(PracticeTopic.VECTOR, Difficulty.EASY, "1", 1);
    lab.pulse();
    model.study().practice().watch();
    lab.pulse();
    model.steps().next();
    lab.pulse();
  }

  @Test
  void watchingLeavesTheSummaryAndItsAnswers() {
    finish();
    var before = answers();
    watch();
    model.study().practice().open();
    model.study().practice().close();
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
    model.study().practice().close();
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
        named(
            "another lesson", it -> it.lessons().opener().start(LessonDriver.builtIn("one-click"))),
        named("reset", it -> it.run().resetAll()),
        named("story", it -> TypedStory.open(it, "n1+1")),
        named("new cluster", it -> it.choice().startDefault()),
        named("rule", it -> it.choice().startOver(Rule.OR_SET)),
        named("comparison", it -> it.choice().askFor(it.comparison().variants().getFirst())));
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
          lessons.opener().resume(key);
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
    played.close();
    start();
    played.open(LESSON, Phase.REVEALED);
    assertThat(answers().pages().get(1).result()).isEqualTo(SavedAnswers.Result.CORRECT);
  }

  private void quitAndStart() throws IOException {
    played.lab().pulse();
    assertThat(mayQuit()).isTrue();
    played.close();
    start();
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

  @Test
  void continueReturnsToAFileAfterItsLastAnswer() throws IOException {
    answer(99, Phase.ASKING);
    var before = answers();
    quitAndStart();
    assertThat(lessons.opener().attempts().files())
        .containsExactly(new KeptFile(folder.resolve("small.yaml").toString(), "Small"));
    then(model.study()::proceed, Phase.ASKING);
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
  void bundledLessonThatWasOnlyOpenedKeepsItsVariant() throws IOException {
    var id = Course.TOPICS.get(1).lesson();
    lessons.opener().resume(id);
    played.lab().until(() -> lessons.key().equals(Optional.of(id)) && isWaitingForStudent());
    var lesson = played.view().lesson();

    quitAndStart();
    assertThat(lessons.opener().attempts().unfinishedTitle(id))
        .contains(lessons.text(lesson.title()));
    lessons.opener().resume(id);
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
    lessons.opener().open(folder.resolve("small.yaml"));
    played.lab().until(this::isWaitingForStudent);
    assertThat(page()).isOne();
  }

  private boolean isWaitingForStudent() {
    played.lab().sleep(Lessons.REVEAL_HOLD_NANOS);
    return played.phase() != null && !played.phase().isWaiting();
  }

  @Test
  void finishedHomeworkWritesTheSameFileInALaterWindow() throws IOException {
    lessons.opener().assign(4, "Ada");
    then(() -> lessons.opener().open(folder.resolve("small.yaml")), Phase.ASKING);
    lessons.answer().reasonProperty().set("Çünkü \"so\"");
    finish();
    var before = savedFile();
    quitAndStart();
    played.open(LESSON, Phase.FINISHED);
    assertThat(savedFile()).isEqualTo(before).contains("Seed: 4 (--seed Ada)", "Çünkü");
    then(lessons.opener()::restart, Phase.ASKING);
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
    lessons.opener().assign(seed, "student " + seed);
    launch(seed, phase);
  }

  private void launch(long seed, Phase phase) {
    var file = folder.resolve("small.yaml");
    var lesson = LessonFile.read(file, seed).lesson().orElseThrow();
    then(() -> lessons.opener().play(lesson, file, seed), phase);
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
    then(() -> lessons.opener().resume(key), Phase.FINISHED);
    then(lessons.opener()::restart, Phase.ASKING);
    assertThat(variant()).isEqualTo(after(first));
    assertThat(page()).isOne();
    for (int attempt = 0; attempt < 3; attempt++) {
      var before = variant();
      then(lessons.opener()::restart, Phase.ASKING);
      assertThat(variant()).isEqualTo(after(before));
    }
  }

  @Test
  void answersStayUntilTheNewAttemptHasOneOfItsOwn() throws IOException {
    var key = lessons.key().orElseThrow();
    finish();
    var homework = answers();
    then(lessons.opener()::restart, Phase.ASKING);
    lessons.skip();
    played.lab().until(() -> page() == 2 && played.phase() == Phase.ASKING);
    quitAndStart();
    then(() -> lessons.opener().resume(key), Phase.FINISHED);
    assertThat(answers()).isEqualTo(homework);

    then(lessons.opener()::restart, Phase.ASKING);
    answer(3, Phase.ASKING);
    answer(7, Phase.FINISHED);
    var retaken = answers();
    quitAndStart();
    then(() -> lessons.opener().resume(key), Phase.FINISHED);
    assertThat(answers()).isEqualTo(retaken).isNotEqualTo(homework);
  }

  @Test
  void correctedWordKeepsTheAnswers() throws IOException {
    finish();
    var before = answers().pages();
    quitAndStart();
    played.open(LESSON.replace("Second.", "Secondly."), Phase.FINISHED);
    assertThat(answers().pages()).isEqualTo(before);
    assertThat(played.view().lesson().pages().getLast().text().in("en")).isEqualTo("Secondly.");
    assertThat(model.study().progress("").attempts()).hasSize(1);
    assertThat(lessons.opener().attempts().atEarlierVersions()).isEmpty();
  }

  @Test
  void answersToAChangedLessonCanStillBeOpenedAndHandedIn() throws IOException {
    finish();
    var homework = answers();
    quitAndStart();
    played.open(LESSON.replace("n1+3", "n1+5"), Phase.ASKING);
    assertThat(page()).isOne();
    then(model.notices().shown().getLast().action(), Phase.FINISHED);
    assertThat(answers()).isEqualTo(homework);

    then(lessons.opener()::restart, Phase.ASKING);
    answer(5, Phase.ASKING);
    quitAndStart();
    assertThat(model.study().progress("").attempts())
        .extracting(SavedProgress.Attempt::answers)
        .contains(homework)
        .hasSize(2);
    then(
        () ->
            lessons
                .opener()
                .openEarlier(lessons.opener().attempts().atEarlierVersions().getFirst()),
        Phase.FINISHED);
    assertThat(answers()).isEqualTo(homework);

    quitAndStart();
    played.open(LESSON, Phase.FINISHED);
    assertThat(answers()).as("with the old file").isEqualTo(homework);
  }

  @Test
  @Tag("long")
  void editWhileTheLessonIsOpenCostsNoAnswer() throws IOException {
    finish();
    var homework = answers();
    played.write(
        LESSON.substring(0, LESSON.indexOf("  - say: {en: Second.}"))
            + LESSON.substring(LESSON.indexOf("claims:")));
    played.lab().until(() -> isWaitingForStudent() && played.view().lesson().pages().size() == 1);
    played.write(LESSON);
    played.lab().until(() -> isWaitingForStudent() && played.view().lesson().pages().size() == 2);
    quitAndStart();
    assertThat(model.study().progress("").attempts())
        .extracting(SavedProgress.Attempt::answers)
        .contains(homework);
  }

  @Test
  void turningAPageInAnOldWindowReplacesNothing() throws IOException {
    answer(3, Phase.ASKING);
    try (var old = played) {
      start();
      played.open(LESSON, Phase.ASKING);
      answer(7, Phase.FINISHED);
      var homework = answers();

      old.lessons().skip();
      old.until(Phase.FINISHED);
      old.close();
      quitAndStart();

      played.open(LESSON, Phase.FINISHED);
      assertThat(answers()).isEqualTo(homework);
    }
  }

  @Test
  void continueReturnsToALessonFromTheCommandLine() throws IOException {
    forget();
    quitAndStart();
    assertThat(model.study().isUnderWay()).isFalse();
    launch(5, Phase.ASKING);
    answer(3, Phase.ASKING);
    quitAndStart();
    assertThat(model.study().isUnderWay()).isTrue();
    then(model.study()::proceed, Phase.ASKING);
    assertThat(page()).isEqualTo(2);
  }

  @Test
  void progressFileIsGradedAndBringsForgottenAnswersBack() throws IOException {
    lessons.answer().reasonProperty().set("Çünkü\nHearsay work, format 1");
    finish();
    var homework = answers();
    var file = Files.createDirectory(folder.resolve("class")).resolve("progress.txt");
    var isSaved = new AtomicBoolean();
    lessons.handIn().studentProperty().set("Ada");
    model.progressFiles().save((_, then) -> then.accept(file), () -> isSaved.set(true));
    played.lab().until(isSaved::get);
    Files.writeString(file, Files.readString(file).replace("\n", "\r\n"), StandardCharsets.UTF_16);

    var table = ProgressTable.of(file.getParent(), List.of(Course.TOPICS.getFirst().id()));
    assertThat(table.rows()).singleElement().satisfies(row -> assertThat(row).startsWith("Ada"));
    assertThat(table.warnings()).isEmpty();
    assertThat(FileKind.of(file)).isEqualTo(FileKind.PROGRESS);

    forget();
    model.progressFiles().load(file).run();
    assertThat(model.notices().shown()).isEmpty();
    quitAndStart();
    played.open(LESSON, Phase.FINISHED);
    assertThat(answers()).isEqualTo(homework);
  }

  @Test
  void failedSaveIsShownAndSpokenAndACopyBringsTheAnswersBack() throws IOException {
    played.close();
    var store = settings().workFolder();
    Files.move(store, folder.resolve("unplugged"));
    Files.writeString(store, "A file is in the folder's way.");
    start();
    var said = new ArrayList<String>();
    model.announcer().lineProperty().subscribe((_, line) -> said.add(line));
    played.open(LESSON, Phase.ASKING);
    assertThat(model.notices().shown()).as("before there is anything to lose").isEmpty();
    answer(3, Phase.ASKING);
    var homework = answers();
    var notice = model.notices().shown().getLast();
    assertThat(said).anyMatch(it -> it.contains(notice.text()));

    var copy = folder.resolve("progress.txt");
    model.modes().setDialogs((_, then) -> then.accept(copy));
    var hasQuit = new AtomicBoolean();
    assertThat(model.run().mayQuit(() -> hasQuit.set(true))).isFalse();
    played.lab().until(() -> !prompt().isEmpty());
    assertThat(hasQuit).isFalse();
    model.gate().confirmation().confirm();
    played.lab().until(hasQuit::get);

    played.close();
    Files.delete(store);
    start();
    model.progressFiles().load(copy).run();
    quitAndStart();
    then(model.study()::proceed, Phase.ASKING);
    assertThat(answers()).isEqualTo(homework);
  }

  @Test
  void continueLeadsOnIfTheFileIsGoneAndItsAnswersStay() throws IOException {
    answer(3, Phase.ASKING);
    quitAndStart();
    var file = folder.resolve("small.yaml");
    Files.delete(file);
    model.study().proceed();
    played.lab().pulse();
    assertThat(model.study().planProperty().get().next()).isInstanceOf(Next.InTopic.class);
    assertThat(model.notices().shown())
        .extracting(Notice::text)
        .startsWith(Texts.of(Lessons.class).get("lesson.gone", file));
    then(model.notices().shown().getLast().action(), Phase.ASKING);
    assertThat(page()).isEqualTo(2);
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
    assertThat(lessons.opener().attempts().unfinishedTitle(id)).isEmpty();
    answer(7, Phase.FINISHED);
    assertThat(model.work().get().bestScore(id)).isEmpty();
    assertThat(model.work().get().hasPassed(id)).isFalse();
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
        .until(() -> {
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
    var before = model.work().get().attempts().toList();
    then(() -> lessons.opener().start(read.lesson().orElseThrow()), Phase.ASKING);
    lessons.skip();
    played.lab().until(() -> page() == 2 && played.phase() == Phase.ASKING);
    lessons.askClass();
    lessons.votes().count(0, 12);
    lessons.reveal();
    turnPage(Phase.FINISHED);
    assertThat(model.work().get().attempts()).isEqualTo(before);
    assertThat(model.work().get().bestScore(id)).isEmpty();
  }

  @Test
  void forgettingLeavesNothingOfTheStudent() throws IOException {
    lessons.opener().assign(4, "Ada");
    then(() -> lessons.opener().open(folder.resolve("small.yaml")), Phase.ASKING);
    lessons.answer().reasonProperty().set("Ada thinks so");
    answer(3, Phase.ASKING);
    lessons.handIn().studentProperty().set("Ada");
    try (var other = played) {
      Files.writeString(folder.resolve("settings.json.bad"), "Ada");
      start();
      Files.writeString(
          settings().path(), "{\"activity\": {\"solvedProblems\": [\"merge easy Ada\"]}}");
      forget();
      other.lab().model().work().refresh();
      other.lab().until(() -> !other.lessons().isOpen());
      assertThat(other.lessons().handIn().studentProperty().get()).isEmpty();
      assertThat(other.lab().model().work().get().entries()).isEmpty();
      other.open(LESSON, Phase.ASKING);
    }
    quitAndStart();
    try (var files = Files.walk(folder)) {
      assertThat(files.filter(Files::isRegularFile))
          .allSatisfy(it -> assertThat(it).content().doesNotContain("Ada"));
    }
  }

  private void forget() {
    model.study().askToForget();
    model.gate().confirmation().confirm();
    played.lab().until(() -> !model.work().hasJob());
    assertThat(model.work().get().entries()).isEmpty();
  }
}
