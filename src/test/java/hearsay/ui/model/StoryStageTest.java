package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Wording;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.verdict.Settling;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.ui.model.gossip.ShownCurve;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.presentation.Concealed;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the bar and the chart show at the presses of a story.
class StoryStageTest {
  private static final String GOSSIP =
      """
      scene: Push
      rule pn; nodes 6; seed 1; gossip push; manual off; n1+1
      scene: Interlude
      board: log n
      scene: Larger
      rule pn; nodes 9; seed 2; gossip push; manual off; n1+1
      scene: Pull
      rule pn; nodes 6; seed 3; gossip pull; manual off; n1+1
      scene: Ring
      rule pn; nodes 6; topology ring; seed 4; gossip push; manual off; n1+1
      """;

  private PulsedLab lab;
  private LabViewModel model;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(ClusterSettings.of(2).withHost(new MemoryHost(1)));
    model = lab.model();
    lab.pulse();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          rule pn; nodes 3; manual off; cut n1-n3 ~ The link n1–n3 is cut ~
          rule pn; nodes 2; manual off; split n1 | n2; n1+1; n2+2 ~ n2 applied +2 ~
          rule pn; nodes 2; manual off; split n1 | n2; heal everything ~ All links are healed ~
          rule versioned; nodes 2; n1+1>m1; n2+1>m2; m1>n2 ~ n2 received m1 from n1 ~ n2 still shows 1
          rule pn; nodes 2; n1+1>m1; keep m1; read at n2 ~ A client reads from n2 ~ n2 read 0 from the local replica
          rule pn; nodes 3; consistency majority; manual off; split n1 | n2 n3; n1+2 ~ n1 applied +2 ~ n1’s write timed out with 1 of 2 confirmations
          rule pn; nodes 6; gossip push; n1+1; round ~ Round 1: 2 of 6 nodes up to date ~
          rule pn; nodes 5; manual off; crash n2; meanwhile crash n3 ~ n2 and n3 crashed ~
          """)
  void theStepBeforeAQuestionIsToldWithoutAVerdict(String story, String headline, String line)
      throws StoryException {
    open(story + "\nask: Well?");
    while (!model.presentation().hides(Concealed.STATUS)) {
      press(model.steps()::next);
    }
    lab.until(() -> lab.now().requests().waiting().isEmpty());
    lab.pulse();

    assertThat(model.presentation().get().words()).isEmpty();
    assertThat(model.presentation().hides(Concealed.PROGRESS)).isFalse();
    assertThat(bar().text()).isEqualTo(headline);
    assertThat(bar().detail()).isEqualTo(line == null ? "" : line);
    assertThat(bar().kind()).isEqualTo(Kind.REMARK);
    assertThat(model.verdict().totalsProperty().get()).isEmpty();
    assertThat(model.verdict().hiddenProperty().get()).as("Why? is locked").isTrue();
  }

  @Test
  void aClockIsWorkedOutBeforeTheNextQuestion() throws StoryException {
    open("rule pn; names Ana Ben\nshow diagram lamport\nAna>m1=a\nm1>Ben=b\nask: Well?");
    next(2);

    assertThat(bar().text()).endsWith("max(0, 1) + 1 = 2");
  }

  @Test
  void aDiagramAloneIsToldEventByEventAndWithoutValues() throws StoryException {
    open("rule pn; names Ana Ben\nshow diagram\nAna>m1=a\nAna=b\nm1>Ben=c");
    for (var name : List.of("a", "b", "c")) {
      next(1);
      assertThat(bar().detail()).isEqualTo(Wording.CLOCKS.text("clock.named", name));
    }
    assertThat(bar().text()).isEqualTo(Wording.CLOCKS.text("clock.receives", "Ben", "m1"));
  }

  @Test
  void crashesInARowAreAllNamedUntilAnotherStepFollows() throws StoryException {
    open("rule pn; nodes 6; gossip push; crash n2; meanwhile crash n3; round; crash n4");
    next(1);
    assertThat(bar().detail()).isEqualTo(Wording.LAB.text("crashed", "n2 and n3"));
    next(2);
    assertThat(bar().detail()).isEqualTo(Wording.LAB.text("crashed", "n4"));
  }

  @ParameterizedTest
  @CsvSource({"2, Larger", "3, Pull", "4, Ring"})
  void aSceneThatIsGivenAloneHasTheCurveThatDiffersInOneRespect(int scene, String title)
      throws StoryException {
    open(GOSSIP);
    next(1);
    var first = model.gossip().curves().getFirst();
    open(GOSSIP + "\n");
    press(() -> model.steps().goToScene(scene));
    assertThat(model.gossip().curves()).containsExactly(first);

    next(1);
    assertThat(model.gossip().curves()).extracting(ShownCurve::side).containsExactly("Push", title);
  }

  @Test
  void aCurveCountsOnlyTheSurvivorsOfACrash() throws StoryException {
    open("rule pn; nodes 6; gossip push; n1+1; round; crash n1");
    next(3);

    assertThat(model.gossip().curves().getLast().result()).startsWith("1/5");
  }

  private VerdictText bar() {
    return model.verdict().verdictProperty().get();
  }

  private void open(String text) throws StoryException {
    var lecture = Lecture.parse(text);
    press(() -> model.storyPlayer().play(lecture));
  }

  private void next(int presses) {
    for (int press = 0; press < presses; press++) {
      press(model.steps()::next);
    }
  }

  private void press(Runnable command) {
    command.run();
    lab.pulse();
    lab.until(() ->
        model.gate().snapshots().stream().allMatch(Settling::isSettled)
            && !model.gossip().isWaiting());
    lab.pulse();
  }
}
