package hearsay.ui.model.race;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Topology;
import hearsay.journal.verdict.Settling;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.gossip.ShownCurve;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RacesTest {
  private static final Texts TEXTS = Texts.of(Races.class);
  private static final Texts CURVES = Texts.of(ShownCurve.class);

  private PulsedLab lab;
  private LabViewModel model;

  @BeforeEach
  void start() throws IOException {
    var push = GossipMode.of(GossipStyle.PUSH);
    lab = new PulsedLab(ClusterSettings.of(5).withGossipMode(push).withHost(new MemoryHost(1)));
    model = lab.model();
    lab.pulse();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void barAndWhyStateTheResultUntilTheNextStep() {
    raceAgainstPull();
    var result = result().orElseThrow();
    press(() -> model.verdict().whyShownProperty().set(true));

    assertThat(result.hasWon(result.right())).isTrue();
    assertThat(model.verdict().verdictProperty().get().text()).isEqualTo(result.text());
    assertThat(model.verdict().announcementProperty().get()).contains(result.line().text());
    assertThat(model.verdict().whyProperty().get().lines()).isEqualTo(result.explanation());

    press(() -> model.nodes().crash("n2"));
    assertThat(result()).isEmpty();
  }

  @Test
  void newRaceRunsOnFreshNodesAndEachSeedCountsOnce() {
    raceAgainstPull();
    long seed = shownSeed();
    assertThat(model.races().tally()).isEqualTo(TEXTS.get("wins", 1, "push", 0, "pull", 1));

    press(model.races()::startNew);
    var second = result().orElseThrow();
    var tally = model.races().tally();
    assertThat(shownSeed()).isNotEqualTo(seed);
    assertThat(lab.value("n5")).isOne();
    assertThat(lab.caption().isShown()).isFalse();
    assertThat(tally).startsWith(TEXTS.get("wins", 2, "#", 0, "", 0).split("#", -1)[0]);

    press(model.run()::startOver);
    update();
    assertThat(result()).contains(second);
    press(model.steps()::back);
    press(model.steps()::back);
    assertThat(model.races().tally()).isEqualTo(tally);

    press(() -> model.choice().askForNodes(10));
    assertThat(model.races().tally()).isEmpty();
  }

  @Test
  void afterBackStartOverRepeatsTheRaceShownAndNewRaceRepeatsNone() {
    update();
    long first = shownSeed();
    press(model.races()::startNew);
    long second = shownSeed();
    press(model.steps()::back);
    press(model.steps()::back);

    press(model.run()::startOver);
    assertThat(shownSeed()).isEqualTo(first);
    press(model.races()::startNew);
    assertThat(shownSeed()).isNotIn(first, second);
  }

  @Test
  void secondUpdateAndHealedFaultsGiveAResultButNoWin() {
    raceAgainstPull();
    update();
    assertThat(result().orElseThrow().left().finish().pushesOtherUpdates()).isTrue();

    press(() -> model.choice().askForNodes(10));
    press(() -> model.links().isolate("n2"));
    update();
    assertThat(result().orElseThrow().winner()).isEmpty();
    press(model.links()::healAll);
    assertThat(result().orElseThrow().speed()).isEqualTo(RaceResult.Speed.FAULTS);
    assertThat(model.races().tally()).isEmpty();
  }

  @Test
  void lostUpdateKeepsTheBar() {
    press(() -> model.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    press(() -> model.links().isolate("n2"));
    update();
    press(() -> model.operations().operate("n2", 1));
    press(model.links()::healAll);

    assertThat(result()).isEmpty();
  }

  @Test
  void savedStoryReplaysTheNewRace() throws IOException, StoryException {
    press(() -> model.choice().askForNodes(10));
    press(model.races()::startNew);
    var points = model.gossip().curves().getLast().points();
    press(model.editor()::open);
    var story = model.editor().text().textProperty().get();
    close();
    start();

    var saved = Lecture.parse(story);
    press(() -> model.storyPlayer().play(saved));

    press(model.steps()::next);

    assertThat(model.gossip().curves().getLast().points()).isEqualTo(points);
  }

  @Test
  void questionConcealsTheResultAndTheWins() throws StoryException {
    var story =
        Lecture.parse(
            "rule pn; nodes 5; seed 1; gossip push; manual off\n"
                + "ask: Who?\n"
                + "n1+1\n"
                + "ask: Sure?\n"
                + "say: Pull.");
    press(() -> model.storyPlayer().play(story));
    press(() -> model.choice().askFor(ComparisonVariant.of(GossipStyle.PULL)));
    for (int i = 0; i < 3; i++) {
      press(model.steps()::next);
    }

    assertThat(lab.value("n5")).isOne();
    assertThat(model.presentation().hides(Concealed.STATUS)).isTrue();
    assertThat(result()).isEmpty();
    assertThat(model.races().tally()).isEmpty();
    press(model.steps()::next);
    assertThat(result()).isPresent();
  }

  @Test
  void nextReturnsToTheStoryAfterANewRace() throws StoryException {
    var story =
        Lecture.parse(
            "rule pn; nodes 5; seed 9; gossip push; manual off\nsay: One.\nn1+1\nsay: Two.");
    press(() -> model.storyPlayer().play(story));
    press(model.races()::startNew);
    assertThat(shownSeed()).isNotEqualTo(9);

    press(model.steps()::next);

    assertThat(shownSeed()).isEqualTo(9);
  }

  @Test
  @Tag("long")
  void lessonRefusesANewRace() {
    var lesson = LessonLibrary.open().find("push-and-pull", 1).orElseThrow().lesson().orElseThrow();
    model.lessons().opener().start(lesson);
    lab.until(() -> lab.now().rounds().round() > 0);

    press(model.races()::startNew);

    assertThat(shownSeed()).isEqualTo(lesson.setup().seed());
  }

  @Test
  void labelsNameWhatDiffersBetweenCurvesOfOneStyle() {
    press(() -> model.choice().askForNodes(10));
    update();
    long seed = shownSeed();
    press(model.races()::startNew);
    assertThat(model.gossip().curves())
        .extracting(ShownCurve::side)
        .containsExactly(CURVES.get("seed", seed), CURVES.get("seed", seed + 1));
    assertThat(model.races().tally()).isNotEmpty();

    update();
    assertThat(model.gossip().curves().getLast().side()).endsWith(CURVES.get("update", 2));

    press(() -> model.choice().askForNodes(6));
    update();
    press(model.run()::startOver);
    press(() -> model.choice().shape().setTopology(Topology.RING));
    update();
    assertThat(model.gossip().curves())
        .extracting(ShownCurve::side)
        .containsExactly(ClusterChoice.name(Topology.MESH), ClusterChoice.name(Topology.RING));
  }

  private Optional<RaceResult> result() {
    return model.races().resultProperty().get();
  }

  private long shownSeed() {
    return model.snapshotProperty().get().rounds().seed();
  }

  private void raceAgainstPull() {
    press(() -> model.choice().askFor(ComparisonVariant.of(GossipStyle.PULL)));
    update();
  }

  private void update() {
    press(() -> model.operations().operate("n1", 1));
  }

  private void press(Runnable command) {
    command.run();
    lab.pulse();
    lab.until(
        () -> !model.isBusy() && model.gate().snapshots().stream().allMatch(Settling::isSettled));
    lab.pulse();
    lab.pulse();
  }
}
