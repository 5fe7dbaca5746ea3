package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.narration.counter.CounterClaim;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestartReportsTest {
  private final Journal journal = new Journal(() -> 0);
  private final Notices notices = new Notices();

  @Test
  void aFirstStartIsNoComeback() {
    begin(Rule.PN, false);

    assertThat(status().line()).contains(new CounterClaim.Replicated());
  }

  @Test
  void aCrashOffersARestart() {
    begin(Rule.PN, false);

    crash("n2");

    assertThat(status().text().detail()).isEqualTo(LAB.text("crashed", "n2"));
    assertThat(status().restart()).contains("n2");
  }

  @Test
  void withALogItSaysWhatTheNodeStillHolds() {
    begin(Rule.PN, true);
    crash("n2");

    start("n2", PnCounter.empty().plus(new ActorId("n2", 1), 4, 1));

    assertThat(status().text().detail()).isEqualTo(LAB.text("back.log", "n2", 5));
  }

  @Test
  void withoutALogItIsEmptyAndFilledByItsPeers() {
    begin(Rule.PN, false);
    start("n1", PnCounter.empty().plus(new ActorId("n1", 1), 4, 1));
    crash("n2");

    start("n2", PnCounter.empty());

    assertThat(status().text().detail()).isEqualTo(LAB.text("back.new", "n2", 1));
  }

  @Test
  void whereNobodyKnowsAnythingNobodyFillsIt() {
    begin(Rule.PN, false);
    crash("n2");

    start("n2", PnCounter.empty());

    assertThat(status().text().detail()).isEqualTo(LAB.text("back.new", "n2", 0));
  }

  @Test
  void whereNobodyElseRunsNobodyFillsIt() {
    begin(Rule.PN, false);
    crash("n1");
    crash("n2");

    start("n2", PnCounter.empty());

    assertThat(status().text().detail()).isEqualTo(LAB.text("back.new", "n2", 0));
  }

  @Test
  void partZeroKnowsNoIncarnations() {
    begin(Rule.VERSIONED, false);
    start("n1", VersionedCounter.ZERO.increment());
    crash("n2");

    start("n2", VersionedCounter.ZERO);

    assertThat(status().text().detail()).isEqualTo(LAB.text("back.empty", "n2", 1));
  }

  @Test
  void amnesiaIsSaidAsItIs() {
    begin(Rule.PN, false);
    append(new JournalEvent.AmnesiaChanged(true));
    crash("n2");

    start("n2", PnCounter.empty());

    assertThat(status().text().detail()).isEqualTo(LAB.text("back.amnesia", "n2"));
  }

  @Test
  void aTornTailIsTold() {
    begin(Rule.PN, true);

    append(new JournalEvent.LogRecovered("n1", 3, Detail.literal("half a record at the end")));

    assertThat(notices.shown())
        .singleElement()
        .satisfies(notice -> {
          assertThat(notice.text())
              .isEqualTo(LAB.text("log.dropped", "n1", "half a record at the end"));
          assertThat(notice.isInfo()).isTrue();
        });
  }

  private void begin(Rule rule, boolean isLogged) {
    append(new JournalEvent.ClusterStarted(rule, "mesh", 1, 1, isLogged));
    CounterState empty = rule == Rule.PN ? PnCounter.empty() : VersionedCounter.ZERO;
    start("n1", empty);
    start("n2", empty);
    append(
        new JournalEvent.TopologyChanged(
            "mesh", Set.of(new Link("n1", "n2"), new Link("n2", "n1"))));
  }

  private void start(String node, CounterState state) {
    append(
        new JournalEvent.NodeStarted(
            node, new PeerAddress("127.0.0.1", 20_000), new ActorId(node, 1), state, false));
  }

  private void crash(String node) {
    append(new JournalEvent.NodeCrashed(node));
  }

  private void append(JournalEvent event) {
    journal.append(event);
    notices.onEvent(event);
  }

  private Status status() {
    return StatusFollower.at(journal, journal.end(), Optional.empty());
  }
}
