package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LiveStoryTest {
  private static final long HOP_NANOS = 1_000_000;

  private static Value shown(ClusterSnapshot snapshot, int node) {
    return switch (snapshot.node(Step.nodeName(node)).orElseThrow().state()) {
      case CartState cart -> new Value.Items(cart.items());
      case CounterState counter -> new Value.Total(counter.value());
    };
  }

  /// Plays a story on real sockets, and compares every node with the pure rule after every step.
  private static Journal playAndCompare(Rule rule, String text) throws Exception {
    var story = StoryParser.parse(text);
    var session = LiveStory.record(rule, story, HOP_NANOS);
    var pure = Situation.start(Subject.of(rule), story.nodes());
    for (int i = 0; i < story.steps().size(); i++) {
      pure = pure.after(story.steps().get(i));
      var snapshot = session.journal().snapshotAt(session.bookmarks().get(i).position());
      for (int node = 1; node <= story.nodes(); node++) {
        assertThat(shown(snapshot, node))
            .as("n%d after step %d", node, i + 1)
            .isEqualTo(pure.shown(node));
      }
    }
    return session.journal();
  }

  @ParameterizedTest
  @MethodSource("hearsay.verify.rule.ClassroomStories#all")
  void classroomStoryEndsWithItsCartOnRealSockets(Rule rule, String story, Set<Item> cart)
      throws Exception {
    var end = playAndCompare(rule, story).latest();

    assertThat(List.of(shown(end, 1), shown(end, 2))).containsOnly(new Value.Items(cart));
  }

  @ParameterizedTest
  @CsvSource({"PN, 9", "VERSIONED, 8"})
  void counterStoryIsPlayedOnRealSockets(Rule rule, String total) throws Exception {
    var end = playAndCompare(rule, "n3>n1 n1+10 n1-2 n2+1 n3+5 n1>n2").latest();

    assertThat(shown(end, 2).text()).isEqualTo(total);
  }

  @Test
  void onlyTheStorysMergesChangeANode() throws Exception {
    var journal = playAndCompare(Rule.OR_SET, "n1+milk n2+eggs n1>n2 n2>n3 n1+bread n3>n1");

    var merges = new ArrayList<String>();
    for (var entry : journal.read(0, (int) journal.end())) {
      if (entry.event() instanceof JournalEvent.FrameDelivered frame
          && frame.reception() == Reception.CHANGED) {
        merges.add(frame.link().from() + ">" + frame.link().to());
      }
    }
    assertThat(merges).containsExactly("n1>n2", "n2>n3", "n3>n1");
  }

  @Test
  void storyStopsWhenANodeCrashes() throws Exception {
    try (var cluster = Cluster.start(new ClusterSettings(2, Rule.LWW, Topology.MESH, 0, 1))) {
      var player = new LiveStory(cluster, StoryParser.parse("n1>n2"));

      assertThatThrownBy(() -> player.play(_ -> cluster.crash("n2")))
          .hasMessage(new StoryException("live.stopped", "n2").getMessage());
    }
  }
}
