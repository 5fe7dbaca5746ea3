package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.text.GossipText;
import hearsay.run.Run;
import hearsay.run.Scene;
import hearsay.story.Story;
import hearsay.teach.practice.Handout;
import hearsay.ui.model.lesson.TeacherNotes;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.setup.ClusterChoice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The lists of steps and scenes, the clicker and the notes in a story with words.
class LectureStepsTest {
  private static final Texts TEXTS = Texts.of(Steps.class);
  private static final String LECTURE =
      """
      scene: n1's {0} _likes_
      nodes 3
      n1+1
      say: One like
      note: Point at n1's <b>card</b>
      say: Two more follow
      n2+1; n3+1
      scene:
      nodes 5; gossip push
      n1+1
      ask: How many rounds?
      round; round; round
      """;

  private Presenter user;

  @BeforeEach
  void start() throws IOException {
    user =
        new Presenter(
            new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1).withHost(new MemoryHost()));
    user.model.notes().toggle();
  }

  @AfterEach
  void close() {
    user.close();
  }

  @Test
  void listsOnlyTheCurrentSceneWithMarksForWords() {
    open(LECTURE, 2);

    assertThat(row()).isEqualTo("n1+1 SAY | SAY n2+1 n3+1");
    assertThat(user.list().chips()).map(user.list()::label).noneMatch(it -> it.contains("like"));
    assertThat(scenes().name(0)).isEqualTo("n1's {0} _likes_");
    assertThat(scenes().name(1)).contains(ClusterChoice.name(Rule.PN), "5");
  }

  @Test
  void theListEndsAtAQuestionUntilItIsAnswered() {
    open(LECTURE, 7);
    assertThat(row()).isEqualTo("n1+1 | ASK");
    user.next();
    assertThat(row()).isEqualTo("n1+1 ASK |");
    user.increment("n2");
    user.act(it -> it.pace().playRound());
    assertThat(row()).isEqualTo("n1+1 ASK (n2+1) (r1) |");
    user.act(it -> it.steps().returnToStory());
    user.next();
    assertThat(row()).isEqualTo("n1+1 ASK r1 | r2 r3");
  }

  @Test
  void improvisedStepsStandWhereTheyInterruptedTheStory() {
    open(LECTURE, 2);
    user.act(it -> it.gate().take(new Step.SetManual(false)));
    user.increment("n3");

    assertThat(row()).startsWith("n1+1 SAY (").endsWith("(n3+1) | SAY n2+1 n3+1");
    assertThat(page().next()).isEqualTo(TEXTS.get("notes.return"));
    click(2);
    assertThat(row()).endsWith(") | (n3+1) SAY n2+1 n3+1");
    assertThat(page().next()).isEqualTo("n3+1");

    user.act(it -> it.steps().returnToStory());
    assertThat(row()).isEqualTo("n1+1 SAY | SAY n2+1 n3+1");
    assertThat(scenes().isAside()).isFalse();
  }

  @Test
  void nextSkipsARefusedStepAsTheBarSays() {
    open("nodes 3; crash n2; n2+1; \nsay: After\nn1+1", 2);
    assertThat(user.model.presentation().get().words().orElseThrow().text())
        .matches(Texts.of(Presentation.class, "question").get("step.refused", ".*n2.*"));
    assertThat(page().next()).isEqualTo(TEXTS.get("notes.skip"));

    user.next();

    assertThat(user.model.presentation().get().words().orElseThrow().text()).startsWith("After");
  }

  @Test
  void nextSkipsARefusedStepOfACaptionAndPlaysTheRest() {
    open("nodes 3\ncaption: All\ncrash n2; n2+1; n1+1; n3+1\nsay: After", 1);
    assertThat(page().next()).isEqualTo(TEXTS.get("notes.skip"));

    user.next();

    assertThat(row()).endsWith("n1+1 n3+1 | SAY");
    assertThat(user.model.presentation().get().words().orElseThrow().text()).isEqualTo("All");
  }

  @ParameterizedTest
  @CsvSource({"heal everything, true", "'', false"})
  void aQuestionStaysOpenWhileTheUserImprovisesUnlessItEndsTheScene(String rest, boolean isOpen) {
    open("nodes 2; manual off; split n1 | n2; n1+1\nask: What is the total?\n" + rest, 3);

    user.increment("n2");

    assertThat(user.model.presentation().hides(Concealed.STATUS)).isEqualTo(isOpen);
  }

  @Test
  void predictionsWaitUntilTheLastChoicesAreMarked() {
    open("nodes 2\nask: Well?\nright: a\nwrong: b\nn1+1\nsay: So", 2);
    assertThat(user.model.presentation().hides(Concealed.PREDICTIONS)).isTrue();

    user.next();

    assertThat(user.model.presentation().hides(Concealed.PREDICTIONS)).isFalse();
  }

  @Test
  void returnsFromADetourScene() {
    open(LECTURE, 2);
    user.act(
        it -> it.choice().start(Scene.Kind.USER, it.choice().setupWith(Rule.VERSIONED), () -> {}));
    user.increment("n2");
    assertThat(row()).isEqualTo("(n2+1 > m1) |");

    user.act(it -> it.steps().returnToStory());

    assertThat(row()).isEqualTo("n1+1 SAY | SAY n2+1 n3+1");
  }

  @Test
  void jumpsToStepsWordsAndScenes() {
    open(LECTURE, 0);
    click(3);
    assertThat(user.values()).containsExactly(1L, 1L, 0L);
    click(1);
    assertThat(user.values()).containsExactly(1L, 0L, 0L);
    assertThat(user.model.presentation().get().words().orElseThrow().text()).isEqualTo("One like");
    user.act(it -> it.steps().goToScene(1));
    assertThat(scenes().index()).isEqualTo(1);
    assertThat(user.values()).hasSize(5).containsOnly(0L);
  }

  @Test
  void jumpsInAPlainRunAndInARecordingButNotInAProblem() throws Exception {
    List.of("n1", "n2", "n3").forEach(user::increment);
    click(0);
    assertThat(row()).isEqualTo("n1+1 | n2+1 n3+1");
    assertThat(scenes().isShown()).isFalse();
    assertThat(user.model.notes().storyProperty().get()).isEmpty();

    var session = new Recording(user.model.timeline().journal(), List.of(), Map.of(), 0);
    user.act(it -> it.timeline().showStart(Run.of(session, () -> "recording")));
    click(1);
    assertThat(user.values()).containsOnly(2L);

    var story = Story.parse("rule pn; n1+1; n1>n2; n2+1");
    var practice = user.model.study().practice();
    practice.open(Handout.of("problem", story, EventLabels.LAMPORT));
    user.act(_ -> practice.watch());
    click(1);
    assertThat(user.values()).containsOnly(0L);
  }

  @Test
  void quickPressesAllCountAndStopAtBothEnds() {
    open(LECTURE, 10);
    assertThat(row()).isEqualTo("n1+1 ASK r1 r2 | r3");
    pressQuickly(4, Steps::next);
    assertThat(row()).isEqualTo("n1+1 ASK r1 r2 r3 |");
    assertThat(page().next()).isEqualTo(TEXTS.get("notes.ended"));
    pressQuickly(10, Steps::back);
    assertThat(row()).isEqualTo("n1+1 SAY | SAY n2+1 n3+1");
    pressQuickly(5, Steps::back);
    user.next();
    assertThat(row()).isEqualTo("n1+1 | SAY SAY n2+1 n3+1");
  }

  @Test
  void backAtTheStartOfALectureIsUndoneByNextInAUsedWindow() {
    user.increment("n2");
    open(LECTURE, 0);

    pressQuickly(2, Steps::back);
    pressQuickly(2, Steps::next);

    assertThat(row()).isEqualTo("| n1+1 SAY SAY n2+1 n3+1");
  }

  @Test
  void theNotesForetellEveryPress() {
    open(LECTURE, 2);
    assertThat(page().note()).isEqualTo("Point at n1's <b>card</b>");
    var foretold = new ArrayList<String>();
    for (int press = 0; press < 10; press++) {
      foretold.add(page().next());
      user.next();
    }

    assertThat(foretold)
        .containsExactly(
            TEXTS.get("notes.say", "Two more follow"),
            "n2+1",
            "n3+1",
            TEXTS.get("notes.scene.untitled"),
            "n1+1",
            TEXTS.get("notes.ask", "How many rounds?"),
            GossipText.round(1),
            GossipText.round(2),
            GossipText.round(3),
            TEXTS.get("notes.end"));
  }

  @Test
  void concurrentStepsAreOnePressThatTheUserMayInterrupt() {
    open("nodes 3; manual off; n1+1; meanwhile n2+1\nsay: Both count", 0);
    user.next();
    user.back();
    assertThat(page().next()).isEqualTo("n1+1 · n2+1");
    user.act(it -> it.timeline().seek(it.timeline().run().steps().getLast().begin()));
    user.increment("n3");

    assertThat(row()).isEqualTo("n1+1 (n3+1) | n2+1 SAY");
  }

  private void open(String story, int presses) {
    user.open(story);
    pressQuickly(presses, Steps::next);
  }

  private void pressQuickly(int times, Consumer<Steps> key) {
    user.act(it -> Collections.nCopies(times, it.steps()).forEach(key));
  }

  private void click(int chip) {
    user.act(it -> it.steps().goTo(user.list().chips().get(chip)));
  }

  private SceneList scenes() {
    return user.model.steps().scenesProperty().get();
  }

  private TeacherNotes.StoryPage page() {
    return user.model.notes().storyProperty().get().orElseThrow();
  }

  /// Writes the chips with a bar at the moment shown, and improvised steps in brackets.
  private String row() {
    var list = user.list();
    var parts = new ArrayList<String>();
    for (var chip : list.chips()) {
      var round = list.rounds().get(chip.step());
      var label = round == null ? list.label(chip) : "r" + round;
      parts.add(
          switch (chip.kind()) {
            case STEP -> label;
            case IMPROVISED -> "(" + label + ")";
            case SAY, ANSWER, ASK -> chip.kind().name();
          });
    }
    parts.add((int) list.chips().stream().filter(Chip::isTaken).count(), "|");
    return String.join(" ", parts);
  }
}
