package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.ui.model.message.Captions;
import org.junit.jupiter.api.Test;

class ForeignReportsTest {
  private static final String STRANGER = "127.0.0.1:9001";
  private static final ActorId VISITOR = new ActorId("visitor", 1);
  private static final Link IN = new Link(STRANGER, "n1");

  private final Captions captions = new Captions();
  private final ExternalReports reports = new ExternalReports(captions);
  private final Story story =
      Story.of(Rule.PN, "n1")
          .happens(
              new JournalEvent.NodeStarted(
                  STRANGER, PeerAddress.parse(STRANGER), VISITOR, PnCounter.empty(), true))
          .heal(STRANGER, "n1")
          .happens(new JournalEvent.SocketOpened(IN, 1, 7000));

  @Test
  void nodesOfOthersAreAnnouncedOnceTheySpeakAndWhenTheyAreGone() {
    assertThat(said()).isEmpty();

    story.send(STRANGER, "n1", new Message.Digest(StateDigest.of(VISITOR, PnCounter.empty())));

    assertThat(said()).isEqualTo(LAB.text("foreign.joined", 1, "visitor"));

    story.happens(new JournalEvent.SocketClosed(IN, 1, Detail.literal("reset")));

    assertThat(said()).isEqualTo(LAB.text("foreign.left", 1, "visitor"));
  }

  @Test
  void whoCountsByAnotherRuleIsNotSaidToHaveJoined() {
    var part0 =
        Story.of(Rule.VERSIONED, "n1")
            .happens(
                new JournalEvent.NodeStarted(
                    STRANGER, PeerAddress.parse(STRANGER), VISITOR, VersionedCounter.ZERO, true))
            .heal(STRANGER, "n1")
            .happens(new JournalEvent.SocketOpened(IN, 1, 7000));
    part0.send(STRANGER, "n1", new Message.Digest(StateDigest.of(VISITOR, PnCounter.empty())));

    reports.onFrame(part0.snapshot());

    assertThat(captions.currentProperty().get().text())
        .isEqualTo(LAB.text("foreign.rule", "visitor", LAB.text("rule.versioned")));
  }

  @Test
  void whoWasInAnotherClusterHasNotLeftThisOne() {
    story.send(STRANGER, "n1", new Message.Digest(StateDigest.of(VISITOR, PnCounter.empty())));
    said();
    captions.clear();

    reports.clusterChanged();
    reports.onFrame(Story.of(Rule.PN, "n1").snapshot());

    assertThat(captions.currentProperty().get().isShown()).isFalse();
  }

  @Test
  void aNewcomerThatJoinsTheSidesOfACutIsSaidTo() {
    story.start("n2").happens(new JournalEvent.TopologyChanged("mesh", Story.mesh("n1", "n2")));
    story.cut("n1", "n2").heal("n1", STRANGER);
    story.send(STRANGER, "n1", new Message.Digest(StateDigest.of(VISITOR, PnCounter.empty())));
    assertThat(said()).isEqualTo(LAB.text("foreign.joined", 1, "visitor"));

    story.heal("n2", STRANGER).heal(STRANGER, "n2");

    assertThat(said()).isEqualTo(LAB.text("foreign.bridging", "visitor"));
  }

  private String said() {
    reports.onFrame(story.snapshot());
    return captions.currentProperty().get().text();
  }
}
