package hearsay.journal.importer;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.EVENT_TEXT;
import static hearsay.base.text.Wording.RECORDING;
import static hearsay.base.text.Wording.SPREAD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.RandomStory;
import hearsay.journal.causality.VectorClocks;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.export.TextFormat;
import hearsay.journal.export.TextFormatTest;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingException;
import hearsay.journal.file.RecordingJson;
import hearsay.journal.file.SessionFixtures;
import hearsay.journal.series.TimeSeries;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.spread.RumourQuery;
import hearsay.journal.text.EventText;
import hearsay.journal.verdict.Verdict;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.type.TypeReference;

/// Traces of other programs, opened by the same call as our own sessions.
class TraceReaderTest {
  private static final Pattern CLOCK = Pattern.compile("(?m)^(\\S+) (\\{.*})$");

  @TempDir private Path directory;

  private Recording read(String... lines) throws IOException, RecordingException {
    var file = directory.resolve("some.log");
    Files.writeString(file, String.join("\n", lines));
    return RecordingLoader.read(file, part -> {});
  }

  private static Recording sample(String name) throws Exception {
    var file =
        Objects.requireNonNull(
            TraceReaderTest.class.getResource("/hearsay/journal/importer/traces/" + name), name);
    return RecordingLoader.read(Path.of(file.toURI()), part -> {});
  }

  private static String problem(int line, String key, Object... arguments) {
    return RECORDING.text("trace.place", line, RECORDING.text(key, arguments));
  }

  private static List<String> words(Recording session) {
    var journal = session.journal();
    return journal.read(0, (int) journal.end()).stream()
        .map(entry -> EventText.line(entry.event()))
        .toList();
  }

