package hearsay.ui.model.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.snapshot.SpreadCurve;
import hearsay.journal.text.GossipText;
import hearsay.story.GossipNotation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.pcollections.TreePVector;

class ShownCurveTest {
  private static final int NODES = 5;

  /// Each round is written as the nodes that are up to date after it, and its mode.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 pull; 1 pull                                   | 2 | [pull]
          2 push; 5 push; 5 push                           | 2 | [push]
          2 pull; 5 pull; 5 push stop after 1              | 2 | [pull]
          5 push stop after 1; 5 push stop after 1         | 2 | [push stop after 1]
          2 push stop after 1; 2 push stop after 2         | 1 | [push stop after 1]
          2 push stop after 1; 2 push stop after 1; 5 pull | 3 | [push stop after 1, pull]
          2 push; 2 pull; 4 push                           | 3 | [push, pull, push]
          """)
  void curveIsNamedAfterTheRoundsThatSpreadItsUpdate(String rounds, int kept, String modes) {
    var curve = ShownCurve.of(curve(rounds.split("; ", -1)), GossipMode.TREE);

    assertThat(curve.rounds()).isEqualTo(kept);
    assertThat(curve.modes()).hasToString(modes);
    assertThat(curve.label())
        .startsWith(GossipText.of(curve.modes().getFirst()))
        .endsWith(GossipText.of(curve.modes().getLast()));
  }

  @Test
  void curveWithoutARoundIsNamedAfterTheNextOne() {
    var pull = GossipMode.of(GossipStyle.PULL);

    assertThat(ShownCurve.of(curve(), pull).modes()).containsExactly(pull);
  }

  private static SpreadCurve curve(String... rounds) {
    var points =
        TreePVector.singleton(
            new SpreadCurve.Point(GossipMode.of(GossipStyle.PUSH_PULL), 1, NODES, 0, 0, 0));
    for (var round : rounds) {
      var parts = round.split(" ", 2);
      int calls = points.size();
      points =
          points.plus(
              new SpreadCurve.Point(
                  GossipNotation.parse(parts[1]),
                  Integer.parseInt(parts[0]),
                  NODES,
                  calls,
                  0,
                  calls));
    }
    return new SpreadCurve(0, points);
  }
}
