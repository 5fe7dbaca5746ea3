package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Operation;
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
    armed.toggle("n1", Operation.of(-1));
    var changes = new ArrayList<Map<String, Operation>>();
    armed.updates().subscribe((_, now) -> changes.add(now));

    armed.toggleAll(story.snapshot(), Operation.of(1));

    assertThat(changes).containsExactly(Map.of("n1", Operation.of(1), "n3", Operation.of(1)));
  }

  @Test
  void theOppositeReplacesThemAndTheSameAgainDisarmsThem() {
    armed.toggleAll(story.snapshot(), Operation.of(1));

    armed.toggleAll(story.snapshot(), Operation.of(-1));
    assertThat(armed.updates().get())
        .isEqualTo(Map.of("n1", Operation.of(-1), "n3", Operation.of(-1)));

    armed.toggleAll(story.snapshot(), Operation.of(-1));
    assertThat(armed.updates().get()).isEmpty();
  }
}
