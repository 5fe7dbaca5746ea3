package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CartJournal;
import hearsay.journal.event.JournalEvent;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CartRecordingTest {
  static CartJournal run(Rule rule) {
    return new CartJournal(rule, "n1", "n2")
        .happens(new JournalEvent.ClockChanged("n2", 1_500))
        .play("n1+milk n1>n2 n1-milk n2+eggs n1>n2")
        .happens(
            new JournalEvent.OperationsRefused(
                "n1", 1, 0, Detail.NONE, new Operation.Add(Item.BREAD)))
        .fork()
        .play("n2>n1");
  }

  @ParameterizedTest
  @EnumSource(names = {"LWW", "SIBLINGS", "OR_SET"})
  @Tag("long")
  void cartsAreReadBackWithAndWithoutABaseSnapshot(Rule rule) throws Exception {
    var run = run(rule);
    var whole = run.journal();
    for (int i = 0; i < 700; i++) {
      run.play("n1+bread n1>n2 n2-bread n2>n1");
    }
    var shortened = SessionFixtures.journal(run.entries(), 2_000);

    assertThat(shortened.begin()).isPositive();
    for (var journal : List.of(whole, shortened)) {
      var read = SessionFixtures.read(SessionFixtures.packed(SessionFixtures.of(journal)));
      SessionFixtures.assertSame(read.journal(), journal, journal == whole ? 1 : 501);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"rule\":\"OR_SET\",\"history\"  | \"rule\":\"LWW\",\"history\"   | does not suit the"
            + " rule",
        "\"rule\":\"OR_SET\",\"topology\" | \"rule\":\"PN\",\"topology\"   | does not suit the"
            + " rule",
        "\"rule\":\"OR_SET\",\"history\"  | \"rule\":\"PN\",\"history\"    | rule",
        "\"amount\":\"+milk\"             | \"amount\":1                   | does not suit the"
            + " rule",
        "\"amount\":\"+milk\"             | \"amount\":\"+tea\"            | such as +milk",
        "\"items\":[\"milk\"]             | \"items\":[\"tea\"]            | tea",
        "\"type\":\"Dots\"                | \"type\":\"Dashes\"            | Dashes"
      })
  void editedCartIsRefusedWithItsCause(String valid, String edited, String cause)
      throws IOException {
    assertRefused(valid, edited, cause);
  }

  @Test
  void oversizedCartIsRefused() throws IOException {
    var dot = "{\"item\":\"milk\",\"replica\":\"n1#1\",\"number\":1}";

    assertRefused(
        "\"payload\":\"",
        "\"payload\":\"" + "x".repeat(StoredRules.MAX_PAYLOAD_CHARS + 1),
        "at most");
    assertRefused(
        "\"dots\":[{",
        "\"dots\":[" + (dot + ",").repeat(StoredRules.MAX_BASIS_ROWS) + "{",
        "at most");
  }

  private static void assertRefused(String valid, String edited, String cause) throws IOException {
    var lines = SessionFixtures.lines(SessionFixtures.of(run(Rule.OR_SET).journal()));
    assertThat(lines).anyMatch(line -> line.contains(valid));

    assertThatThrownBy(() ->
            SessionFixtures.read(lines.stream().map(line -> line.replace(valid, edited)).toList()))
        .isInstanceOf(RecordingException.class)
        .hasMessageContaining(cause);
  }
}
