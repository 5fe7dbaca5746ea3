package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.WholeState;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.CustomWorld;
import java.util.List;
import org.junit.jupiter.api.Test;

class CustomBadgeTest {
  @Test
  void counterShowsItsValueAndWhereThereIsRoomItsState() {
    var world = new CustomWorld(2, Math::max).increment("n1").increment("n2").merge("n2", "n1");

    assertThat(lines(world.state("n1"), Replicas.MAX_ROW_ENTRIES))
        .containsExactly("1", "Counter( total=…");
    assertThat(lines(world.state("n1"), 1)).containsExactly("1");
  }

  @Test
  void cartShowsItsItemsAndItsState() {
    var cart = CustomWorld.growingCart(2).play("n1+milk").state("n1");

    assertThat(lines(cart, Replicas.MAX_ROW_ENTRIES))
        .containsExactly(CartNames.item(Item.MILK), "{milk}");
  }

  private static List<String> lines(WholeState state, int maxCells) {
    return MessageContent.of(
            Message.Whole.push(state), Replicas.of(ClusterSnapshot.EMPTY), maxCells)
        .cells()
        .stream()
        .map(cell -> cell.figure() + cell.label())
        .toList();
  }
}
