package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionOffersTest {
  /// As they stand in a circle, which is not the order of their names.
  private static final List<String> AROUND = List.of("n1", "n5", "n2", "n7", "n3", "n6", "n4");

  @Test
  void groupsAtRandomAreNeighboursOnTheScreen() {
    var journal = new Journal(() -> 0);
    journal.append(new JournalEvent.ClusterStarted(Rule.PN, "mesh", 1, 1, false));
    var places = new HashMap<String, Recording.Position>();
    for (var node : AROUND) {
      var address = new PeerAddress("127.0.0.1", 20_000 + places.size());
      journal.append(
          new JournalEvent.NodeStarted(
              node, address, new ActorId(node, 1), PnCounter.empty(), false));
      var angle = 2 * Math.PI * places.size() / AROUND.size();
      places.put(
          node, new Recording.Position(0.5 + Math.cos(angle) / 2, 0.5 + Math.sin(angle) / 2));
    }
    journal.append(new JournalEvent.TopologyChanged("mesh", Topology.MESH.links(AROUND, 1)));
    var offers = new PartitionOffers(journal::latest, 1);
    offers.setPositionSource(() -> places);

    for (var draw = 0; draw < 50; draw++) {
      var cut = offers.random().cut();

      var borders =
          IntStream.range(0, AROUND.size())
              .mapToObj(i -> new Link(AROUND.get(i), AROUND.get((i + 1) % AROUND.size())))
              .filter(cut.links()::contains)
              .count();
      var groups =
          AROUND.stream()
              .map(node ->
                  AROUND.stream()
                      .filter(other ->
                          other.equals(node) || !cut.links().contains(new Link(node, other)))
                      .toList())
              .distinct()
              .count();
      assertThat(borders).isEqualTo(groups).isBetween(2L, 3L);
    }
  }

  @Test
  void firstOfAnEvenRingIsInTheLeftHalfThoughTheOneBelowStandsAHairFurtherLeft() {
    var offers = new PartitionOffers(Story.of(Rule.PN, "n1", "n2", "n3", "n4")::snapshot, 1);
    offers.setPositionSource(() ->
        Map.of(
            "n1", new Recording.Position(0.5, 0),
            "n2", new Recording.Position(1, 0.5),
            "n3", new Recording.Position(0.498, 1),
            "n4", new Recording.Position(0, 0.5)));

    assertThat(offers.leftToRight()).containsExactly("n4", "n1", "n3", "n2");
  }

  @ParameterizedTest
  @CsvSource({"9", "10"})
  void nineNodesAreOfferedForIsolationAndAllForASide(int nodes) {
    var names = IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i).toArray(String[]::new);
    var offers = new PartitionOffers(Story.of(Rule.PN, names)::snapshot, 1);

    assertThat(offers.isolations()).hasSize(9);
    assertThat(offers.choice().titles()).hasSize(nodes);
  }
}
