package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JoiningTest {
  /// Returns the verdict's detail at every moment of a story.
  private static List<String> details(String text) throws Exception {
    var story = Story.parse(text);
    var base = ClusterSettings.of(1).withHost(new MemoryHost());
    var journal =
        StoryRecorder.record(story, story.rule() == null ? base : base.withRule(story.rule()))
            .journal();
    return LongStream.rangeClosed(1, journal.end())
        .mapToObj(
            position -> StatusFollower.at(journal, position, Optional.empty()).text().detail())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes 3; split n1 n2 | n3; n1+1; n3+2; heal all",
        "nodes 3; n1+1; cut n1-n3; heal all",
        "nodes 3; n1+1; crash n2; restart n2; cut n1-n3; heal all",
        "rule siblings; nodes 3; n1+milk; cut n1-n3; heal all",
        "nodes 6; gossip push; n1+1; cut n1-n3; heal all; round",
        "nodes 4; topology line; manual off; isolate n4; n1+1; heal all"
      })
  void nodesThatWereThereFromTheStartNeverJoin(String story) throws Exception {
    assertThat(details(story)).noneMatch(it -> it.contains("joining"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"nodes 3; n1+1; join", "rule siblings; nodes 3; n1+milk; join"})
  void onlyTheAddedNodeJoins(String story) throws Exception {
    assertThat(details(story).getLast()).contains("n4 is joining");
    assertThat(details(story + "; cut n1-n2; heal all").getLast()).doesNotContain("joining");
  }
}
