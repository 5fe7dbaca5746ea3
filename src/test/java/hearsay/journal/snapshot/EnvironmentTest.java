package hearsay.journal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.DiscoveryRequest;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class EnvironmentTest {
  private static final String URL = "http://127.0.0.1:8000";

  private final Story story = Story.of(Rule.PN, "n1", "n2");

  private Environment environment() {
    return story.snapshot().environment();
  }

  private DiscoverySnapshot discovery() {
    return Objects.requireNonNull(environment().discovery());
  }

  private void contact(String node, DiscoveryRequest errand, boolean isOk) {
    story.happens(
        new JournalEvent.DiscoveryContacted(node, errand, isOk, Detail.literal("said so")));
  }

  private void register(String... nodes) {
    story.happens(new JournalEvent.DiscoveryStarted(URL, true, Detail.NONE));
    for (var node : nodes) {
      contact(node, DiscoveryRequest.REGISTER, true);
    }
  }

  @Test
  void aClusterHasLogsAndAmnesiaAsItSays() {
    assertThat(environment()).isEqualTo(Environment.NONE);

    story.happens(new JournalEvent.AmnesiaChanged(true));
    assertThat(environment().isAmnesiac()).isTrue();

    story.happens(new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, true));
    assertThat(environment())
        .isEqualTo(
            new Environment(true, false, null, null, null, null, null, null, null, null, null));
  }

  @Test
  void aClusterSaysWhichLawItBreaks() {
    story.happens(
        new JournalEvent.ClusterStarted(
            Rule.PN, "mesh", 0, 1, true, InjectedBug.EARLY_ACK, null, null, null));
    assertThat(environment().bug()).isEqualTo(InjectedBug.EARLY_ACK);

    story.happens(new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, false));
    assertThat(environment().bug()).isEqualTo(InjectedBug.NONE);
  }

  @Test
  void aNodeIsRegisteredOnceTheServerSaysSo() {
    register("n1");
    contact("n2", DiscoveryRequest.REGISTER, false);

    assertThat(discovery().registeredNodes()).hasSize(1);
    assertThat(discovery().contacts().get("n2").isOk()).isFalse();
    assertThat(discovery().contacts().get("n1").atNanos()).isPositive();
  }

  @Test
  void whatPeersItGotDoesNotTellWhetherItIsRegistered() {
    register("n1");
    contact("n1", DiscoveryRequest.PEERS, false);
    contact("n2", DiscoveryRequest.PEERS, true);

    assertThat(discovery().contacts().get("n1").isRegistered()).isTrue();
    assertThat(discovery().contacts().get("n2").isRegistered()).isFalse();
  }

  @Test
  void aHeartbeatThatIsNotAnsweredWellEndsARegistrationAndTheNextBeginsIt() {
    register("n1");

    contact("n1", DiscoveryRequest.HEARTBEAT, false);
    assertThat(discovery().registeredNodes()).isEmpty();

    contact("n1", DiscoveryRequest.HEARTBEAT, true);
    assertThat(discovery().registeredNodes()).hasSize(1);

    contact("n1", DiscoveryRequest.DEREGISTER, true);
    assertThat(discovery().registeredNodes()).isEmpty();
  }

  @Test
  void aStoppedServerKnowsNobodyAndARestartedOneIsEmpty() {
    register("n1", "n2");

    story.happens(new JournalEvent.DiscoveryStopped(URL));
    assertThat(discovery().isRunning()).isFalse();
    assertThat(discovery().registeredNodes()).isEmpty();

    story.happens(new JournalEvent.DiscoveryStarted(URL, true, Detail.NONE));
    assertThat(discovery().isRunning()).isTrue();
    assertThat(discovery().registeredNodes()).isEmpty();
    assertThat(discovery().contacts()).containsOnlyKeys("n1", "n2");
  }

  @Test
  void aCrashedNodesRegistrationLapsesAndARemovedNodeHasNone() {
    register("n1", "n2");

    story.crash("n1").remove("n2");
    contact("n1", DiscoveryRequest.HEARTBEAT, true);
    contact("n2", DiscoveryRequest.DEREGISTER, true);

    assertThat(discovery().contacts()).containsOnlyKeys("n1");
    assertThat(discovery().contacts().get("n1").isRegistered()).isFalse();
    assertThat(discovery().contacts().get("n1").detail()).isEqualTo(Detail.of("discovery.crashed"));
  }

  @Test
  void aForeignNodeIsKnownWhileItIsOnTheList() {
    var stranger = new PeerAddress("127.0.0.1", 9_001);
    var name = stranger.toString();
    register("n1");
    story.happens(
        new JournalEvent.NodeStarted(
            name, stranger, new ActorId(name, 0), PnCounter.empty(), true));

    story.happens(new JournalEvent.DiscoveryListed(name, true));
    assertThat(discovery().registeredNodes()).containsExactlyInAnyOrder("n1", name);
    assertThat(discovery().contacts()).as("we heard none of its exchanges").doesNotContainKey(name);

    story.happens(new JournalEvent.DiscoveryListed(name, false));
    assertThat(discovery().registeredNodes()).hasSize(1);
  }

  @Test
  void aListEndsWithItsServerAndANameWithItsNode() {
    var stranger = new PeerAddress("127.0.0.1", 9_001);
    var name = stranger.toString();
    register("n1");
    story.happens(
        new JournalEvent.NodeStarted(
            name, stranger, new ActorId(name, 0), PnCounter.empty(), true));

    story.happens(new JournalEvent.DiscoveryListed(name, true));
    story.happens(new JournalEvent.DiscoveryStopped(URL));
    assertThat(discovery().listed()).isEmpty();

    story.happens(new JournalEvent.DiscoveryStarted(URL, true, Detail.NONE));
    story.happens(new JournalEvent.DiscoveryListed(name, true)).remove(name);
    assertThat(discovery().listed()).isEmpty();

    story.happens(new JournalEvent.DiscoveryListed(name, true));
    assertThat(discovery().listed()).as("it is not in the picture").isEmpty();
  }

  @Test
  void aWarningAboutNoNodeIsOnNoCard() {
    var before = story.snapshot().nodes();

    story.happens(new JournalEvent.Warned("", Detail.literal("no discovery")));

    assertThat(story.snapshot().nodes()).isEqualTo(before);
  }

  @Test
  void withoutAServerNobodyHasContactsWithIt() {
    contact("n1", DiscoveryRequest.REGISTER, true);
    story.happens(new JournalEvent.DiscoveryStopped(URL));

    assertThat(environment().discovery()).isNull();
  }
}
