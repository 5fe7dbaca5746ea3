package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.text.RequestText;
import hearsay.ui.QuorumStory;
import java.util.List;
import org.junit.jupiter.api.Test;

class PageRequestsTest {

  @Test
  void recordsEachChangeOfStatusOnce() {
    var story = QuorumStory.waiting();
    var requests = new PageRequests();
    var clock = new PageClock(0, 0, List.of());
    requests.sample(story.snapshot(), clock);
    requests.sample(story.snapshot(), clock);
    requests.sample(story.happens(QuorumStory.timeout()).snapshot(), clock);

    assertThat(requests.of("n3").valueStream().map(row -> row.get(2).asString()))
        .containsExactly(
            RequestText.label(QuorumStory.write(Status.WAITING)),
            RequestText.label(QuorumStory.write(Status.UNKNOWN)));
    assertThat(requests.of("n1").size()).isZero();
  }
}
