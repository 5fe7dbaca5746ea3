package hearsay.journal.importer;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.Recording;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Unreadable, unknown and repeated fields in traces. In samples, ' is a double quote.
class TraceFieldsTest {
  private static final Texts TEXTS = Texts.of(TraceReader.class);

  private static final String OVERTAKING =
      """
      {'time':0,'node':'a','event':'send','to':'b','ID':1,'text':'first','level':'info'}
      {'time':1,'node':'a','event':'send','to':'b','ID':2,'text':'second','level':'info'}
      {'time':2,'node':'b','event':'receive','from':'a','ID':2,'level':'info'}
      {'time':3,'node':'b','event':'receive','from':'a','ID':1,'level':'info'}
      """;

  @TempDir private Path directory;

  private Recording read(String text) throws Exception {
    return RecordingLoader.read(
        Files.writeString(directory.resolve("run.log"), text.replace('\'', '"')), _ -> {});
  }

  private static List<String> delivered(Recording session) {
    return session.journal().read(0, (int) session.journal().end()).stream()
        .map(entry -> entry.event())
        .filter(JournalEvent.FrameDelivered.class::isInstance)
        .map(event -> Objects.requireNonNull(((JournalEvent.FrameDelivered) event).note()).text())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          'to':'b','value':'five'  | 'from':'a' | value | 1 | trace.value | five  |
          'to':'b','value':0.5     | 'from':'a' | value | 1 | trace.value | 0.5   |
          'to':'b','value':[1,2]   | 'from':'a' | value | 1 | trace.value | [1,2] |
          'to':'b','time':9e9      | 'from':'a' | time  | 1 | trace.time  | 9.0E9 |
          'to':'b','time':'noon'   | 'from':'a' | time  | 1 | trace.time  | noon  |
          'to':'b','ts':'noon'     | 'from':'a' | ts    | 1 | trace.time  | noon  |
          'to':['b','']            | 'from':'a' | to    | 1 | trace.field | to    | 'to':'b'
          'to':'b'                 | 'from':' ' | from  | 2 | trace.field | from  | 'from':'a'
          """)
  void unreadableFieldCostsOnlyItself(
      String send,
      String receive,
      String field,
      String line,
      String key,
      String subject,
      String example)
      throws Exception {
    var session =
        read(
            "{'node':'a','event':'send','text':'hi',%s}\n{'time':1,'node':'b','event':'receive',%s}"
                .formatted(send, receive));

    var problem = TEXTS.get(key, subject, String.valueOf(example).replace('\'', '"'));
    assertThat(delivered(session)).containsExactly("hi");
    assertThat(session.warnings())
        .isEqualTo(
            TEXTS.get("trace.field_left_out", 1, field, TEXTS.get("trace.place", line, problem)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"msg_id", "msgId", "message_id", "messageId"})
  void commonIdNamesPairMessages(String name) throws Exception {
    var session = read(OVERTAKING.replace("ID", name));

    assertThat(delivered(session)).containsExactly("second", "first");
    assertThat(session.warnings()).isEmpty();
  }

  @Test
  void unknownFieldsAreNamedIfTheyMayHoldWhatIsMissing() throws Exception {
    assertThat(read(OVERTAKING.replace("ID", "Seq")).warnings())
        .isEqualTo(TEXTS.get("trace.maybe_id", "seq"));
    assertThat(read(OVERTAKING.replace("time", "when")).warnings())
        .startsWith(TEXTS.get("trace.maybe_time", "when"));
  }

  @Test
  void repeatedFieldIsReported() throws Exception {
    var session = read(OVERTAKING.replace("'second'", "'second','text':'last'"));

    assertThat(delivered(session)).containsExactly("last", "first");
    assertThat(session.warnings()).isEqualTo(TEXTS.get("trace.repeated_field", "2"));
  }

  @Test
  void crashKeepsItsValue() throws Exception {
    var journal = read("{'node':'a','event':'crash','value':4}").journal();

    assertThat(journal.read(0, (int) journal.end()))
        .anyMatch(entry ->
            entry.event() instanceof JournalEvent.OperationsApplied applied
                && String.valueOf(Objects.requireNonNull(applied.note()).value()).equals("4"));
  }

  @ParameterizedTest
  @CsvSource({"n0, seq-kv, true", "c1, n0, false"})
  void onlyKeysFromClientsHideValues(String from, String to, boolean isShown) throws Exception {
    var line = "2026-01-01 00:00:01,000 :send {:id %d, :src '%s', :dest '%s', :body {%s}}\n";
    var end =
        read(line.formatted(1, from, to, ":type 'read', :key 'k'")
                + line.formatted(2, "seq-kv", "n0", ":type 'read_ok', :value 2")
                + line.formatted(3, "n0", "c1", ":type 'read_ok', :value 3"))
            .journal()
            .latest();

    assertThat(end.node("n0").orElseThrow().hasKnownValue()).isEqualTo(isShown);
    assertThat(end.node("seq-kv").orElseThrow().hasKnownValue()).isFalse();
  }
}
