package hearsay.ui.model.lesson;

import static hearsay.base.text.Wording.SPEECH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEntry;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.Problem;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.vote.ClassVote;
import hearsay.ui.model.PlayedLesson;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.lesson.Lessons.View;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Lessons beside a real cluster, without any toolkit.
class LessonsTest {
  private static final String LESSON =
      SmallLesson.of(
          "rule: part0, nodes: 2, topology: mesh, hop: 0 ms",
          """
          - say: {en: Click.}
            unlock: [everything]
            turn:
              goal: "value(every) = 1"
              hints: [{en: One.}, {en: Two.}, {en: Three.}]
              solution: ["add 1 at n1"]
          - say: {en: And now?}
            ask:
              form: choice
              vote: yes
              options:
                - {text: {en: "1"}, right: "value(n1) = 1", because: {en: No.}, world: {rule: pn, do: [subtract 1 at n1]}}
                - {text: {en: "2"}, right: "value(n1) = 2", because: {en: Yes.}}
              reveal: {do: ["add 1 at n2"], until: "value(every) = 2", say: {en: See.}}
          """);

  @TempDir private Path directory;
  private PlayedLesson played;
  private PulsedLab lab;
  private Lessons lessons;

  @BeforeEach
  void start() throws IOException {
    played = new PlayedLesson(directory);
    lab = played.lab();
    lessons = played.lessons();
  }

  @AfterEach
  void stop() {
    played.close();
  }

  private void play() throws IOException {
    played.open(LESSON, Phase.TURN);
  }

  private void playToItsQuestion() throws IOException {
    play();
    lessons.solve();
    played.until(Phase.READY);
    lessons.next();
    played.until(Phase.ASKING);
  }

