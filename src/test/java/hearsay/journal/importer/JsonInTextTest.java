package hearsay.journal.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.Recording;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Event texts that look like vector clocks. In samples, ' is a double quote and ~ ends a line.
class JsonInTextTest {
  private static final Texts TEXTS = Texts.of(TraceReader.class);
  private static final List<String> LOOKALIKES =
      List.of(
          "INFO counts of a: {'a':9}", "counts of a: {'a':2}", "state a {'a':6}", "got {'x':1}");

  @TempDir private Path directory;

  private Recording read(String log) throws Exception {
    var text = log.replace('\'', '"').replace('~', '\n');
    return RecordingLoader.read(Files.writeString(directory.resolve("run.log"), text), _ -> {});
  }

  private void assertTextsAreKept(String layout, List<String> texts) throws Exception {
    var log = new StringBuilder();
    for (int i = 0; i < texts.size(); i++) {
      log.append(layout.replace("CLOCK", "a {'a':" + (i + 1) + "}").replace("TEXT", texts.get(i)));
    }
    var session = read(log.toString());

    assertThat(session.journal().read(0, (int) session.journal().end()))
        .map(entry -> entry.event())
        .filteredOn(JournalEvent.OperationsApplied.class::isInstance)
        .map(JournalEvent.OperationsApplied.class::cast)
        .map(event -> Objects.requireNonNull(event.note()).text().replace('"', '\''))
        .as("%s", log)
        .isEqualTo(texts);
    assertThat(session.warnings()).as("%s", log).isEqualTo(TEXTS.get("trace.no_times"));
  }

  private static List<String> withText(int position, String text) {
    return IntStream.range(0, 5).mapToObj(i -> i == position ? text : "step " + i).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CLOCK~TEXT~",
        "TEXT~CLOCK~",
        "CLOCK~~TEXT~~",
        "10:15 CLOCK~TEXT~",
        "CLOCK TEXT~",
        "TEXT CLOCK~"
      })
  void textWithJsonStaysTheTextOfItsEvent(String layout) throws Exception {
    for (var text : LOOKALIKES) {
      for (int position : new int[] {0, 2, 4}) {
        assertTextsAreKept(layout, withText(position, text));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"CLOCK~TEXT~", "TEXT~CLOCK~", "10:15 CLOCK~TEXT~", "CLOCK TEXT~"})
  void everyEventMayPrintItsCounter(String layout) throws Exception {
    assertTextsAreKept(layout, LOOKALIKES.subList(0, 2));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a {'a':9}", "a {'a':2}", "a {'a':3}"})
  void textInTheFormOfAClockIsToldByTheSequence(String text) throws Exception {
    assertTextsAreKept("CLOCK~TEXT~", withText(1, text));
    assertTextsAreKept("CLOCK~TEXT~", withText(4, text));
  }

  @Test
  void lineThatMayBeEitherIsReported() throws Exception {
    var session = read("a {'a':1}~one~a {'a':2}~a {'a':4}~a {'a':3}~three");

    assertThat(session.warnings()).contains(TEXTS.get("trace.clock_or_text", "4"));
  }

  @Test
  void jsonTraceThatQuotesACounterIsNoClockLog() throws Exception {
    var log = "{\"node\":\"a\",\"event\":\"counts of a: {\\\"a\\\":5}\"}\n";

    assertThat(TraceReader.format(log.getBytes(UTF_8))).isEqualTo(TraceReader.Format.JSON);
  }
}
