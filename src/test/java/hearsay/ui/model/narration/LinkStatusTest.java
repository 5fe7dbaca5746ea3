package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.LinkClaim;
import hearsay.ui.model.narration.counter.CounterClaim;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMoment;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What the message bar says about cut, healed and added links.
class LinkStatusTest {
  private static final Link LINK = new Link("n1", "n2");
  private static final List<Link> BOTH = List.of(LINK, LINK.reversed());

  private Story story = Story.of(Rule.PN, "n1", "n2", "n3");

  @Test
  void namesOnlyTheConnectionsThatHaveClosedSoFar() {
    open(4000);
    story.cut("n1", "n2");
    assertSilent(status());

    close(LINK.reversed());
    assertThat(status().text().detail()).isEqualTo(LAB.text("tcp.closed", 1, "n2", "n1"));

    close(LINK);
    assertThat(status().text().detail()).isEqualTo(LAB.text("tcp.closed", 2, "n1", "n2"));
  }

  @Test
  void staysWhileAnUpdateSpreadsAndEndsWithTheNextUpdate() {
    story.click("n1", 1);
    cut();
    story.tell("n1", "n3");
    assertThat(status().line()).containsInstanceOf(LinkClaim.class);

    story.click("n1", 1);
    assertSilent(status());
  }

  @Test
  void saysNothingOfTheConnectionsOfSeveralLinks() {
    open(4000);
    story.cut("n1", "n2").cut("n1", "n3");
    BOTH.forEach(this::close);

    assertSilent(status());
  }

  @Test
  void saysNothingWithoutObservedSockets() {
    story.cut("n1", "n2");
    assertSilent(status());

    story.heal("n1", "n2").heal("n2", "n1");
    assertSilent(status());

    open(0);
    assertSilent(status());
  }

  @Test
  void doesNotCreditACutWithWhatACrashClosed() {
    open(4000);
    BOTH.forEach(this::close);
    story.crash("n2").cut("n1", "n2");

    assertSilent(status());
  }

  @Test
  void givesWayToTheMergeOfTwoSides() {
    story = Story.of(Rule.PN, "n1", "n2");
    cut();
    story.click("n1", 1).click("n2", 1).heal("n1", "n2").heal("n2", "n1");
    open(4000);
    assertThat(status().text().detail()).isEqualTo(LAB.text("status.reconnected"));

    story.tell("n1", "n2").tell("n2", "n1");
    assertThat(status().line()).containsInstanceOf(CounterClaim.Maxima.class);
    assertSilent(status());
  }

  @Test
  void givesWayToAMissingQuorum() {
    story = Story.of(Rule.PN, "n1", "n2");
    story.happens(new JournalEvent.ConsistencyChanged(Consistency.MAJORITY));
    cut();

    assertThat(status().line()).containsInstanceOf(ClusterClaim.QuorumSize.class);
    assertSilent(status());
  }

  @Test
  void revealsNoCutWhileALessonHidesTheStatus() {
    cut();

    assertSilent(
        status(
            new Audience(
                false,
                Set.of(Concealed.RESULTS, Concealed.STATUS, Concealed.PROGRESS, Concealed.SETUP),
                Optional.empty())));
  }

  @Test
  void reportsRealSocketsLiveAndInHistory() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.until(() -> lab.now().links().values().stream().allMatch(it -> it.openSockets() > 0));
      lab.model().links().toggle(LINK);
      awaitLine(lab, LAB.text("tcp.closed", 2, "n1", "n2"));
      lab.model().links().healAll();
      awaitLine(lab, LAB.text("tcp.opened", 2, "n1", "n2"));
      lab.model().links().isolate("n3");
      awaitLine(lab, LAB.text("verdict.partitioned.agreed"));
      assertThat(lab.caption().isShown()).isFalse();

      lab.model().steps().back();
      awaitLine(lab, LAB.text("tcp.opened", 2, "n1", "n2"));
    }
  }

  @Test
  void explainsWhyANewLinkIsCut() throws IOException {
    try (var lab = new PulsedLab(new ClusterSettings(4, Rule.PN, Topology.LINE, 0, 1))) {
      lab.model().links().toggle(LINK);
      lab.model().choice().shape().setTopology(Topology.RING);

      awaitLine(lab, LAB.text("links.added.partition", 1, "n1–n4"));
    }
  }

  private static void awaitLine(PulsedLab lab, String text) {
    lab.until(() -> lab.model().verdict().verdictProperty().get().detail().equals(text));
  }

  private static void assertSilent(Status status) {
    assertThat(ClaimChecker.claims(status)).noneMatch(LinkClaim.class::isInstance);
  }

  private void cut() {
    open(4000);
    BOTH.forEach(this::close);
    story.cut("n1", "n2");
  }

  private void open(int port) {
    BOTH.forEach(link -> story.happens(new JournalEvent.SocketOpened(link, 1, port)));
  }

  private void close(Link link) {
    story.happens(new JournalEvent.SocketClosed(link, 1, Detail.of("cut")));
  }

  private Status status() {
    return status(Audience.VIEWER);
  }

  private Status status(Audience audience) {
    var now = story.snapshot();
    return new StatusFollower(() -> story.spread(1))
        .onFrame(new ShownMoment(now, now, List.of(), true, false, 0, 0), audience);
  }
}
