package hearsay.ui.model.command;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PlayedLesson;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.SmallLesson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a lesson hands over, and when, beside a real cluster.
class HandoverTest {
  private static final String LESSON =
      SmallLesson.of(
          "rule: pn, nodes: 3, topology: mesh, hop: 0 ms",
          """
          - say: {en: Look.}
            do: [add 1 at n1]
            until: value(every) = 1
          - say: {en: Cut.}
            unlock: [cut]
            turn:
              goal: cut(n1, n2)
              hints: [{en: One.}, {en: Two.}, {en: Three.}]
              solution: [cut n1-n2]
          - say: {en: Yours.}
          """);

  private static final Link LINK = new Link("n1", "n2");

  @TempDir private Path directory;
  private PlayedLesson played;
  private PulsedLab lab;
  private LabViewModel model;

  @BeforeEach
  void start() throws IOException {
    played = new PlayedLesson(directory);
    lab = played.lab();
    model = lab.model();
    played.open(LESSON, Phase.READY);
  }

  @AfterEach
  void stop() {
    played.close();
  }

  /// All that a command could change.
  private List<Object> cluster() {
    var now = lab.now();
    var nodes = now.nodes().values().stream();
    var links = now.links().values().stream();
    return List.of(
        now.topology(),
        nodes
            .map(node -> node.name() + node.lifecycle() + node.state().asCounter().value())
            .toList(),
        links.map(link -> link.link() + ": " + link.faults()).toList());
  }

  private void isRefused(Runnable command) {
    var before = cluster();
    model.captions().clear();
    command.run();
    lab.pulse();
    assertThat(lab.caption().text()).isEqualTo(LAB.text("later"));
    assertThat(cluster()).isEqualTo(before);
    assertThat(model.lessons().isPlaying()).isTrue();
  }

  private boolean isCut() {
    return lab.now().link(LINK).orElseThrow().faults().isSevered();
  }

  @Test
  void whatNoPageHasUnlockedDoesNothingWhereverItIsAskedFor() {
    isRefused(() -> model.operations().operate("n2", 1));
    isRefused(() -> model.operations().arm("n2", 1));
    isRefused(() -> model.links().toggle(LINK));
    isRefused(() -> model.links().toggleDirection(LINK));
    isRefused(() -> model.links().cut(Set.of(LINK)));
    isRefused(() -> model.links().isolate("n1"));
    isRefused(() -> model.links().apply(model.partitions().halves().cut()));
    isRefused(() -> model.links().applyFaults((_, _) -> LinkFaults.SEVERED, "Cut"));
    isRefused(() -> model.nodes().crash("n1"));
    isRefused(() -> model.nodes().remove("n1"));
    isRefused(() -> model.choice().shape().addOne());
    isRefused(() -> model.choice().shape().setTopology(Topology.RING));
    isRefused(() -> model.choice().startOver());
    isRefused(() -> model.choice().askForLog(true));
    isRefused(() -> model.amnesia().toggle());
    assertThat(model.gate().confirmation().questionProperty().get()).isEmpty();
  }

  @Test
  void toStartOverInALessonIsToBeginItAgainAndIsAskedFirst() {
    model.lessons().next();
    played.until(Phase.TURN);

    model.run().startOver();
    lab.pulse();
    assertThat(model.gate().confirmation().questionProperty().get())
        .startsWith(LAB.text("lesson.again"));
    assertThat(played.view().progress().shownPage()).isEqualTo(1);

    model.gate().confirmation().confirm();
    played.until(Phase.READY);
    assertThat(played.view().progress().visits()).hasSize(1);
  }

  @Test
  void thePaceAndThePauseAreFreeAtAnyPage() {
    model.pace().togglePause();

    lab.until(() -> lab.now().isPaused());
  }

  @Test
  void whoeverCanCutCanHeal() {
    model.lessons().next();
    played.until(Phase.TURN);

    model.links().toggle(LINK);
    lab.until(this::isCut);
    model.links().toggle(LINK);
    lab.until(() -> !isCut());

    isRefused(() -> model.operations().operate("n1", 1));
  }

