package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import hearsay.journal.Journal;
import hearsay.journal.Story;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeptTreesTest {
  private static final Link LINK = new Link("n1", "n2");

  @Test
  void treesThatFitAreAllKept() {
    var base = flooded(3, 10);

    assertThat(BroadcastTreeLimit.apply(base)).isSameAs(base);
  }

  @Test
  void ofTooManyAFileHasThoseOfTheLastClicksAndAllElseAsItWas() throws Exception {
    var base = flooded(24, 1_000);
    var session = SessionFixtures.of(Journal.recorded(base, List.of()));

    var read = SessionFixtures.read(SessionFixtures.packed(session)).journal().base();

    assertThat(read.links().get(LINK).pushes()).containsOnlyKeys(base.nodes().get("n1").actor());
    assertThat(read.links().get(LINK).traffic()).isEqualTo(base.links().get(LINK).traffic());
    assertThat(read.nodes()).isEqualTo(base.nodes());
    assertThat(read.operations()).isEqualTo(base.operations());
  }

  /// A mesh over each link of which went a click of n1, and news of so many who are gone.
  private static ClusterSnapshot flooded(int size, int gone) {
    var nodes = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toArray(String[]::new);
    var story = Story.of(Rule.PN, nodes).click("n1", 1);
    var entries = new TreeMap<ActorId, Tally>();
    IntStream.range(0, gone).forEach(i -> entries.put(new ActorId("gone", i), new Tally(1, 0)));
    var clicked = story.snapshot();
    var news =
        new Message.Delta(
            PnCounter.of(entries).merge((PnCounter) clicked.nodes().get("n1").state()));
    clicked.links().keySet().forEach(link -> story.send(link.from(), link.to(), news));
    return story.snapshot();
  }
}
