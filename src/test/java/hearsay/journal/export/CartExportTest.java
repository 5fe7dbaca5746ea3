package hearsay.journal.export;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CartJournal;
import hearsay.journal.Journal;
import hearsay.journal.event.CartNames;
import hearsay.journal.file.RecordingJson;
import hearsay.journal.text.EventText;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CartExportTest {
  private final Journal journal =
      new CartJournal(Rule.OR_SET, "n1", "n2")
          .play("n1+milk n1>n2 n1-milk n2+eggs")
          .crash("n1")
          .journal();

  @Test
  void csvTellsAnEmptyCartFromANodeThatIsDown() throws IOException {
    assertThat(text(TextFormat.CSV).lines().map(row -> row.split(",", 3)[2]))
        .endsWith(
            "[],[]", "[milk],[]", "[milk],[milk]", "[],[milk]", "[],[eggs milk]", ",[eggs milk]");
  }

  @Test
  void graphsNameTheRuleAndTheItems() throws IOException {
    assertThat(text(TextFormat.DOT)).contains("value=\"[eggs milk]\"", "cart: or-set");
    assertThat(text(TextFormat.GRAPHML)).contains("<data key=\"value\">[eggs milk]</data>");
  }

  @Test
  void jsonLinesKeepTheOperationsWhenReadAsATrace() throws IOException {
    var events =
        text(TextFormat.JSONL)
            .lines()
            .map(RecordingJson.MAPPER::readTree)
            .flatMap(line -> JsonLinesExport.toTraceEvent(line).stream())
            .map(line -> line.path("event").asString());

    assertThat(events).containsSubsequence("+milk", "send", "receive", "-milk", "+eggs", "crash");
  }

  @Test
  void eventTextsNameOperationsAndCarts() throws IOException {
    var texts = Texts.of(EventText.class);
    var milk = CartNames.item(Item.MILK);

    assertThat(text(TextFormat.SHIVIZ))
        .contains(
            texts.get(
                "operation.cart",
                "n1",
                CartNames.operation(new Operation.Remove(Item.MILK)),
                CartNames.items(Set.of())),
            texts.get("content.cart_push", milk),
            texts.get("frame.cart", "n2", "n1", texts.get("kind.cart_push"), milk));
  }

  private String text(TextFormat format) throws IOException {
    var out = new StringBuilder();
    format.write(journal, journal.begin(), journal.end(), out, _ -> {});
    return out.toString();
  }
}
