package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ArmedOperationsTest {
  private final Story story = Story.of(Rule.PN, "n1", "n2", "n3").crash("n2");
  private final ArmedOperations armed = new ArmedOperations();

  @Test
  void allThatRunAreArmedInOneChangeWhateverWasArmedBefore() {
    armed.toggle("n1", -1);
    var changes = new ArrayList<Map<String, Integer>>();
    armed.amounts().subscribe((_, now) -> changes.add(now));

    armed.toggleAll(story.snapshot(), 1);

    assertThat(changes).containsExactly(Map.of("n1", 1, "n3", 1));
  }

  @Test
  void theOppositeReplacesThemAndTheSameAgainDisarmsThem() {
    armed.toggleAll(story.snapshot(), 1);

    armed.toggleAll(story.snapshot(), -1);
    assertThat(armed.amounts().get()).isEqualTo(Map.of("n1", -1, "n3", -1));

    armed.toggleAll(story.snapshot(), -1);
    assertThat(armed.amounts().get()).isEmpty();
  }
}
