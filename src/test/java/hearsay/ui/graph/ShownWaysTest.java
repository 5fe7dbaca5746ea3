package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.flight.MessageEffect;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.link.LinkDegradation;
import hearsay.ui.graph.link.LinkLine;
import hearsay.ui.graph.model.CardForm;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.settings.DetailLevel;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShownWaysTest {
  private PulsedLab lab;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab();
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void aHuntShowsWhichLinkIsBadOnlyOnceSomebodyHasNamedOne() {
    var lessons = lab.model().lessons();
    lessons
        .opener()
        .start(LessonLibrary.open().find("dead-link", 1).orElseThrow().lesson().orElseThrow());
    lab.until(() -> isAsking() && isAnyLossy());

    assertThat(worn()).isEmpty();

    lessons
        .answer()
        .draftProperty()
        .set(new Value.UndirectedLink(now().links().keySet().iterator().next()));
    lessons.commit();
    assertThat(worn()).hasSize(1);
  }

  @Test
  void aHuntMarksLossesOnlyOnceSomebodyHasCounted() {
    var lost =
        List.of(new MessageEffect(MessageEffect.Kind.LOST, new Link("n1", "n2"), 1, "", 0, 0));
    var ways = shownWays();
    assertThat(ways.visibleEffects(lost, now())).isEqualTo(lost);

    var hunt = LessonLibrary.open().find("dead-link", 1).orElseThrow().lesson().orElseThrow();
    lab.model().lessons().opener().start(hunt);
    lab.until(this::isAsking);
    assertThat(ways.visibleEffects(lost, now())).isEmpty();

    lab.model().operations().operate("n1", 1);
    lab.until(() -> ways.visibleEffects(lost, now()).equals(lost));
  }

  @Test
  void aHuntBeginsWithoutThePanesThatWouldGiveItAway() {
    var level = lab.model().appearance().levelProperty();
    level.set(DetailLevel.EXPLORE);

    var hunt = LessonLibrary.open().find("which-rule", 1).orElseThrow().lesson().orElseThrow();
    lab.model().lessons().opener().start(hunt);

    assertThat(level.get()).isEqualTo(DetailLevel.LECTURE);
  }

  private CardPlan plan() {
    var size = TextSize.of(lab.model().appearance());
    return CardLayout.plan(
        1280, 650, now().nodes().keySet(), now().topology(), Map.of(), size, CardForm.COUNTER);
  }

  private ClusterSnapshot now() {
    return lab.model().snapshotProperty().get();
  }

  private boolean isAsking() {
    return lab.model().lessons().viewProperty().get() instanceof View.Playing(_, var progress)
        && progress.phase() == Phase.ASKING;
  }

  private boolean isAnyLossy() {
    return now().links().values().stream().anyMatch(link -> link.faults().loss() > 0);
  }

  /// The links that look as if something were wrong with them.
  private List<LinkLine> worn() {
    var now = now();
    var moment = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
    return DrawnLinks.of(now, plan(), shownWays().update(moment)).lines().stream()
        .filter(line -> !line.degradation().equals(LinkDegradation.NONE))
        .toList();
  }

  private BroadcastTreeDisplay shownWays() {
    var model = lab.model();
    return new BroadcastTreeDisplay(
        model.timeline(), model.operations(), model.selection(), model.presentation());
  }
}
