package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Replicas;
import hearsay.story.Stories;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageContentTest {
  @ParameterizedTest
  @CsvSource({"New_York, NY", "Frankfurt, Fra", "Lisbon, Lisbon"})
  void aLongNameHasItsShortForm(String name, String label) throws Exception {
    var now =
        Stories.record(Rule.PN, "names " + name + " Oslo; n1+1>m1; keep m1").journal().latest();
    var message = now.waiting().getFirst().message();

    assertThat(MessageContent.of(message, Replicas.of(now), Replicas.MAX_ROW_ENTRIES).cells())
        .map(Cell::label)
        .containsExactly(label);
  }
}
