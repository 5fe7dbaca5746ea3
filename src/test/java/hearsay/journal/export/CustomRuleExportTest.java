package hearsay.journal.export;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CustomJournal;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.RecordingJson;
import hearsay.journal.text.EventText;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigInteger;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xml.sax.InputSource;

class CustomRuleExportTest {
  @Test
  void tablesAndGraphsKeepEveryDigitOfTheRulesValue() throws IOException {
    var huge = BigInteger.TEN.pow(99).negate();
    var journal = CustomJournal.counter((_, _) -> huge, "n1", "n2").play("n1+1 n1>n2").journal();

    assertThat(text(TextFormat.CSV, journal).lines().map(row -> row.split(",", 3)[2]))
        .endsWith("1,0", "1," + huge);
    assertThat(text(TextFormat.DOT, journal)).contains("value=\"" + huge + "\"");
    assertThat(text(TextFormat.JSONL, journal)).contains("\"value\":" + huge + ",");
  }

  @ParameterizedTest
  @EnumSource(names = {"CUSTOM_COUNTER", "CUSTOM_CART"})
  void graphsNameTheRuleAsText(Rule rule) throws Exception {
    var journal = CustomJournal.sample(rule).journal();
    var graph =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(text(TextFormat.GRAPHML, journal))));

    assertThat(graph.getElementsByTagName("desc").item(0).getTextContent())
        .endsWith(Printable.line(CustomJournal.NAME));
    assertThat(text(TextFormat.DOT, journal))
        .contains(": my</script><b id=\\\"hostile\\\">&amp;amp;\\\\N{0}??[31m.py\";");
  }

  @Test
  void jsonLinesKeepTheTextOfStatesAndFaults() throws IOException {
    var events =
        text(TextFormat.JSONL, CustomJournal.sample(Rule.CUSTOM_COUNTER).journal())
            .lines()
            .map(RecordingJson.MAPPER::readTree)
            .toList();
    var state = events.getLast().path("after");

    assertThat(events.getFirst().path("ruleName").asString()).isEqualTo(CustomJournal.NAME);
    assertThat(events.get(events.size() - 2).path("reason").asString())
        .isEqualTo(CustomJournal.FAULT.text());
    assertThat(state.path("text").asString()).isEqualTo("state 9" + CustomJournal.HOSTILE);
    assertThat(state.path("history").path("value").asInt()).isEqualTo(9);
  }

  @Test
  void eventTextsArePrintableAndNameTheRuleItsValuesAndItsFault() {
    var texts = Texts.of(EventText.class);
    var lines =
        CustomJournal.sample(Rule.CUSTOM_COUNTER).entries().stream()
            .map(entry -> EventText.line(entry.event()))
            .toList();

    assertThat(lines).allMatch(Printable::isPlain);
    assertThat(String.join("\n", lines))
        .contains(
            NodeNames.printable(CustomJournal.NAME),
            texts.get("content.counter_push", "11"),
            texts.get("frame.taught", "n2", "n1", texts.get("kind.counter_push"), "10"),
            texts.get(
                "detail",
                texts.get("rule.failed", "n2"),
                Printable.line(CustomJournal.FAULT.text())));
    assertThat(EventText.kind(new JournalEvent.RuleFailed("n2", CustomJournal.FAULT)))
        .isEqualTo(EventText.Kind.TROUBLE);
  }

  private static String text(TextFormat format, Journal journal) throws IOException {
    var out = new StringBuilder();
    format.write(journal, journal.begin(), journal.end(), out, _ -> {});
    return out.toString();
  }
}
