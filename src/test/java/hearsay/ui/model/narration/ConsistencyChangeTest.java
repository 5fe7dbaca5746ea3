package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.Story;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.QuorumStory;
import hearsay.ui.model.narration.claim.QuorumSummary;
import org.junit.jupiter.api.Test;

class ConsistencyChangeTest {
  private static final Texts TEXTS = Texts.of(QuorumSummary.class, "requests");
  private final Story story = QuorumStory.waiting().happens(QuorumStory.timeout());

  @Test
  void totalsCoverTheWholeRunAndWhyCountsSinceTheLevelChanged() {
    choose(Consistency.EVENTUAL);
    story
        .happens(
            new JournalEvent.RequestStarted(
                new ClientRequest(2, "n1", new ClientRequest.Read(), Status.WAITING, 1, 1, null)))
        .happens(
            new JournalEvent.RequestEnded(
                new ClientRequest(
                    2,
                    "n1",
                    new ClientRequest.Read(),
                    Status.STALE,
                    1,
                    1,
                    story.node("n1").state().asCounter())));
    choose(Consistency.EVENTUAL);
    assertThat(QuorumSummary.explanation(story.snapshot()))
        .contains(TEXTS.get("why.level", TEXTS.get("count.stale", 1)));

    choose(Consistency.MAJORITY);
    var requests = story.snapshot().requests();
    assertThat(QuorumSummary.counts(requests))
        .isEqualTo(TEXTS.get("count.unknown", 1) + ", " + TEXTS.get("count.stale", 1));
    assertThat(requests.staleReads()).isOne();
    assertThat(requests.unknown()).isOne();
  }

  private void choose(Consistency level) {
    story.happens(new JournalEvent.ConsistencyChanged(level));
  }
}
