package hearsay.journal.importer;

import static hearsay.base.text.Wording.RECORDING;
import static org.assertj.core.api.Assertions.assertThat;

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

/// Logs of programs with bugs. In the samples, `'` is a double quote and `~` ends a line.
class FaultyLogsTest {
  @TempDir private Path folder;

  private Recording read(String sample) throws Exception {
    var text = sample.replace('\'', '"').replace('~', '\n');
    return RecordingLoader.read(Files.writeString(folder.resolve("run.log"), text), _ -> {});
  }

  private static <T> List<T> events(Recording session, Class<T> type) {
    return session.journal().read(0, (int) session.journal().end()).stream()
        .map(entry -> entry.event())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          clock_falls      | 3 | a {'a':1} x~b {'a':1,'b':1} y~b {'b':2} z
          clock_skips      | 2 | a {'a':1} x~a {'a':3} y
          clock_skips      | 1 | a {'a':2} x
          clock_not_merged | 3 | a {'a':1} x~b {'a':1,'b':1} y~c {'b':1,'c':1} z
          clock_circular   | 1, 2 | a {'a':1,'b':1} x~b {'a':1,'b':1} y
          unknown          | 2 | a {'a':1} x~b {'A':1,'b':1} y
          respelt          | 2 | {node:'b',event:'x'}~{node:'a',event:'send',to:'B'}
          after_crash      | 2 | {node:'a',event:'crash'}~{node:'a',event:'x'}
          time_falls       | 2 | {node:'a',event:'x',time:2}~{node:'a',event:'y',time:1}
          """)
  void aWarningNamesTheLine(String key, String lines, String sample) throws Exception {
    assertThat(read(sample).warnings()).contains(RECORDING.text("trace." + key, lines));
  }

  @Test
  void anOwnEntryThatIsZeroOrRepeatsIsNamed() throws Exception {
    assertThat(read("a {'a':0} x~a {'a':1} y~a {'a':1} z").warnings())
        .contains(
            RECORDING.text("trace.place", "1", RECORDING.text("trace.clock_zero", "a")),
            RECORDING.text("trace.place", "3", RECORDING.text("trace.clock_repeats", "a", "2")));
  }

  @Test
  void correctClocksInAnyOrderGetNoWarning() throws Exception {
    var session = read("c {'a':1,'b':2,'c':1} w~b {'a':1,'b':2} z~b {'b':1,'c':0} y~a {'a':1} x");

    assertThat(session.warnings()).isEqualTo(RECORDING.text("trace.no_times"));
  }

  @Test
  void aFallingClockNeitherReordersEventsNorRepeatsAMessage() throws Exception {
    var session = read("b {'a':2,'b':1} r~b {'b':2} s~b {'a':2,'b':3} t~a {'a':1} p~a {'a':2} q");

    assertThat(events(session, JournalEvent.OperationsApplied.class))
        .map(event -> Objects.requireNonNull(event.note()).text())
        .containsExactly("p", "q", "r", "s", "t");
    assertThat(events(session, JournalEvent.FrameDelivered.class)).hasSize(1);
  }

  @Test
  void messagesWithoutIdsThatOvertakeAreReported() throws Exception {
    var send = "{time:1,node:'a',event:'send',to:'b',text:'%s'}~";
    var receive = "{time:2,node:'b',event:'receive',from:'a',text:'%s'}~";
    var log = send + send + receive + receive;

    assertThat(read(log.formatted("x", "y", "y", "x")).warnings())
        .isEqualTo(RECORDING.text("trace.crossed", "3, 4"));
    assertThat(read(log.formatted("x", "y", "x", "got y")).warnings()).isEmpty();
  }

  @Test
  void concatenatedMaelstromRunsAreReported() throws Exception {
    var line = "2026-01-01 10:00:0%d,000 :%s {:id 0, :src 'a', :dest 'b', :body {}}~";
    var run = line.formatted(1, "send") + line.formatted(2, "recv");

    assertThat(read(run).warnings()).isEmpty();
    assertThat(read(run + run).warnings())
        .isEqualTo(RECORDING.text("trace.maelstrom.repeated", "3"));
  }

  @Test
  void theEndOfTheFirstExecutionIsNamed() throws Exception {
    assertThat(read("=== 1 ===~a {'a':1} x~=== 2 ===~a {'a':1} y").warnings())
        .contains(RECORDING.text("trace.runs", 2, "2"));
  }
}
