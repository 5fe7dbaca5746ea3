package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.graph.GraphView;
import hearsay.ui.graph.link.LinkLine;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class LinksOnScreenTest {
  private static final Link LINK = new Link("n1", "n2");
  private static final String TIP = "#graph-tip";

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  private final LinkChecks checks = new LinkChecks(lab);

  static LongStream seeds() {
    return Seeds.from(1, 3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sweep.Sample(every = 3)
  void afterARandomSplitLinksAvoidCardsAndTakeTheirClicks(long seed) {
    var random = new Random(seed);
    var count = 5 + (int) (seed * 3 % 8);
    var topology = seed % 3 == 0 ? Topology.RING : Topology.MESH;
    lab.run(() -> lab.viewModel().choice().shape().setNodes(count));
    lab.untilSnapshot(now -> now.links().size() == count * (count - 1));
    lab.run(() -> lab.viewModel().choice().shape().setTopology(topology));
    lab.untilSnapshot(
        now -> now.links().size() == count * (topology == Topology.RING ? 2 : count - 1));
    checks.assertNoLinkCrossesACard();

    var side = random.ints(3, 1, count + 1).mapToObj(it -> "n" + it).collect(Collectors.toSet());
    lab.run(() -> lab.viewModel().links().makeSide(side));
    lab.untilSnapshot(now -> now.groups().size() > 1);

    for (var click = 0; click < 3; click++) {
      checks.assertNoLinkCrossesACard();
      var lines = checks.lines();
      var bent = lines.stream().filter(line -> !line.route().isStraight()).toList();
      var choice = bent.isEmpty() ? lines : bent;
      assertThat(checks.assertClickToggles(choice.get(random.nextInt(choice.size())).pair()))
          .isTrue();
    }
  }

  @Test
  void aTooltipGoesAtTheClickUntilThePointerMovesOn() {
    var middle = lab.middle(LINK);
    lab.robot().moveTo(lab.center("n1")).moveTo(middle);
    lab.until(() -> lab.isShown(TIP));

    lab.click(middle);
    lab.until(this::isDrawnCut);
    lab.robot().moveBy(1, 1);
    assertThat(lab.onFx(() -> lab.isShown(TIP))).isFalse();

    lab.robot().moveTo(middle.add(8, 6));
    lab.until(() -> lab.isShown(TIP));
  }

  @Test
  void aParkedPointerRaisesNoTooltipAfterAKey() {
    lab.robot().moveTo(lab.center("n1")).moveTo(lab.middle(LINK));
    lab.until(() -> lab.isShown(TIP));

    lab.robot().type(KeyCode.F12);
    lab.run(() -> lab.viewModel().links().cut(Set.of(LINK)));
    lab.until(this::isDrawnCut);

    assertThat(lab.onFx(() -> lab.isShown(TIP))).isFalse();
  }

  @Test
  void aLinkThatMovesUnderAParkedPointerRaisesNoTooltip() {
    var across = lab.middle(new Link("n2", "n5"));
    lab.run(() -> lab.viewModel().choice().shape().setTopology(Topology.RING));
    lab.until(() -> graph().links().lines().size() == 5 && !graph().areCardsMoving());
    lab.robot().moveTo(across);

    lab.run(() -> lab.viewModel().choice().shape().setTopology(Topology.MESH));
    lab.until(() -> lab.isShown(".hovered-link") && !graph().areCardsMoving());

    assertThat(lab.onFx(() -> lab.isShown(TIP))).isFalse();
  }

  private boolean isDrawnCut() {
    return graph().links().line(LINK).filter(LinkLine::isSevered).isPresent();
  }

  private GraphView graph() {
    return (GraphView) lab.node("#graph");
  }
}