  /// Clocks of what the nodes did by themselves, by node, in their order.
  private static Map<String, List<Map<String, Long>>> clocks(Journal journal) {
    var clocks = new VectorClocks();
    var own = new HashMap<String, List<Map<String, Long>>>();
    for (var entry : journal.read(0, (int) journal.end())) {
      var stamped = clocks.take(entry);
      if (entry.event() instanceof JournalEvent.OperationsApplied applied) {
        own.computeIfAbsent(applied.node(), _ -> new ArrayList<>())
            .add(stamped.orElseThrow().clock());
      }
    }
    return own;
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,1", "PN,2", "VERSIONED,3"})
  @Tag("long")
  void aSessionsShivizLogTellsTheSameOrderWhenItIsOpenedAgain(Rule rule, long seed)
      throws Exception {
    var session =
        SessionFixtures.journal(RandomStory.of(rule, seed, 260).entries(), Integer.MAX_VALUE / 2);
    var text = new StringBuilder();
    TextFormat.SHIVIZ.write(session, 0, session.end(), text, part -> {});

    var opened = clocks(read(text.toString()).journal());

    var events = CLOCK.matcher(text).results().toList();
    assertThat(events).as("seed %d", seed).hasSizeGreaterThan(100);
    for (var one : events) {
      for (var other : events) {
        var earlier = clock(one.group(2));
        var later = clock(other.group(2));
        var from = one.group(1);
        var to = other.group(1);
        long own = earlier.get(from);
        var openedEarlier = opened.get(from).get((int) own - 1);
        var openedLater = opened.get(to).get((int) (later.get(to) - 1));

        assertThat(openedLater.getOrDefault(from, 0L) >= openedEarlier.get(from))
            .as("seed %d: %s before %s", seed, earlier, later)
            .isEqualTo(later.getOrDefault(from, 0L) >= own);
      }
    }
  }

  private static Map<String, Long> clock(String json) {
    return RecordingJson.MAPPER.readValue(json, new TypeReference<Map<String, Long>>() {});
  }

  @Test
  void linesThatAnyProgramCanPrintAreSeenAsNodesMessagesAndRumours() throws Exception {
    var session = sample("two-phase-commit.jsonl");
    var journal = session.journal();
    var end = journal.latest();

    assertThat(words(session))
        .contains(
            "shop: order 7",
            EVENT_TEXT.text("trace.sent", "shop", "store") + ": prepare",
            EVENT_TEXT.text("trace.delivered", "store", "shop") + ": prepare",
            "bank: prepared, " + EVENT_TEXT.text("trace.value", 100),
            EVENT_TEXT.text("node.crashed", "store"),
            EVENT_TEXT.text("frame.lost", "shop", "store") + ": the store is down");
    assertThat(end.node("bank").map(NodeSnapshot::shownValue)).contains(BigInteger.valueOf(93));
    assertThat(end.node("shop").map(NodeSnapshot::hasKnownValue)).contains(false);
    assertThat(Verdict.of(end)).isEqualTo(new Verdict.NotChecked());
    var values = new TimeSeries();
    journal.read(0, (int) journal.end()).forEach(values::accept);
    assertThat(values.value("bank", values.size() - 1)).isEqualTo(93);
    assertThat(values.value("shop", values.size() - 1)).isNaN();
    long order = words(session).indexOf("shop: order 7");
    var rumour = RumourQuery.of(journal, order).orElseThrow();
    rumour.advance((int) journal.end());
    assertThat(rumour.result().text()).isEqualTo(SPREAD.text("rumour", "order 7", "shop"));
    assertThat(rumour.result().receipts()).containsOnlyKeys("shop", "bank", "store");
  }

  @Test
  void aMaelstromLogShowsItsMessagesAndNotWhereTheTraceEnds() throws Exception {
    var session = sample("maelstrom-broadcast.txt");

    assertThat(words(session))
        .contains(
            EVENT_TEXT.text("trace.sent", "c3", "n0") + ": broadcast",
            EVENT_TEXT.text("trace.delivered", "n1", "n0") + ": gossip")
        .doesNotContain(EVENT_TEXT.text("trace.delivered", "n2", "n0") + ": gossip");
    assertThat(session.journal().latest().flights().values())
        .singleElement()
        .satisfies(flight -> assertThat(flight.isExternal()).as("end unknown").isTrue());
  }

  /// A message that b passed on did not come from a as well.
  @Test
  void messagesAreFoundBetweenVectorClocksAndNoneThatNeedNotHaveBeen() throws Exception {
    var session =
        read("x", "a {\"a\":1}", "y", "b {\"a\":1,\"b\":1}", "z", "c {\"a\":1,\"b\":1,\"c\":1}");

    assertThat(
            words(session).stream()
                .filter(line -> line.matches(EVENT_TEXT.pattern("trace.sent", ANY, ANY) + ".*")))
        .containsExactly(
            EVENT_TEXT.text("trace.sent", "a", "b") + ": x",
            EVENT_TEXT.text("trace.sent", "b", "c") + ": y");
  }

  @Test
  void anExpressionOnTopTellsHowEventsAreWritten() throws Exception {
    var session =
        read(
            "(?<date>\\d+) (?<host>\\w+) (?<clock>{.*}) (?<event>.*)",
            "",
            "17 a {\"a\":1} asks",
            "18 b {\"a\":1,\"b\":1} answers");

    assertThat(words(session))
        .contains("a: asks", EVENT_TEXT.text("trace.sent", "a", "b") + ": asks", "b: answers");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          oops                                         | trace.json  | ""     |
          {'node':'a'                                  | trace.json  | ""     |
          {'event':'x'}                                | trace.field | node   | 'node':'a'
          {'node':'a'}                                 | trace.field | event  | 'event':'send'
          {'node':'a','event':'send'}                  | trace.field | to     | 'to':'b'
          {'node':'\\ud800','event':'x'}                | trace.field | node   | 'node':'a'
          """)
  void oneBadLineIsNamedWithARemedyAndTheRestIsShown(
      String line, String key, String subject, String example) throws Exception {
    var session =
        read(
            "{\"node\":\"a\",\"event\":\"begin\"}",
            line.replace('\'', '"'),
            "",
            "{\"node\":\"a\",\"event\":\"end\"}");

    assertThat(words(session)).contains("a: begin", "a: end");
    assertThat(session.warnings())
        .startsWith(
            RECORDING.text(
                "trace.left_out",
                1,
                problem(2, key, subject, String.valueOf(example).replace('\'', '"'))));
  }

  @Test
  void aClockWithoutItsHostAndWordsWithoutAClockAreNamed() throws Exception {
    var session =
        read("x", "a {\"a\":1}", "y", "a {\"b\":1}", "lost words", "", "z", "a {\"a\":2}");

    assertThat(words(session)).contains("a: x", "a: z").doesNotContain("a: y");
    assertThat(session.warnings())
        .containsPattern(
            "^"
                + RECORDING.pattern(
                    "trace.left_out",
                    2,
                    problem(3, "trace.clock", "a") + "; " + problem(5, "trace.no_event", ANY)));
  }

  @Test
  @Tag("long")
  void anExpressionThatCantBeUsedIsRefusedWithItsLine() {
    assertThatThrownBy(() -> read("(?<host>a)(?<clock>b", "", "ab"))
        .isInstanceOf(RecordingException.class)
        .hasMessageMatching(RECORDING.pattern("line", 1, RECORDING.text("trace.syntax", ANY)));
    assertThatThrownBy(() -> read("(?<host>(a|aa)+\\2)b(?<clock>)(?<event>)", "", "a".repeat(60)))
        .hasMessage(RECORDING.text("line", 1, RECORDING.text("trace.slow")));
  }

  /// Their clocks disagree: b's is two seconds late.
  @Test
  void noMessageArrivesBeforeItIsSentWhateverTheClocksSay() throws Exception {
    var session =
        read(
            "{\"time\":3,\"node\":\"b\",\"event\":\"receive\",\"from\":\"a\"}",
            "{\"time\":5,\"node\":\"a\",\"event\":\"send\",\"to\":\"b\"}");

    assertThat(words(session))
        .endsWith(
            EVENT_TEXT.text("trace.sent", "a", "b"), EVENT_TEXT.text("trace.delivered", "b", "a"));
  }

  @Test
  void namesOfAnyScriptAndMomentsOfTwoCenturiesHaveRoom() throws Exception {
    var name = "\u8a71".repeat(85);
    var event = "{\"node\":\"%s\",\"event\":\"x\",\"time\":%d}";

    var session =
        read(event.formatted(name, -4_500_000_000L), event.formatted(name, 4_500_000_000L));

    assertThat(words(session)).contains(name + ": x");
    assertThat(session.warnings()).isEmpty();
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,1", "PN,2", "VERSIONED,3"})
  @Tag("long")
  void ourOwnJsonLinesOpenAgainWithTheSameValuesAndFrames(Rule rule, long seed) throws Exception {
    var own = TextFormatTest.journal(RandomStory.of(rule, seed, 300));

    var session = read(TextFormatTest.text(TextFormat.JSONL, own, 0, Long.MAX_VALUE));

    assertThat(session.warnings())
        .doesNotContainPattern(RECORDING.pattern("trace.place", ANY, ANY));
    assertThat(sent(session.journal())).isEqualTo(sent(own)).isPositive();
    assertThat(own.latest().nodes().values())
        .filteredOn(NodeSnapshot::isRunning)
        .isNotEmpty()
        .allSatisfy(node ->
            assertThat(session.journal().latest().node(node.name()).orElseThrow().shownValue())
                .isEqualTo(node.shownValue()));
  }

  @Test
  void aTraceWrittenAsJsonLinesKeepsItsValuesAndGainsNone() throws Exception {
    var trace =
        read(
"""
{"node":"a","event":"paid","value":100}
{"node":"a","event":"send","to":"b","carries":"order"}
{"node":"b","event":"receive","from":"a"}
{"node":"c","event":"crash"}
{"node":"c","event":"start","value":-5}
""");

    var again = read(TextFormatTest.text(TextFormat.JSONL, trace.journal(), 0, Long.MAX_VALUE));

    assertThat(again.journal().latest().nodes().values())
        .map(node -> node.name() + " " + (node.hasKnownValue() ? node.shownValue() : "?"))
        .containsExactlyInAnyOrder("a 100", "b ?", "c -5");
  }

  private static long sent(Journal journal) {
    return journal.read(0, (int) journal.end()).stream()
        .filter(entry -> entry.event() instanceof JournalEvent.FrameSent)
        .count();
  }

  @Test
  void fieldsThatOurOwnLinesHaveTooMakeNoLineOurs() throws Exception {
    var session = read("{\"position\":1,\"seconds\":1,\"event\":\"ready\",\"node\":\"a\"}");

    assertThat(words(session)).contains("a: ready");
  }

  @Test
  void datesBesideSecondsAreRemarkedOn() throws Exception {
    var event = "{\"node\":\"a\",\"event\":\"x\",\"time\":%s}";

    var session = read(event.formatted(1), event.formatted("\"2026-05-04T10:15:30Z\""));

    assertThat(session.warnings()).contains(RECORDING.text("trace.mixed_times"));
  }

  /// What a trace says may take up far more than its text.
  @Test
  void whatDoesNotFitInMemoryIsRefusedBeforeItIsFull() {
    var lines = new byte[10_000];
    Arrays.fill(lines, (byte) '\n');
    var rumours = new StringBuilder();
    for (int i = 0; i < 400; i++) {
      rumours.append("{\"node\":\"a\",\"event\":\"x\",\"carries\":\"%d\"}\n".formatted(i));
    }

    for (var text : List.of(lines, rumours.toString().getBytes(StandardCharsets.UTF_8))) {
      assertThatThrownBy(() ->
              TraceReader.read(TraceReader.Format.JSON, new ByteArrayInputStream(text), 0, 200_000))
          .isInstanceOf(RecordingException.class)
          .hasMessageFindingMatch(RECORDING.pattern("memory", ANY));
    }
  }

  @Test
  void aClockThatIsNoneAndADayThatNeverWasAreNamed() throws Exception {
    var clock =
        read("(?<host>\\S*) (?<clock>.*)(?<event>)", "", "a {\"a\":1}", "b {\"b\":null}", "c null");
    var message = ":send #maelstrom.net.message.Message{:id 0, :src \"a\", :dest \"b\", :body {}}";
    var day = read("2026-01-01 10:00:00,000 " + message, "2026-02-31 10:00:00,000 " + message);

    assertThat(clock.warnings())
        .contains(problem(4, "trace.clock", "b"), RECORDING.text("trace.place", 5, ""));
    assertThat(day.warnings()).contains(problem(2, "trace.time", "2026-02-31T10:00:00.000"));
  }
}
