package hearsay.ui.model.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Topology;
import hearsay.journal.text.GossipText;
import hearsay.journal.verdict.Settling;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.teach.lesson.Page.Control;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GossipViewModelTest {
  private static final GossipMode PUSH = GossipMode.of(GossipStyle.PUSH);

  private PulsedLab lab;
  private LabViewModel model;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(ClusterSettings.of(5).withGossipMode(PUSH).withHost(new MemoryHost(1)));
    model = lab.model();
    lab.pulse();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void curvesOutlastStartOverAndFollowTheMomentShown() {
    update();
    press(model.run()::startOver);
    assertThat(lab.now().rounds().mode()).isEqualTo(PUSH);
    choose(GossipStyle.PULL);
    update();
    assertThat(styles()).containsExactly(GossipStyle.PUSH, GossipStyle.PULL);

    press(model.steps()::back);
    assertThat(styles()).containsExactly(GossipStyle.PUSH);
    IntStream.range(0, 3).forEach(_ -> press(model.steps()::back));
    assertThat(styles()).isEmpty();
  }

  @Test
  void anotherSizeIsACleanStartOnAMesh() {
    update();
    press(() -> model.choice().askForNodes(10));

    assertThat(lab.now().links()).hasSize(10 * 9);
    assertThat(lab.now().rounds().mode()).isEqualTo(PUSH);
    assertThat(lab.value("n1")).isZero();
    assertThat(styles()).isEmpty();
  }

  @Test
  void panelOpensWithRoundsAndStaysClosedOnceTheUserClosesIt() {
    assertThat(model.panes().gossipProperty().get()).isTrue();
    model.panes().gossipProperty().set(false);
    update();
    press(model.run()::startOver);

    assertThat(model.panes().gossipProperty().get()).isFalse();
  }

  @Test
  void resetAllClosesThePanelAndForgetsTheCurves() {
    update();
    press(model.run()::resetAll);
    assertThat(model.panes().gossipProperty().get()).isFalse();

    choose(GossipStyle.PULL);
    assertThat(styles()).isEmpty();
  }

  @Test
  void raceShowsBothCurves() {
    update();
    press(() -> model.choice().askFor(ComparisonVariant.of(GossipStyle.PULL)));

    assertThat(styles()).containsExactly(GossipStyle.PUSH, GossipStyle.PULL);
  }

  @Test
  void otherComparisonNamesItsSides() {
    press(() -> model.choice().askFor(ComparisonVariant.of(Topology.RING)));
    update();

    assertThat(model.gossip().curves())
        .extracting(ShownCurve::side)
        .containsExactly(model.comparison().mainTitle(), model.comparison().otherTitle());
  }

  @Test
  @Tag("long")
  void meansNeedAHealthyMesh() {
    lab.until(() -> model.gossip().means().isPresent());
    press(() -> model.links().isolate("n2"));
    assertThat(model.gossip().means()).isEmpty();
    press(model.links()::healAll);
    assertThat(model.gossip().means()).isPresent();
    press(() -> model.nodes().crash("n2"));
    assertThat(model.gossip().means()).isEmpty();
    press(() -> model.nodes().restart("n2"));
    press(() -> model.choice().shape().setTopology(Topology.RING));
    assertThat(model.gossip().means()).isEmpty();
  }

  @Test
  void storyOpensThePanelOnlyIfItHasRounds() throws StoryException {
    var later = Story.parse("nodes 3; crash n3; gossip pull");
    var never = Story.parse("n1+1");

    press(() -> model.storyPlayer().play(Lecture.of(never)));
    assertThat(model.panes().gossipProperty().get()).isFalse();
    press(() -> model.storyPlayer().play(Lecture.of(later)));
    assertThat(model.panes().gossipProperty().get()).isTrue();
  }

  @Test
  @Tag("long")
  void lessonHidesTheCurveDuringItsQuestionAndUnlocksTheStyleLater() {
    var lessons = model.lessons();
    lessons
        .opener()
        .start(LessonLibrary.open().find("when-to-stop", 1).orElseThrow().lesson().orElseThrow());
    lab.until(() -> lab.now().rounds().curve().filter(it -> it.rounds() == 3).isPresent());
    choose(GossipStyle.PULL);
    assertThat(lab.now().rounds().mode().stops()).isTrue();
    assertThat(styles()).containsExactly(GossipStyle.PUSH);

    turnPagesUntil(() -> model.presentation().hides(Concealed.CONCLUSIONS));
    assertThat(styles()).isEmpty();

    lessons.reveal();
    turnPagesUntil(() -> !model.nodes().isLocked(Control.GOSSIP));
    choose(GossipStyle.PULL);
    assertThat(model.gossip().curves().getLast().points().getLast().informed()).isEqualTo(30);
  }

  @Test
  @Tag("long")
  void lessonUsesItsOwnSeedAndGivesTheWindowsBack() {
    var lesson = LessonLibrary.open().find("push-and-pull", 1).orElseThrow().lesson().orElseThrow();
    long before = lab.now().rounds().seed();

    model.lessons().opener().start(lesson);
    lab.until(() -> lab.now().rounds().round() > 0);
    assertThat(lab.now().rounds().seed()).isEqualTo(lesson.setup().seed()).isNotEqualTo(before);

    model.lessons().close();
    lab.until(() -> lab.now().nodes().size() == 5);
    assertThat(lab.now().rounds().seed()).isEqualTo(before);
  }

  @Test
  void startOverNamesTheGossipThatStaysOn() {
    press(model.run()::startOver);

    assertThat(lab.caption().text()).contains(GossipText.of(PUSH));
  }

  private void turnPagesUntil(BooleanSupplier isThere) {
    lab.until(() -> {
      if (!isThere.getAsBoolean()) {
        model.lessons().next();
      }
      return isThere.getAsBoolean();
    });
  }

  private List<GossipStyle> styles() {
    return model.gossip().curves().stream().map(it -> it.modes().getFirst().style()).toList();
  }

  private void update() {
    press(() -> model.operations().operate("n1", 1));
  }

  private void choose(GossipStyle style) {
    press(() -> model.choice().gossip().changeMode(it -> it.withStyle(style)));
  }

  private void press(Runnable command) {
    command.run();
    lab.pulse();
    lab.until(() -> model.gate().snapshots().stream().allMatch(Settling::isSettled));
    lab.pulse();
  }
}
