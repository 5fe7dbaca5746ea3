package hearsay.journal.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEvent;
import hearsay.run.PlayedStory;
import java.util.ArrayList;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundArrowsTest {
  @ParameterizedTest
  @CsvSource({"PN, push stop after 2", "PN, pull", "PN, push-pull", "VERSIONED, pull"})
  void everyCallAndReplyIsDrawnForwardsWithinItsRound(Rule rule, String mode) {
    var journal =
        PlayedStory.of(rule, "nodes 5; gossip " + mode + "; n1+1; round; round; round; round");
    var index = new DiagramIndex(journal.base(), journal::snapshotAt);
    var beginnings = new TreeSet<Long>();
    for (var entry : journal.read(0, Integer.MAX_VALUE)) {
      index.add(entry);
      if (entry.event() instanceof JournalEvent.GossipRoundBegan) {
        beginnings.add(entry.position());
      }
    }
    var arrows = new ArrayList<Arrow>();
    index.arrows(0, index.end(), arrows::add);

    var filter = FrameFilter.UPDATES;
    assertThat(arrows)
        .hasSize(journal.latest().rounds().curve().orElseThrow().last().messages())
        .allMatch(filter::isShown);
    for (var arrow : arrows) {
      assertThat(index.startOrder(filter, arrow))
          .isStrictlyBetween(
              index.firstOrder(filter, beginnings.floor(arrow.sentPosition())),
              index.firstOrder(filter, arrow.endPosition()));
    }
  }
}
