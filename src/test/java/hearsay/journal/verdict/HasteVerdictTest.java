package hearsay.journal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Nodes that acknowledge before their disks have it.
class HasteVerdictTest {
  private final Story story =
      Story.of(Rule.PN)
          .happens(
              new JournalEvent.ClusterStarted(
                  Rule.PN, "mesh", 0, 1, true, InjectedBug.EARLY_ACK, null, null, null))
          .start("n1")
          .start("n2");

  @Test
  void onlyWhatTheLogLacksIsLost() {
    story.click("n1", 1).click("n1", 1).logged("n1").click("n1", 1).crash("n1");

    assertThat(story.verdict()).isEqualTo(new Verdict.HeldOnlyByCrashed(ofN1(2), ofN1(1)));
  }

  @Test
  void whatCameFromTheLogIsStillInItAtTheNextCrash() {
    story.click("n1", 1).logged("n1").crash("n1").recover("n1");

    story.happens(new JournalEvent.LogRecovered("n1", 1, Detail.NONE)).crash("n1");

    assertThat(story.verdict()).isEqualTo(new Verdict.HeldOnlyByCrashed(ofN1(1), Map.of()));
  }

  @Test
  void hasteIsNotBlamedForWhatARemovedNodeTookAlong() {
    story.click("n1", 1).logged("n1").remove("n1");

    assertThat(story.verdict()).isEqualTo(new Verdict.LostWithCrash(ofN1(1)));
  }

  private static Map<String, Tally> ofN1(long increments) {
    return Map.of("n1", new Tally(increments, 0));
  }
}
