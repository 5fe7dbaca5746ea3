package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Wording;
import hearsay.engine.crdt.Rule;
import hearsay.journal.text.GossipText;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RoundNumbersTest {
  private static List<Integer> numbers(Presenter presenter) {
    return List.copyOf(new TreeMap<>(presenter.list().rounds()).values());
  }

  @Test
  void aStorysRoundsKeepTheirNumbersWhenTheyArePlayed() throws IOException {
    try (var presenter = new Presenter(3, Rule.PN)) {
      presenter.open("nodes 5; gossip push; n1+1; round; round; gossip pull; round; n2+1; round");
      for (int step = 0; step < 7; step++) {
        assertThat(numbers(presenter)).containsExactly(1, 2, 3, 1);
        presenter.next();
      }
      presenter.next();

      assertThat(numbers(presenter)).containsExactly(1, 2, 3, 1, 2);
      assertThat(presenter.list().labels())
          .endsWith("n2+1", GossipText.round(1), GossipText.round(2));
    }
  }

  @Test
  void aRoundAfterAutomaticOnesHasNoNumberYetAndAntiEntropyNeverHasOne() throws IOException {
    try (var presenter = new Presenter(3, Rule.PN)) {
      presenter.open("nodes 5; gossip push; manual off; n1+1; round; gossip tree; round");

      assertThat(numbers(presenter)).containsExactly(0);
      assertThat(presenter.list().labels()).endsWith(Wording.EVENT_TEXT.text("move.round.all"));
    }
  }
}
