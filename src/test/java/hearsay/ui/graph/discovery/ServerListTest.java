package hearsay.ui.graph.discovery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.DiscoveryRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServerListTest {
  private static final String URL = "http://127.0.0.1:8000";

  private long millis = 1_000_000;
  private final Journal journal =
      new Journal(new Journal.Context(() -> 0, () -> millis, Runnable::run));

  @BeforeEach
  void registerTwoNodes() {
    journal.append(new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, false));
    journal.append(new JournalEvent.DiscoveryStarted(URL, true, Detail.NONE));
    for (int i = 1; i <= 2; i++) {
      var address = new PeerAddress("127.0.0.1", 7000 + i);
      var name = "n" + i;
      journal.append(
          new JournalEvent.NodeStarted(
              name, address, new ActorId(name, 1), PnCounter.empty(), false));
      contact(name, DiscoveryRequest.REGISTER);
    }
  }

  @Test
  void entryIsAsOldAsItsLastHeartbeat() {
    millis += 3_000;
    contact("n1", DiscoveryRequest.HEARTBEAT);
    contact("n2", DiscoveryRequest.PEERS);
    millis += 1_000;

    assertThat(entries()).containsExactly("n1 :7001 1", "n2 :7002 4");
  }

  @Test
  void crashedNodeAgesThenExpiresAndThenIsGone() {
    journal.append(new JournalEvent.NodeCrashed("n2"));

    assertThat(entriesAfter(9_000)).containsExactly("n1 :7001 0", "n2 :7002 9");
    assertThat(entriesAfter(1_000)).containsExactly("n1 :7001 0", "n2 :7002 expired");
    assertThat(entriesAfter(ServerList.EXPIRED_MILLIS)).containsExactly("n1 :7001 0");
  }

  @Test
  void restartedServerHasForgottenEverybody() {
    journal.append(new JournalEvent.DiscoveryStopped(URL));
    assertThat(entries()).isEmpty();

    journal.append(new JournalEvent.DiscoveryStarted(URL, true, Detail.NONE));
    contact("n2", DiscoveryRequest.REGISTER);
    assertThat(entries()).containsExactly("n2 :7002 0");
  }

  private List<String> entriesAfter(long more) {
    millis += more;
    contact("n1", DiscoveryRequest.HEARTBEAT);
    return entries();
  }

  private void contact(String node, DiscoveryRequest request) {
    journal.append(new JournalEvent.DiscoveryContacted(node, request, true, Detail.NONE));
  }

  private List<String> entries() {
    var now = journal.latest();
    var list = new ServerList(journal, now, requireNonNull(now.environment().discovery()));
    return ((ServerPanel) list.at(millis))
        .entries().stream()
            .map(it ->
                it.name() + " " + it.port() + " " + (it.isExpired() ? "expired" : it.ageSeconds()))
            .toList();
  }
}