  @Test
  void aLessonBringsTheClusterThatItNeedsAndWaitsForWhatIsToBeDone() throws IOException {
    play();

    assertThat(lab.now().nodes()).hasSize(2);
    assertThat(lab.now().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(lessons.missingProperty().get()).isNotEmpty();

    lab.model().operations().operate("n2", 1);

    played.until(Phase.READY);
    assertThat(lessons.missingProperty().get()).isEmpty();
  }

  @Test
  void anAnswerIsLockedBeforeTheClusterGivesItsOwn() throws IOException {
    playToItsQuestion();

    lessons.next();
    assertThat(played.phase()).as("nothing was chosen yet").isEqualTo(Phase.ASKING);
    assertThat(lessons.answer().press(3)).isFalse();
    assertThat(lessons.answer().press(1)).isTrue();
    lessons.next();

    played.until(Phase.REVEALED);
    assertThat(lessons.answer().press(2)).as("too late").isFalse();
    var progress = played.view().progress();
    var outcome = progress.visits().getLast().outcome();
    assertThat(outcome.isRight()).isFalse();
    assertThat(outcome.key().right()).isEqualTo(new Value.Count(BigInteger.TWO));
  }

  @Test
  void anImpatientKeyDoesNotPassTheAnswerBy() throws IOException {
    answerWrongly();

    lessons.next();
    assertThat(played.phase()).isEqualTo(Phase.REVEALED);

    played.seeAnswer();
    lessons.next();
    assertThat(played.phase()).isEqualTo(Phase.FINISHED);
  }

  @Test
  void goingBackShowsTheClusterAsItWasAndForwardAsItIs() throws IOException {
    playToItsQuestion();
    lessons.answer().press(2);
    lessons.commit();
    played.until(Phase.REVEALED);

    lessons.back();
    lab.until(() -> lab.value("n1") == 1);
    assertThat(lab.model().timeline().isLive()).isFalse();

    lessons.next();
    lab.until(() -> lab.value("n1") == 2);
    assertThat(lab.model().timeline().isLive()).isTrue();
  }

  @Test
  void aLessonThatWasPutAwayIsTakenUpAgainWhereItWas() throws IOException {
    playToItsQuestion();

    lessons.toggle();
    lab.pulse();
    assertThat(lessons.viewProperty().get()).isEqualTo(new View.Closed());
    assertThat(lessons.isPlaying()).isFalse();

    lessons.toggle();
    assertThat(played.phase()).isEqualTo(Phase.ASKING);
  }

  @Test
  void whoPausedToThinkSeesTheAnswerAllTheSame() throws IOException {
    playToItsQuestion();
    lab.model().pace().togglePause();
    lab.until(() -> lab.now().isPaused());

    lessons.answer().press(1);
    lessons.commit();

    played.until(Phase.REVEALED);
  }

  @Test
  void aFileThatIsNoLessonChangesNothingAndSaysWhatIsWrong() throws IOException {
    var file = Files.writeString(directory.resolve("broken.yaml"), LESSON.replace("idea:", "ide:"));

    lessons.opener().open(file);

    lab.until(() -> !lab.model().notices().shown().isEmpty());
    assertThat(lab.model().notices().shown().getFirst().text()).contains("broken.yaml", "idea");
    assertThat(lessons.viewProperty().get()).isEqualTo(new View.Closed());
    assertThat(lab.now().nodes()).hasSize(3);
  }

  @Test
  void aHuntKeepsItsSecretUntilSomebodyHasNamedIt() throws IOException {
    lessons
        .opener()
        .open(
            Files.writeString(
                directory.resolve("small.yaml"), LESSON.replace("kind: lesson", "kind: hunt")));
    played.until(Phase.TURN);
    assertThat(new ShownPage(lessons.openView()).hidesSetup()).isTrue();

    lessons.solve();
    played.until(Phase.READY);
    lessons.next();
    played.until(Phase.ASKING);
    lessons.answer().press(1);
    lessons.commit();

    assertThat(new ShownPage(lessons.openView()).hidesSetup()).isFalse();
  }

  @Test
  void workThatALessonEndsCanBeBroughtBackAfterIt() throws IOException {
    lab.model().operations().operate("n1", 7);
    lab.until(() -> lab.value("n1") == 7);

    playToItsQuestion();
    lessons.opener().restart();
    played.until(Phase.TURN);
    assertThat(lab.caption().isShown()).isFalse();
    lessons.close();
    lab.pulse();

    for (int press = 0; press < 5; press++) {
      lab.model().steps().back();
      lab.pulse();
      if (lab.value("n1") == 7) {
        break;
      }
    }
    assertThat(lab.value("n1")).isEqualTo(7);
  }

  @Test
  void lessonWaitsBehindARecording() throws IOException {
    playToItsQuestion();
    lab.model().recordings().show(lab.model().recordings().current(), "talk");
    lab.until(lab.model().timeline()::isRecording);

    assertThat(lessons.answer().press(2)).isFalse();
    lessons.toggle();

    assertThat(played.phase()).isEqualTo(Phase.ASKING);
    assertThat(lab.model().timeline().isLive()).isTrue();
  }

  @Test
  void onceTheClusterHasAnsweredWhatIsRightIsMarkedNotWhatWasGuessed() throws IOException {
    answerWrongly();

    assertThat(lessons.answer().marked()).isEqualTo(new Value.Count(BigInteger.TWO));
  }

  @Test
  void whoStartsOverLeavesTheLesson() throws IOException {
    play();

    lab.model().choice().startOver();

    lab.until(() -> lessons.viewProperty().get() instanceof View.Closed);
  }

  @Test
  void aFileThatChangesIsReadAgainAndTheLastGoodVersionPlaysOn() throws IOException {
    play();
    var file = directory.resolve("small.yaml");
    var problems = lessons.reloader().problemsProperty();

    Files.writeString(file, LESSON.replace("say: {en: Click.}", "sai: {en: Click.}"));
    lab.sleep(LessonWatch.INTERVAL_NANOS);
    lab.until(() -> !problems.get().isEmpty());
    assertThat(problems.get().getFirst().place().line()).isEqualTo(11);
    assertThat(said()).isEqualTo("Click.");

    Files.writeString(file, LESSON.replace("say: {en: Click.}", "say: {en: Click now.}"));
    lab.sleep(LessonWatch.INTERVAL_NANOS);
    lab.until(() -> said().equals("Click now."));
    assertThat(problems.get()).noneMatch(Problem::isFatal);
    assertThat(played.phase()).isEqualTo(Phase.TURN);

    lessons.close();
    lab.pulse();
    assertThat(problems.get()).isEmpty();
  }

  private String said() {
    return lessons.viewProperty().get() instanceof View.Playing(var lesson, var progress)
        ? lesson.pages().get(progress.shownPage()).text().in("en")
        : "";
  }

  @Test
  void whoSeesNothingHearsEachPage() throws IOException {
    var heard = new ArrayList<String>();
    lab.model().announcer().lineProperty().subscribe(line -> heard.add(line));

    play();
    lessons.hint();
    lab.until(() -> heard.stream().anyMatch(line -> line.contains(SPEECH.text("hint", "One."))));

    assertThat(heard).anyMatch(line -> line.startsWith(SPEECH.text("page", 1, 2, "Click.")));
  }

  private void answerWrongly() throws IOException {
    playToItsQuestion();
    lessons.answer().press(1);
    lessons.commit();
    played.until(Phase.REVEALED);
  }

  private void showOtherWorld() {
    lessons.comparison().show(played.view(), ClassVote.NONE);
  }

  @Test
  @Tag("long")
  void whoeverWasWrongSeesTheWorldInWhichThatWouldBeRight() throws IOException {
    answerWrongly();

    showOtherWorld();
    lab.until(() -> lessons.comparison().shownProperty().get() != null);
    lab.pulse();

    var there = Objects.requireNonNull(lab.model().comparison().shownProperty().get());
    assertThat(there.snapshotProperty().get().rule()).isEqualTo(Rule.PN);
    assertThat(there.snapshotProperty().get().operations().value()).isEqualTo(BigInteger.ONE);
    assertThat(lab.now().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(lab.model().comparison().differingProperty().get()).contains("n1");
    var glow = new ArrayList<JournalEntry>();
    there.pulses().add(showing -> glow.addAll(showing.fresh()));
    there.timeline().backToLive();
    lab.pulse();
    assertThat(glow).as("at its end all has faded").isEmpty();

    lessons.comparison().leave();
    assertThat(lab.model().comparison().shownProperty().get()).isNull();
    assertThat(played.phase()).isEqualTo(Phase.REVEALED);
  }

  @Test
  void goingOnLeavesTheOtherWorld() throws IOException {
    answerWrongly();
    played.seeAnswer();
    showOtherWorld();
    lab.until(() -> lessons.comparison().shownProperty().get() != null);

    lessons.next();

    played.until(Phase.FINISHED);
    assertThat(lab.model().timeline().isLive()).isTrue();
  }

  @Test
  void whoeverGoesOnBeforeTheOtherWorldIsThereNeverEntersIt() throws IOException {
    answerWrongly();
    played.seeAnswer();
    showOtherWorld();

    lessons.next();

    lab.until(() -> lab.model().recordings().progressProperty().get().isEmpty());
    assertThat(played.phase()).isEqualTo(Phase.FINISHED);
    assertThat(lab.model().timeline().isLive()).isTrue();
  }

  @Test
  void thereIsNoOtherWorldForARightAnswer() throws IOException {
    playToItsQuestion();
    lessons.answer().press(2);
    lessons.commit();
    played.until(Phase.REVEALED);

    assertThat(lessons.comparison().find(played.view(), ClassVote.NONE)).isEmpty();
  }
}
