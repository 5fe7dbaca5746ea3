package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.Host;
import hearsay.story.Story;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class EarlyStepsTest {
  @ParameterizedTest
  @CsvSource({
    "at once isolate n2, 1",
    "after 0 arrivals isolate n2, 1",
    "after 1 arrival isolate n2, 2",
    "after 2 arrivals isolate n3, 3",
    "after 99 arrivals isolate n3, 4"
  })
  void cutComesAtTheSamePointInMemoryAndOnSockets(String step, int informed) throws Exception {
    var story = Story.parse("nodes 4; topology line; manual off; n1+1; " + step);

    for (var host : List.of(new MemoryHost(), Host.SYSTEM)) {
      var end =
          StoryRecorder.record(story, ClusterSettings.of(1).withHost(host)).journal().latest();

      assertThat(end.running()).filteredOn(it -> it.shownValue().signum() > 0).hasSize(informed);
    }
  }
}
