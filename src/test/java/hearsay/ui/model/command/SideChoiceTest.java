package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.Topology;
import hearsay.ui.model.command.SideChoice.Outcome;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SideChoiceTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  private final SideChoice choice =
      new SideChoice(
          Story.of(Rule.PN, Set.copyOf(Topology.RING.links(NODES, 1)), NODES.toArray(String[]::new))
              .snapshot());

  @Test
  void rangeFollowsTheNodeThatWasToggledLast() {
    choice.extendTo(3);
    choice.extendTo(4);
    choice.extendTo(0);
    assertThat(choice.side()).containsExactlyInAnyOrder("n1", "n2", "n3", "n4");

    choice.toggle(1);
    choice.extendTo(4);
    choice.extendTo(2);
    assertThat(choice.side()).containsExactlyInAnyOrder("n1", "n4");
  }

  @Test
  void outcomeDependsOnTheLinksOfThePickedNodes() {
    assertThat(choice.outcome()).isEqualTo(Outcome.NOTHING);
    choice.toggle(0);
    assertThat(choice.outcome()).isEqualTo(Outcome.ONE_SIDE);
    choice.toggle(2);
    assertThat(choice.outcome()).isEqualTo(Outcome.SEVERAL_SIDES);
    choice.toggle(1);
    assertThat(choice.outcome()).isEqualTo(Outcome.ONE_SIDE);
    assertThat(choice.cut().links()).hasSize(4);
    choice.extendTo(4);
    assertThat(choice.outcome()).isEqualTo(Outcome.NOTHING);
  }
}
