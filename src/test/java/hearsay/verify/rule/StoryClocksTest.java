package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.DeliveryOrder;
import hearsay.story.Stories;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoryClocksTest {
  private static List<String> table(String story) throws StoryException {
    var clocks = StoryClocks.of(Stories.model(story), _ -> 0);
    return clocks.events().stream()
        .map(
            it ->
                it.node() + " " + it.time().lamport() + " " + it.time().vectorText(clocks.nodes()))
        .toList();
  }

  @Test
  void everyUpdateSendAndReceiveCounts() throws StoryException {
    assertThat(table("n1+1 n1>m1 n3+1 m1>n2 n2>m2 n1+1 m2>n3"))
        .containsExactly(
            "n1 1 (1, 0, 0)",
            "n1 2 (2, 0, 0)",
            "n3 1 (0, 0, 1)",
            "n2 3 (2, 1, 0)",
            "n2 4 (2, 2, 0)",
            "n1 3 (3, 0, 0)",
            "n3 5 (2, 2, 2)");
  }

  @Test
  void aDeliveryFromTheBufferIsAnEvent() throws StoryException {
    var story = Stories.model("n1+1>m1 n1-1>m2 m2>n2 m1>n2 n2+1");
    var report = new DeliveryReport(DeliveryOrder.FIFO, story);

    assertThat(StoryClocks.of(story, report::released).events())
        .map(it -> it.time().lamport())
        .containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
  }

  @Test
  void anUpdateWithItsSendIsOneEventAMergeIsTwoAndARestartIsNone() throws StoryException {
    assertThat(table("n1+1>m1 n1:restart n1>n2 m1>n2"))
        .containsExactly("n1 1 (1, 0)", "n1 2 (2, 0)", "n2 3 (2, 1)", "n2 4 (2, 2)");
  }

  @Test
  void vectorOrderIsReachabilityAndTheSumIsTheSizeOfTheCausalPast() throws StoryException {
    for (long seed = 0; seed < 100; seed++) {
      var clocks = StoryClocks.of(RandomStories.of(seed), _ -> 0);
      var events = clocks.events();
      var pasts = new ArrayList<BitSet>();
      for (int later = 0; later < events.size(); later++) {
        var past = new BitSet();
        var time = events.get(later).time();
        for (int earlier = 0; earlier < later; earlier++) {
          if (hasEdge(events, earlier, later)) {
            past.or(pasts.get(earlier));
          }
        }
        for (int other = 0; other < events.size(); other++) {
          assertThat(events.get(other).time().isBefore(time))
              .as("seed %d", seed)
              .isEqualTo(past.get(other));
        }
        past.set(later);
        pasts.add(past);
        assertThat(time.vector(clocks.nodes()).stream().mapToLong(Long::longValue).sum())
            .as("seed %d", seed)
            .isEqualTo(past.cardinality());
      }
    }
  }

  private static boolean hasEdge(List<StoryClocks.Event> events, int from, int to) {
    var earlier = events.get(from);
    var later = events.get(to);
    return earlier.node().equals(later.node())
        || (later.step().startsWith("m")
            && earlier.step().endsWith(">" + later.step().split(">", -1)[0]))
        || (later.step().matches("n\\d+>" + later.node()) && from == to - 1);
  }
}
