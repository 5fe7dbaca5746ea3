package hearsay.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ForeignNodesTest {
  private static final PeerAddress OWN = new PeerAddress("127.0.0.1", 1);
  private static final PeerAddress STRANGER = new PeerAddress("10.0.0.7", 7_000);
  private static final String NAME = "10.0.0.7:7000";
  private static final long LATER = 2 * ExternalNodes.ABSENCE_NANOS;

  private final Journal journal = new Journal(() -> 0);
  private final NodeAddresses names = new NodeAddresses();
  private final ExternalNodes foreign =
      new ExternalNodes(names, journal, Rule.PN, PnCounter.empty());

  /// Who came and went.
  private List<JournalEvent> events() {
    return journal.read(0, Integer.MAX_VALUE).stream()
        .map(JournalEntry::event)
        .filter(event -> !(event instanceof JournalEvent.LinkFaultsChanged))
        .filter(event -> !(event instanceof JournalEvent.DiscoveryListed))
        .toList();
  }

  @Test
  void aNodeIsIntroducedOnceHoweverManyConnectionsItOpens() {
    foreign.opened(-1, STRANGER, "n1");
    foreign.opened(-2, STRANGER, "n1");

    assertThat(events())
        .singleElement()
        .isInstanceOfSatisfying(
            JournalEvent.NodeStarted.class,
            started -> {
              assertThat(started.node()).isEqualTo("10.0.0.7:7000");
              assertThat(started.isExternal()).isTrue();
            });
  }

  @Test
  void aNodeGoesSomeSecondsAfterItsLastConnectionEnded() {
    foreign.opened(-1, STRANGER, "n1");
    foreign.opened(-2, STRANGER, "n1");
    foreign.ended(-1, STRANGER, 0);
    foreign.removeDeparted(LATER, link -> false);
    assertThat(foreign.isPresent(STRANGER)).isTrue();

    foreign.ended(-2, STRANGER, LATER);
    foreign.removeDeparted(LATER + ExternalNodes.ABSENCE_NANOS, link -> false);
    assertThat(foreign.isPresent(STRANGER)).isTrue();
    foreign.removeDeparted(LATER + ExternalNodes.ABSENCE_NANOS + 1, link -> false);

    assertThat(foreign.isPresent(STRANGER)).isFalse();
    assertThat(events()).hasSize(2).endsWith(new JournalEvent.NodeRemoved("10.0.0.7:7000"));
  }

  @Test
  void aNodeThatDialsAgainInTimeStays() {
    foreign.opened(-1, STRANGER, "n1");
    foreign.ended(-1, STRANGER, 0);
    foreign.opened(-2, STRANGER, "n1");

    foreign.removeDeparted(LATER, link -> false);

    assertThat(events()).hasSize(1);
  }

  @Test
  void whoPretendsToBeANodeOfThisClusterIsNotIntroduced() {
    names.add(OWN, "n1");

    foreign.opened(-1, OWN, "n1");
    foreign.ended(-1, OWN, 0);
    foreign.removeDeparted(LATER, link -> false);

    assertThat(events()).isEmpty();
  }

  @Test
  void thereIsRoomForSoManyUntilOneGoes() {
    for (var port = 1; port <= 4_096; port++) {
      foreign.opened(-port, new PeerAddress("10.0.0.7", port), "n1");
    }
    assertThat(events())
        .hasSize(ExternalNodes.MAX + 1)
        .endsWith(new JournalEvent.Warned("", Detail.of("foreign.many", "512")));

    foreign.ended(-1, new PeerAddress("10.0.0.7", 1), 0);
    foreign.removeDeparted(LATER, link -> false);
    foreign.opened(-9_999, STRANGER, "n1");

    assertThat(foreign.isPresent(STRANGER)).isTrue();
  }

  @Test
  void itIsLinkedBothWaysWithTheNodesItDials() {
    foreign.opened(-1, STRANGER, "n1");
    foreign.opened(-2, STRANGER, "n1");
    foreign.opened(-3, STRANGER, "n2");

    var snapshot = ClusterFold.apply(ClusterSnapshot.EMPTY, journal.read(0, Integer.MAX_VALUE));
    assertThat(foreign.links())
        .containsExactlyInAnyOrder(
            new Link("n1", NAME), new Link(NAME, "n1"), new Link("n2", NAME), new Link(NAME, "n2"));
    assertThat(foreign.neighbours("n2")).containsExactly(STRANGER);
    assertThat(foreign.takeNewLinks())
        .extracting(ExternalNodes.NewLink::local)
        .containsExactly("n1", "n2");
    assertThat(foreign.takeNewLinks()).isEmpty();
    assertThat(snapshot.node(NAME).orElseThrow().isExternal()).isTrue();
  }

  @Test
  void whoIsListedIsPresentBeforeItSpeaksAndStaysForAsLongAsItIsListed() {
    foreign.listed(List.of(STRANGER), 0);
    foreign.removeDeparted(LATER, link -> false);
    assertThat(foreign.listed()).containsExactly(STRANGER);

    foreign.listed(List.of(), LATER);
    foreign.removeDeparted(LATER + ExternalNodes.ABSENCE_NANOS, link -> false);
    assertThat(foreign.isPresent(STRANGER)).isTrue();
    foreign.removeDeparted(LATER + ExternalNodes.ABSENCE_NANOS + 1, link -> false);

    assertThat(foreign.isPresent(STRANGER)).isFalse();
  }

  @Test
  void whatTheListSaysIsToldWhenItChangesAndAgainByANewServer() {
    foreign.listed(List.of(STRANGER), 0);
    foreign.listed(List.of(STRANGER), 1);
    assertThat(told()).containsExactly(true);

    foreign.listed(List.of(), 2);
    foreign.listed(List.of(STRANGER), 3);
    assertThat(told()).containsExactly(true, false, true);

    foreign.forgetList();
    foreign.listed(List.of(STRANGER), 4);
    assertThat(told()).containsExactly(true, false, true, true);
  }

  private List<Boolean> told() {
    return journal.read(0, Integer.MAX_VALUE).stream()
        .map(JournalEntry::event)
        .filter(JournalEvent.DiscoveryListed.class::isInstance)
        .map(event -> ((JournalEvent.DiscoveryListed) event).isListed())
        .toList();
  }

  @Test
  void whoIsOnTheListNoMoreStaysWhileItIsHeard() {
    foreign.listed(List.of(STRANGER), 0);
    foreign.opened(-1, STRANGER, "n1");
    foreign.listed(List.of(), 0);

    foreign.removeDeparted(LATER, link -> false);

    assertThat(foreign.isPresent(STRANGER)).isTrue();
  }

  @Test
  void whoIsCutOffStaysAsNobodyCanTellWhetherItHasGone() {
    foreign.opened(-1, STRANGER, "n1");
    foreign.ended(-1, STRANGER, 0);

    foreign.removeDeparted(LATER, new Link(NAME, "n1")::equals);
    assertThat(foreign.isPresent(STRANGER)).isTrue();

    assertThat(foreign.removeDeparted(LATER, link -> false))
        .containsExactly(new ExternalNodes.Departure(STRANGER, Set.of("n1")));
  }

  @Test
  void anOwnNodeOnTheListIsNoStrangerByWhateverName() {
    names.add(OWN, "n1");

    foreign.listed(List.of(OWN, new PeerAddress("localhost", 1), new PeerAddress("::1", 1)), 0);

    assertThat(events()).isEmpty();
  }

  @Test
  void aNodeOfOursThatIsRemovedTakesItsLinksAlong() {
    foreign.opened(-1, STRANGER, "n1");

    foreign.removeLocal("n1");

    assertThat(foreign.links()).isEmpty();
    assertThat(foreign.takeNewLinks()).isEmpty();
  }

  @Test
  void whomOnlyAFileNamesNobodyDialsAndItsPlaceIsGivenUp() {
    foreign.expect(STRANGER, List.of(), 0);
    foreign.attach("n1", STRANGER);

    assertThat(foreign.takeNewLinks()).isEmpty();
    assertThat(foreign.neighbours("n1")).isEmpty();
    assertThat(foreign.removeDeparted(LATER, link -> true)).isEmpty();
    assertThat(foreign.removeDeparted(ExternalNodes.EXPECTED_NANOS + LATER, link -> true))
        .hasSize(1);
  }
}
