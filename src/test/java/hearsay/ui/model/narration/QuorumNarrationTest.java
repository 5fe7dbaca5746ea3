package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.base.text.Wording;
import hearsay.journal.Story;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.QuorumStory;
import hearsay.ui.model.narration.claim.QuorumSummary;
import hearsay.ui.model.narration.claim.RequestSentences;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QuorumNarrationTest {

  private static final Texts TEXTS = Texts.of(RequestSentences.class, "requests");
  private final Story story = QuorumStory.waiting().partition(Set.of("n1", "n2"), Set.of("n3"));
  private final StatusFollower line = new StatusFollower(() -> story.spread(1));
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;

  @Test
  void narratesAWriteUntilTheHealAfterItsTimeout() {
    assertThat(nextFrame()).isEqualTo(write("waiting"));
    story.happens(QuorumStory.timeout());
    assertThat(nextFrame()).isEqualTo(write("unknown"));
    story.heal("n3", "n1").tell("n3", "n1");
    assertThat(nextFrame()).contains("max(0, 1) = 1");
  }

  @Test
  void seekingIgnoresLaterOutcomes() {
    var past = story.snapshot();
    story.happens(QuorumStory.timeout());
    line.onFrame(new ShownMoment(past, past, List.of(), true, false, 0, 0));

    assertThat(line.textProperty().get().text()).isEqualTo(write("waiting"));
  }

  @Test
  void narratesAndExplainsAStaleRead() {
    var read =
        new ClientRequest(
            2,
            "n1",
            new ClientRequest.Read(),
            Status.STALE,
            1,
            1,
            story.node("n1").state().asCounter());
    story
        .happens(new JournalEvent.ConsistencyChanged(Consistency.EVENTUAL))
        .happens(
            new JournalEvent.RequestStarted(
                new ClientRequest(2, "n1", new ClientRequest.Read(), Status.WAITING, 1, 1, null)))
        .happens(new JournalEvent.RequestEnded(read));

    assertThat(nextFrame()).isEqualTo(TEXTS.get("read.stale", "n1", "0"));
    assertThat(QuorumSummary.explanation(shown)).containsExactly(TEXTS.get("why.stale", 1, 1, 3));
  }

  @Test
  void statusNamesTheSideThatCannotConfirmWrites() {
    var status = StatusFollower.at(story.spread(1), story.snapshot().position(), Optional.empty());

    assertThat(status.text().text())
        .isEqualTo(
            Wording.LAB.text("verdict.partitioned", TEXTS.get("unavailable.write", 2, "n3")));
    assertThat(status.totalsText()).isEqualTo(TEXTS.get("count.waiting", 1));
  }

  @Test
  void crashedNodesStillCountTowardsTheMajority() {
    var now = story.crash("n1").crash("n2").happens(QuorumStory.timeout()).snapshot();

    var status = StatusFollower.at(story.spread(1), now.position(), Optional.empty());
    assertThat(status.text().text()).isEqualTo(TEXTS.get("unavailable.write", 0, "n3"));
    assertThat(status.totalsText()).isEqualTo(TEXTS.get("count.unknown", 1));
    assertThat(QuorumSummary.explanation(now))
        .containsExactly(
            TEXTS.get("why.both", 2, 3, "n3"),
            TEXTS.get("why.unknown"),
            TEXTS.get("why.overlap", 2, 2, 3));
  }

  @Test
  void screenReaderAnnouncesOutcomesButNotProgress() {
    var progress = new JournalEvent.RequestProgressed(QuorumStory.write(Status.WAITING));

    assertThat(SpokenEvents.of(List.of(progress, QuorumStory.timeout()), 3, false))
        .containsExactly(write("unknown"));
  }

  private static String write(String status) {
    return TEXTS.get("write." + status, "n3", "+1", 1, 2);
  }

  private String nextFrame() {
    var now = story.snapshot();
    var fresh = story.entries().stream().skip(shown.position()).toList();
    line.onFrame(new ShownMoment(shown, now, fresh, false, true, 0, 0));
    shown = now;
    return line.textProperty().get().text();
  }
}
