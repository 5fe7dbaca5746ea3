package hearsay.ui.graph.discovery;

import static hearsay.base.text.Wording.GRAPH;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.JournalEvent.DiscoveryRequest;
import hearsay.ui.graph.GraphWorld;
import org.junit.jupiter.api.Test;

class ServerModelTest {
  @Test
  void serverSaysWhereItIsAndWhoIsRegistered() {
    var server = server(GraphWorld.mesh(3).discovery(true).register("n1", "n2"));

    assertThat(server.state()).isEqualTo(ServerModel.State.RUNNING);
    assertThat(server.address()).isEqualTo("127.0.0.1:8000");
    assertThat(server.registered()).containsExactlyInAnyOrder("n1", "n2");
    assertThat(server.registeredText()).isEqualTo(GRAPH.text("server.registered", "2"));
  }

  @Test
  void stoppedServerKnowsNobody() {
    var server = server(GraphWorld.mesh(2).discovery(true).register("n1", "n2").stopDiscovery());

    assertThat(server.isStopped()).isTrue();
    assertThat(server.registeredText()).isEqualTo(GRAPH.text("server.registered", "0"));
    assertThat(server.accessibleText()).contains(GRAPH.text("server.stopped"));
  }

  @Test
  void heartbeatsRepopulateAServerThatWasStartedAgain() {
    var world = GraphWorld.mesh(2).discovery(true).register("n1", "n2").stopDiscovery();

    world.discovery(true);
    assertThat(server(world).registered()).isEmpty();

    world
        .contact("n1", DiscoveryRequest.HEARTBEAT, false, "unknown here: registers again")
        .register("n1");
    assertThat(server(world).registered()).containsExactly("n1");
  }

  @Test
  void serverOfSomebodyElseIsNotOursToStop() {
    var server = server(GraphWorld.mesh(1).discovery(false).register("n1"));

    assertThat(server.state()).isEqualTo(ServerModel.State.EXTERNAL);
  }

  @Test
  void ofAServerElsewhereThatAnswersNobodyNoOldCountIsShown() {
    var world = GraphWorld.mesh(2).discovery(false).register("n1", "n2");

    world.contact("n1", DiscoveryRequest.PEERS, false, "refused");
    assertThat(server(world).registeredText()).isEqualTo(GRAPH.text("server.registered", "2"));

    world.contact("n2", DiscoveryRequest.PEERS, false, "refused");
    assertThat(server(world).registeredText()).isEqualTo(GRAPH.text("server.silent"));
    assertThat(server(world).registered()).isEmpty();
  }

  @Test
  void aServerIsNotBlamedForTheSilenceOfCrashedNodes() {
    var world = GraphWorld.mesh(1).discovery(false).register("n1").crash("n1");

    assertThat(server(world).registeredText()).isEqualTo(GRAPH.text("server.registered", "0"));
  }

  @Test
  void refusedAndCrashedNodesAreNotRegistered() {
    var world = GraphWorld.mesh(3).discovery(true).register("n1", "n3");

    world.contact("n2", DiscoveryRequest.REGISTER, false, "503: full").crash("n3");

    assertThat(server(world).registered()).containsExactly("n1");
  }

  private static ServerModel server(GraphWorld world) {
    return ServerModel.of(requireNonNull(world.snapshot().environment().discovery()));
  }
}
