package hearsay.ui.model.command;

import static hearsay.base.text.Wording.LAB;
import static hearsay.engine.crdt.Item.BREAD;
import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CartCommandsTest {
  @Test
  void comparedRulesGetTheSameUpdatesClocksAndTimestamps() throws IOException {
    try (var lab = start(Rule.LWW)) {
      var model = lab.model();
      model.choice().askFor(ComparisonVariant.of(Rule.OR_SET));
      lab.until(model.comparison()::isRunning);
      model.nodes().setClockOffset("n2", 10_000);
      lab.pulse();

      model.operations().operate("n1", new Operation.Add(MILK));
      settle(lab, 1);
      model.links().isolate("n1");
      lab.until(() -> model.gate().snapshots().stream().allMatch(now -> now.groups().size() == 2));
      model.operations().operate("n1", new Operation.Remove(MILK));
      model.operations().operate("n2", new Operation.Add(EGGS));
      lab.until(() -> model.gate().snapshots().stream().allMatch(now -> updates(now).size() == 3));
      model.links().healAll();
      settle(lab, 3);

      var left = model.gate().snapshots().getFirst();
      var right = model.gate().snapshots().getLast();
      assertThat(items(left, "n1")).containsExactly(MILK, EGGS);
      assertThat(items(right, "n1")).containsExactly(EGGS);
      assertThat(updates(right)).containsExactlyInAnyOrderElementsOf(updates(left));
      assertThat(right.node("n2").orElseThrow().clockOffsetMillis()).isEqualTo(10_000);
      lab.until(
          () -> model.comparison().differingProperty().get().equals(Set.of("n1", "n2", "n3")));
    }
  }

  @Test
  void concurrentAddsDifferentItemsOnTheOuterNodes() throws IOException {
    try (var lab = start(Rule.SIBLINGS)) {
      lab.model().operations().updateConcurrently(List.of("n3", "n1", "n2"));
      settle(lab, 2);

      assertThat(lab.model().gate().latest().cartLedger().entries())
          .allMatch(entry -> entry.seen().isEmpty())
          .map(entry -> entry.update().replica().name() + entry.update().operation())
          .containsExactlyInAnyOrder("n3+milk", "n2+eggs");
    }
  }

  @Test
  void digitKeysAddAndRemoveTheChosenItem() throws IOException {
    try (var lab = start(Rule.OR_SET)) {
      var operations = lab.model().operations();
      assertThat(operations.keyOperation(false)).isEqualTo(new Operation.Add(MILK));

      operations.nextKeyItem();
      operations.nextKeyItem();
      assertThat(operations.keyOperation(true)).isEqualTo(new Operation.Remove(BREAD));
      assertThat(lab.caption().text()).isEqualTo(LAB.text("keys.item", CartNames.item(BREAD)));

      operations.nextKeyItem();
      assertThat(operations.keyOperation(true)).isEqualTo(new Operation.Remove(MILK));

      operations.nextKeyItem();
      lab.model().choice().startOver(Rule.LWW);
      lab.until(() -> lab.now().rule().equals(Rule.LWW));
      assertThat(operations.keyOperation(false)).isEqualTo(new Operation.Add(MILK));
    }
  }

  @Test
  void warningNamesTheUpdatesThatOnlyOneNodeHas() throws IOException {
    try (var lab = start(Rule.OR_SET)) {
      var model = lab.model();
      model.operations().operate("n1", new Operation.Add(MILK));
      settle(lab, 1);
      model.links().isolate("n1");
      lab.until(() -> lab.now().groups().size() == 2);
      model.operations().operate("n1", new Operation.Add(EGGS));
      model.operations().operate("n1", new Operation.Remove(MILK));
      lab.until(() -> updates(lab.now()).size() == 3);

      var held =
          CartNames.operation(new Operation.Add(EGGS))
              + " "
              + CartNames.operation(new Operation.Remove(MILK));
      assertThat(model.nodes().heldOnlyBy("n1")).isEqualTo(LAB.text("held.alone", held, "n1"));
      assertThat(model.nodes().heldOnlyBy("n2")).isEmpty();
    }
  }

  @Test
  void backShowsTheCartBeforeTheLatestUpdate() throws IOException {
    try (var lab = start(Rule.OR_SET)) {
      lab.model().operations().operate("n1", new Operation.Add(MILK));
      settle(lab, 1);
      lab.model().operations().operate("n2", new Operation.Remove(MILK));
      settle(lab, 2);
      lab.until(() -> items(lab.now(), "n2").isEmpty());

      lab.model().steps().back();
      lab.pulse();

      assertThat(items(lab.now(), "n2")).containsExactly(MILK);
    }
  }

  @Test
  void readsRequireACounter() throws IOException {
    try (var lab = start(Rule.LWW)) {

      assertThat(lab.model().nodes().canRead()).isFalse();
    }
  }

  private static PulsedLab start(Rule rule) throws IOException {
    return new PulsedLab(new ClusterSettings(3, rule, Topology.MESH, 0, 1));
  }

  /// Waits until every node of every cluster has seen `count` updates.
  private static void settle(PulsedLab lab, int count) {
    lab.until(() ->
        lab.model().gate().snapshots().stream()
            .flatMap(now -> now.running().stream())
            .allMatch(node -> node.state().version().intValueExact() == count));
  }

  private static List<String> updates(ClusterSnapshot now) {
    return now.cartLedger().entries().stream()
        .map(entry -> entry.update())
        .map(update -> update.replica().name() + update.operation() + "@" + update.timeMillis())
        .toList();
  }

  private static Set<Item> items(ClusterSnapshot now, String node) {
    return ((CartState) now.node(node).orElseThrow().state()).items();
  }
}
