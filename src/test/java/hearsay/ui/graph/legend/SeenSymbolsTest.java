package hearsay.ui.graph.legend;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.ui.graph.legend.SeenSymbols.Symbol;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SeenSymbolsTest {
  private final Story story = Story.of(Rule.PN, "n1", "n2");
  private final SeenSymbols seen = new SeenSymbols();

  @Test
  void symbolsAppearWhenTheyOccurAndDisappearOnRewinding() {
    var idle = story.tell("n1", "n2").lose(story.send("n2", "n1")).snapshot().position();
    var updated = story.click("n1", 1).snapshot().position();
    var spread = story.tell("n1", "n2").snapshot().position();
    var repeated = story.tell("n1", "n2").snapshot().position();
    var lost = story.lose(story.send("n1", "n2")).snapshot().position();
    var journal = story.spread(1);

    assertThat(seen.before(lost, journal)).contains(Symbol.LOST).doesNotContain(Symbol.REPLY);
    assertThat(seen.before(repeated, journal))
        .contains(Symbol.REDUNDANT)
        .doesNotContain(Symbol.LOST);
    assertThat(seen.before(spread, journal)).containsExactly(Symbol.VERSION);
    assertThat(seen.before(updated, journal)).containsExactly(Symbol.VERSION);
    assertThat(seen.before(idle, journal)).isEmpty();
  }

  @Test
  void aCutIsExplainedEvenBeforeTheFirstUpdate() {
    var journal = story.cut("n1", "n2").spread(1);

    assertThat(seen.before(journal.end(), journal)).containsExactly(Symbol.CUT);
  }

  @Test
  void anotherJournalStartsWithoutSymbols() {
    var idle = story.spread(1);
    var busy = story.click("n1", 1).spread(1);

    assertThat(seen.before(busy.end(), busy)).isNotEmpty();
    assertThat(seen.before(busy.end(), idle)).isEmpty();
  }

  @Test
  void theFillIsExplainedFromTheFirstUpdate() {
    var idle = story.snapshot();
    var updated = story.click("n1", 1).snapshot();
    var journal = story.spread(1);

    assertThat(seen.drawn(idle, journal, ShownMessages.ALL)).isEmpty();
    assertThat(seen.drawn(updated, journal, ShownMessages.ALL)).contains(Symbol.FILL);
  }

  @Test
  void routineMessagesAreExplainedAsSoonAsAPartitionHeals() {
    story.click("n1", 1).tell("n1", "n2").tell("n1", "n2").cut("n1", "n2").click("n1", 1);
    var healed = story.heal("n1", "n2").heal("n2", "n1").snapshot();
    var catchUp = new ShownMessages.CatchUp(healed.position(), healed.atNanos(), Long.MAX_VALUE);
    var shown = new ShownMessages(false, Map.of("n2", catchUp), null, false, true);

    assertThat(seen.drawn(healed, story.spread(1), shown)).contains(Symbol.REDUNDANT);
  }
}
