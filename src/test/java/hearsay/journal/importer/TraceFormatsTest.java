package hearsay.journal.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.base.text.Wording;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.file.Recording;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Traces as programs write them and people save them. In samples, ' is a double quote and ~ ends a
/// line.
class TraceFormatsTest {
  private static final Texts TEXTS = Texts.of(TraceReader.class);
  private static final String SEND = "{'time':0,'node':'a','event':'send','to':'b','id':1}";
  private static final String RECEIVE = "{'time':1,'node':'b','event':'receive','from':'a','id':1}";
  private static final String PAIR = SEND + "~" + RECEIVE + "~";
  private static final String A = "a {'a':1}";
  private static final String B = "b {'a':1, 'b':1}";
  private static final String INLINE = A + " ask~" + B + " hear~";
  private static final String GOVECTOR = A + "~ask~" + B + "~hear~";

  @TempDir private Path directory;

  private Recording read(String text) throws Exception {
    return read(text, "UTF-8");
  }

  private Recording read(String text, String charset) throws Exception {
    var content = text.replace('\'', '"').replace('~', '\n');
    return RecordingLoader.read(
        Files.writeString(directory.resolve("run.log"), content, Charset.forName(charset)),
        _ -> {});
  }

  private static <T> List<T> events(Recording session, Class<T> type) {
    return session.journal().read(0, (int) session.journal().end()).stream()
        .map(entry -> entry.event())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  private static List<String> labels(Recording session) {
    return events(session, JournalEvent.OperationsApplied.class).stream()
        .map(event -> event.node() + ":" + Objects.requireNonNull(event.note()).text())
        .toList();
  }

  private static void assertOneDelivery(Recording session) {
    assertThat(events(session, JournalEvent.FrameDelivered.class))
        .map(JournalEvent.FrameDelivered::link)
        .containsExactly(new Link("a", "b"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        GOVECTOR,
        INLINE,
        "~~" + GOVECTOR,
        "~" + GOVECTOR,
        "ask~" + A + "  ~hear~" + B,
        "ask " + A + "~hear " + B,
        A + "~~ask~~" + B + "~~hear",
        "17 " + A + "~ask~18 " + B + "~hear",
        " ~=== Execution #1  ===~" + A + "~ask~ ~=== Execution #2  ===~" + B + "~hear",
        "[INFO] [app/a] {'a' : 1} ask~[INFO] [app/b] {'a' : 1, 'b' : 1} hear",
        ShivizTrace.CLOCK_FIRST + "~" + GOVECTOR,
        "(?<host>[^[ \\n]+) (?<clock>{[^]*?})(?<my_gap> )(?<event>.*)~~" + INLINE,
        "(?<host>\\w) (?<clock>{.*}) (?<event>.*)~~> " + A + " ask~> " + B + " hear",
        ShivizTrace.CLOCK_FIRST + "~~a {\\'a\\':1,\\'b\\':0}~ask~" + B + "~hear"
      })
  void everyClockLayoutGivesTheSameEvents(String text) throws Exception {
    var session = read(text);

    assertThat(labels(session)).containsExactly("a:ask", "b:hear");
    assertOneDelivery(session);
    assertThat(session.warnings()).isEqualTo(TEXTS.get("trace.no_times"));
  }

  @Test
  void ambiguousLineOrderIsReported() throws Exception {
    assertThat(read("banner~" + GOVECTOR).warnings())
        .contains(TEXTS.get("trace.text_first", ShivizTrace.CLOCK_FIRST));
  }

  @Test
  void brokenClockDoesNotShiftLaterTexts() throws Exception {
    assertThat(labels(read(A + "~ask~a {'a~cut~" + B + "~hear")))
        .containsExactly("a:ask", "b:hear");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "=== one ===~" + GOVECTOR + "=== two ===~" + GOVECTOR,
        ShivizTrace.CLOCK_FIRST + "~-- (?<trace>.*)~-- 1~" + GOVECTOR + "-- 2~c {'c':1}~other",
        "~-- (?<trace>.*)~-- 1~ask~" + A + "~hear~" + B + "~-- 2~other~" + A
      })
  void firstExecutionIsShown(String text) throws Exception {
    var session = read(text);

    assertThat(labels(session)).containsExactly("a:ask", "b:hear");
    assertThat(session.warnings())
        .containsPattern("^" + Wording.RECORDING.pattern("trace.runs", 2, Wording.ANY));
  }

  @Test
  void repeatedGroupMatchesLongText() throws Exception {
    var text = "x".repeat(20_000);

    assertThat(labels(read("(?<host>a) (?<clock>{.*}) (?<event>(\\w|-)*)~~" + A + " " + text)))
        .containsExactly("a:" + text);
    assertThatThrownBy(() -> read("(?<host>)(?<clock>)(?<event>(x|yz)*)~~" + text.repeat(50)))
        .hasMessageContaining(TEXTS.get("trace.deep"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[" + SEND + "," + RECEIVE + "]",
        "{'events': [~" + SEND + ",~" + RECEIVE + "~]}",
        "[~{~'node': 'a',~'event': 'send',~'to': 'b'~},~" + RECEIVE + "~]",
        "\033[36ma-1 |\033[0m " + SEND + "\rb-1 | " + RECEIVE,
        SEND + "~{'Node':'b','Event':'RECEIVE'}",
        SEND + "~{'node':'b ','event':'recv','from':'a','id':1.0,}"
      })
  void everyJsonSpellingGivesTheSameMessage(String text) throws Exception {
    var session = read(text);

    assertOneDelivery(session);
    assertThat(session.warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM"})
  void windowsEncodingsAreRead(String charset) throws Exception {
    assertThat(labels(read(PAIR + "{'node':'b','event':'prüft'}", charset)))
        .containsExactly("b:prüft");
  }

  @Test
  void linesThatAreNotUtf8AreNamed() throws Exception {
    assertThat(read(PAIR + "{'node':'b','event':'prüft'}", "windows-1252").warnings())
        .contains(TEXTS.get("trace.encoding", "3"));
  }

  @Test
  void decomposedAccentsNameTheSameNode() throws Exception {
    var session = read("{'node':'é','event':'x'}~{'node':'e\\u0301','event':'y'}");

    assertThat(labels(session)).containsExactly("é:x", "é:y");
  }

  @Test
  @Tag("long")
  void cutOrOverlongLineCostsOnlyItself() throws Exception {
    int limit = TraceReader.MAX_LINE_MEBIBYTES;
    var session =
        read(SEND + "~" + "x".repeat((limit << 20) + 1) + "~{'Ã':~" + RECEIVE, "ISO-8859-1");

    assertOneDelivery(session);
    assertThat(session.warnings())
        .contains(
            TEXTS.get("trace.place", "2", TEXTS.get("trace.long_line", limit)),
            TEXTS.get("trace.place", "3", TEXTS.get("trace.json")));
  }

  @Test
  void unmatchedReceivesAndNearMissesAreReported() throws Exception {
    assertThat(read(PAIR + RECEIVE).warnings()).isEqualTo(TEXTS.get("trace.unmatched", "3"));
    assertThat(read(SEND + "~" + RECEIVE.replace("1}", "2}")).warnings())
        .isEqualTo(TEXTS.get("trace.unmatched", "2"));
    assertThat(read(PAIR.replace("receive", "got")).warnings())
        .isEqualTo(TEXTS.get("trace.near_miss", "got"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0,5                                     | 500
          250 ms                                  | 250
          0:01:02.5                               | 62500
          1777889730500                           | 1777889730500
          1777889730500000000                     | 1777889730500
          2026-05-04 10:15:30,500                 | 1777889730500
          2026/05/04 10:15:30.5 UTC               | 1777889730500
          04.05.2026 10:15:30                     | 1777889730000
          2026-05-04 12:15:30.5 +0200 CEST m=+0.1 | 1777889730500
          Mon, 4 May 2026 10:15:30 GMT            | 1777889730000
          """)
  void commonTimeSpellingsAreRead(String text, long millis) throws Exception {
    assertThat(Objects.requireNonNull(TraceTime.parse(text)).nanos()).isEqualTo(millis * 1_000_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1,500", "01/02/2026 10:00:00", "10:15", "1e-999999999"})
  void ambiguousTimesAreNotGuessed(String text) {
    assertThatThrownBy(() -> TraceTime.parse(text)).hasMessage(TEXTS.get("trace.time", text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1200.0", "-1.2e3", "'-1200'", "'−1 200'"})
  void commonNumberSpellingsAreRead(String text) throws Exception {
    var end = read("{'node':'a','event':'x','value':" + text + "}").journal().latest();

    assertThat(end.node("a").orElseThrow().shownValue()).isEqualTo(-1200);
  }

  @Test
  void refusalsNameTheirCause() throws Exception {
    var event = "{'node':'%s','event':'x'}~";
    var crowd =
        IntStream.rangeClosed(0, 1000)
            .mapToObj(i -> event.formatted(i))
            .collect(Collectors.joining());

    assertThat(labels(read(event.formatted("n".repeat(255))))).hasSize(1);
    Map.of(
            event.formatted("n".repeat(256)),
            TEXTS.get("trace.long_name", "node", 255),
            crowd,
            TEXTS.get("trace.many_nodes", 1000),
            "hello",
            TEXTS.get("trace.format", ShivizTrace.CLOCK_FIRST),
            "INFO jepsen.core: starting",
            TEXTS.get("trace.maelstrom.no_messages"),
            ShivizTrace.CLOCK_FIRST + "~~hello",
            TEXTS.get("trace.no_match"))
        .forEach((text, cause) -> assertThatThrownBy(() -> read(text)).hasMessageContaining(cause));
  }

  @Test
  @Tag("long")
  void inferredMessagesDoNotCountAsWrittenEvents() throws Exception {
    var clocks = new MessageInference();
    for (long i = 1; i <= 50_001; i++) {
      clocks.add(i, "a", Map.of("a", i), "");
      clocks.add(i, "b", Map.of("a", i, "b", i), "");
    }
    var found = new TraceCollector();

    clocks.addTo(found);

    assertThat(found.events()).hasSize(200_004);
  }

  private static String logged(int second, String text) {
    return "2026-01-01 00:00:0" + second + ",000{GMT} INFO " + text + "~";
  }

  private static String message(int second, String way, String from, String to, String body) {
    return logged(
        second,
        ":%s #maelstrom.net.message.Message{:id %d, :src '%s', :dest '%s', :body {%s}}"
            .formatted(way, second, from, to, body));
  }

  @Test
  void maelstromLogShowsPartitionsLossesAndReads() throws Exception {
    var reply = ":meta {:type 'x', :value 1}, :type 'read_ok', :value 7";
    var session =
        read(
            message(0, "send", "n0", "c2", reply)
                + message(0, "recv", "n0", "c2", reply)
                + logged(1, ":nemesis :info :start-partition [:isolated {'n1' #{'n0'}}]")
                + message(2, "send", "n0", "n1", "")
                + logged(3, ":nemesis :info :stop-partition :network-healed")
                + message(4, "send", "n1", "n0", "")
                + message(9, "send", "c10", "n0", ""));
    var link = new Link("n0", "n1");
    var end = session.journal().latest();

    assertThat(events(session, JournalEvent.LinkFaultsChanged.class))
        .containsExactly(
            new JournalEvent.LinkFaultsChanged(link, LinkFaults.NONE.withSevered(true)),
            new JournalEvent.LinkFaultsChanged(link, LinkFaults.NONE));
    assertThat(events(session, JournalEvent.FrameLost.class))
        .map(JournalEvent.FrameLost::link)
        .containsExactly(link, link.reversed());
    assertThat(end.node("n0").orElseThrow().shownValue()).isEqualTo(7);
    assertThat(session.rows().shown(end.nodes().keySet())).containsExactly("n0", "n1", "c2", "c10");
  }
}