  private void playWithAQuestion() throws IOException {
    var question =
        "- {say: {en: Later.}, ask: {form: number, answer: value(n1), reveal: {until: settled, say:"
            + " {en: So.}}}}";
    model.lessons().close();
    played.open(
        LESSON.replace("- say: {en: Yours.}", question + "\n  - say: {en: Yours.}"), Phase.READY);
  }

  @Test
  void aCutThatAQuestionIsAboutStaysUntilItIsAnswered() throws IOException {
    playWithAQuestion();
    model.lessons().next();
    played.until(Phase.TURN);
    model.links().toggle(LINK);
    played.until(Phase.READY);

    model.steps().back();
    lab.pulse();
    model.steps().next();
    lab.pulse();
    assertThat(isCut()).isTrue();
    model.lessons().next();
    played.until(Phase.ASKING);
    isRefused(model.links()::healAll);

    model.lessons().reveal();
    played.until(Phase.REVEALED);
    model.links().healAll();
    lab.until(() -> !isCut());
  }

  @Test
  void aLessonBeginsAgainIfItsQuestionWasMeddledWithWhileItWasPutAway() throws IOException {
    playWithAQuestion();
    model.lessons().toggle();
    model.lessons().toggle();
    assertThat(played.phase()).as("nothing was done").isEqualTo(Phase.READY);

    model.lessons().toggle();
    model.operations().operate("n2", 5);
    lab.until(() -> lab.value("n1") == 6);
    model.lessons().toggle();

    lab.until(() -> lab.caption().text().endsWith(LAB.text("lesson.meddled")));
    played.until(Phase.READY);
    assertThat(lab.value("n1")).isEqualTo(1);
  }

  @Test
  void aGoalIsNotReachedByWhatWasLockedWhileTheLessonWasPutAway() {
    model.lessons().next();
    played.until(Phase.TURN);

    model.lessons().toggle();
    model.nodes().crash("n3");
    lab.until(() -> lab.now().running().size() == 2);
    model.lessons().toggle();

    lab.until(() -> lab.caption().text().endsWith(LAB.text("lesson.meddled")));
  }

  @Test
  void anEarlierPageIsShownWithItsOwnClusterThoughALaterOneStartedOver() throws IOException {
    model.lessons().close();
    played.open(LESSON.replace("unlock: [cut]", "do: [start over]"), Phase.READY);
    model.lessons().next();
    played.until(Phase.TURN);

    model.lessons().back();
    lab.until(() -> model.timeline().isRecording() && lab.value("n1") == 1);

    model.lessons().next();
    lab.until(() -> model.timeline().isLive() && lab.value("n1") == 0);
  }

  @Test
  void whoeverCanOnlyHealHealsALinkByAClickThatIsCutOneWay() throws IOException {
    model.lessons().close();
    played.open(LESSON.replace("do: [", "unlock: [heal]\n    do: [cut n1->n2, "), Phase.READY);

    model.links().toggle(LINK);

    lab.until(() -> !isCut());
    isRefused(() -> model.links().toggle(LINK));
  }

  @Test
  void theLessonItselfIsNeverLockedAndLeavesEverythingFreeOnItsLastPage() {
    model.lessons().next();
    played.until(Phase.TURN);
    model.lessons().solve();
    played.until(Phase.READY);
    assertThat(isCut()).isTrue();

    model.lessons().next();
    played.until(Phase.READY);
    model.operations().operate("n3", 1);
    lab.until(() -> lab.value("n2") == 2);

    model.choice().startOver();
    lab.until(() -> !model.lessons().isPlaying());
  }

  @Test
  void whoLeavesALessonHasTheWholeCluster() {
    model.lessons().close();

    model.operations().operate("n1", 1);

    lab.until(() -> lab.value("n3") == 2);
  }
}
