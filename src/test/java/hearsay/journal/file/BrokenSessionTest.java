package hearsay.journal.file;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.RECORDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.Sweep;
import hearsay.base.text.Detail;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.RandomStory;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whatever is in a file, it is read as it should be or refused with a message that names the line.
/// `-Dhearsay.session.steps=3500` for longer stories.
class BrokenSessionTest {
  private static final int STEPS = Integer.getInteger("hearsay.session.steps", 400);
  private static final String REFUSAL = RECORDING.pattern("line", ANY, ANY);

  private static Recording recording(Rule rule, long seed) {
    return SessionFixtures.of(
        SessionFixtures.journal(RandomStory.of(rule, seed, STEPS).entries(), STEPS / 2));
  }

  /// Only one kind of end is allowed besides a session.
  private static boolean isRefused(byte[] file, String what) throws IOException {
    try {
      SessionFixtures.read(file);
      return false;
    } catch (RecordingException e) {
      assertThat(e.getMessage()).as(what).matches(REFUSAL).hasSizeLessThan(600);
      assertThat(e.getMessage()).as(what).doesNotContain("hearsay.", ".java");
      return true;
    }
  }

  private static byte[] text(List<String> lines) {
    return (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,1", "VERSIONED,2"})
  @Tag("long")
  void flippedBytesOfThePackedFileAreNoticed(Rule rule, long seed) throws Exception {
    var file = SessionFixtures.packed(recording(rule, seed));
    var lines = SessionFixtures.lines(SessionFixtures.read(file));
    var random = new Random(seed);
    int harmless = 0;

    for (int round = 0; round < 80; round++) {
      var broken = file.clone();
      int at = random.nextInt(broken.length);
      broken[at] ^= (byte) (1 << random.nextInt(8));
      var what = "seed %d, round %d, byte %d".formatted(seed, round, at);
      // Some bits, such as those of gzip's timestamp, do not affect the content.
      if (!isRefused(broken, what)) {
        assertThat(SessionFixtures.lines(SessionFixtures.read(broken))).as(what).isEqualTo(lines);
        harmless++;
      }
    }

    assertThat(harmless).as("seed %d", seed).isLessThan(4);
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,3", "VERSIONED,4"})
  @Tag("long")
  void flippedBytesOfTheTextAreReadAsTheySayOrRefused(Rule rule, long seed) throws Exception {
    var file = text(SessionFixtures.lines(recording(rule, seed)));
    var random = new Random(seed);
    int refused = 0;

    for (int round = 0; round < 120; round++) {
      var broken = file.clone();
      int at = random.nextInt(broken.length);
      broken[at] = round % 2 == 0 ? (byte) random.nextInt(256) : (byte) ('0' + random.nextInt(10));
      refused += isRefused(broken, "seed %d, round %d, byte %d".formatted(seed, round, at)) ? 1 : 0;
    }

    assertThat(refused).as("seed %d", seed).isGreaterThan(20);
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,5", "VERSIONED,6"})
  @Tag("long")
  void aFileThatWasCutOffAnywhereIsRefused(Rule rule, long seed) throws Exception {
    var session = recording(rule, seed);
    var random = new Random(seed);

    for (var file :
        List.of(SessionFixtures.packed(session), text(SessionFixtures.lines(session)))) {
      for (int round = 0; round < 32; round++) {
        // The very last byte is a line's end, or one of the packing's checks.
        int length = round < 20 ? round : random.nextInt(file.length - 1);
        var what = "seed %d, %d of %d bytes".formatted(seed, length, file.length);
        assertThat(isRefused(Arrays.copyOf(file, length), what)).as(what).isTrue();
      }
    }
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,7", "PN,8", "VERSIONED,9", "VERSIONED,10"})
  @Tag("long")
  @Sweep.Sample(every = 2)
  void linesThatWereMovedDroppedOrRepeatedAreNoticed(Rule rule, long seed) throws Exception {
    var lines = SessionFixtures.lines(recording(rule, seed));
    var random = new Random(seed);

    for (int round = 0; round < 32; round++) {
      int one = random.nextInt(lines.size());
      int other = random.nextInt(lines.size());
      var edited = new ArrayList<>(lines);
      switch (round % 4) {
        case 0 -> edited.remove(one);
        case 1 -> edited.add(one, lines.get(other));
        case 2 -> edited.set(one, lines.get(other));
        default -> edited.add(one, "");
      }
      if (!edited.equals(lines)) {
        var what = "seed %d, round %d, lines %d and %d".formatted(seed, round, one, other);
        assertThat(isRefused(text(edited), what)).as(what).isTrue();
      }
    }
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,11", "PN,12", "VERSIONED,13", "VERSIONED,14"})
  @Tag("long")
  @Sweep.Sample(every = 2)
  void numbersThatNobodyCountsTo(Rule rule, long seed) throws Exception {
    var lines = SessionFixtures.lines(recording(rule, seed));
    var random = new Random(seed);
    var numbers =
        List.of(
            "-1",
            "0",
            "9223372036854775807",
            "-9223372036854775808",
            "1e999",
            "4611686018427387904");

    for (int round = 0; round < 50; round++) {
      int at = random.nextInt(lines.size());
      var fields = lines.get(at).split("(?<=[:\\[,])(?=-?\\d)", -1);
      int field = random.nextInt(fields.length);
      fields[field] =
          fields[field].replaceFirst("^-?[\\d.E]+", numbers.get(random.nextInt(numbers.size())));
      var edited = new ArrayList<>(lines);
      edited.set(at, String.join("", fields));
      isRefused(text(edited), "seed %d, round %d: %s".formatted(seed, round, edited.get(at)));
    }
  }

  static Stream<Arguments> defects() {
    return Stream.of(
        Arguments.of(
            "\"session\"", "\"lesson\"", RECORDING.text("line", "1", RECORDING.text("no_session"))),
        Arguments.of(
            "\"version\":19",
            "\"version\":20,\"x\":[{}]",
            RECORDING.text("line", "1", RECORDING.text("newer", "20", "19"))),
        Arguments.of(
            "\"version\":19,", "", RECORDING.text("line", "1", RECORDING.text("no_session"))),
        Arguments.of(
            "\"rule\":\"PN\"",
            "\"rule\":\"XX\"",
            RECORDING.text(
                "line",
                "1",
                "rule: "
                    + RECORDING.text(
                        "value.none_of",
                        "XX",
                        "PN, PART0, LWW, SIBLINGS, OR_SET, CUSTOM_COUNTER, CUSTOM_CART,"
                            + " OPERATIONS_ARRIVAL, OPERATIONS_FIFO, OPERATIONS_CAUSAL"))),
        Arguments.of(
            "\"x\":0.5",
            "\"x\":\"NaN\"",
            RECORDING.text("line", "1", "layout.n1: a position must be two finite numbers")),
        Arguments.of(
            "Warned",
            "Wrned",
            RECORDING.text("line", "2", "event: " + RECORDING.text("value.unknown", "Wrned"))),
        Arguments.of(
            "\"text\":",
            "\"txt\":",
            RECORDING.text("line", "2", "event.text: " + RECORDING.text("value.wrong"))),
        Arguments.of(
            "\"node\":\"n1\",",
            "",
            RECORDING.text("line", "2", "event.node: " + RECORDING.text("value.wrong"))),
        Arguments.of(
            "\"node\":\"n1\"",
            "\"node\":null",
            RECORDING.text("line", "2", "event.node: " + RECORDING.text("value.wrong"))),
        Arguments.of(
            "\"node\":\"n1\"",
            "\"node\":7",
            RECORDING.text("line", "2", "event.node: " + RECORDING.text("value.wrong"))),
        Arguments.of(
            "\"node\":\"n1\"",
            "\"node\":\"n1\",\"node\":\"n1\"",
            RECORDING.text(
                "line",
                "2",
                "event: " + RECORDING.text("value.no_json", "Duplicate Object property \"node\""))),
        Arguments.of(
            "\"wallMillis\":",
            "\"wallMillis\":1.5,\"x\":",
            RECORDING.text("line", "2", "wallMillis: " + RECORDING.text("value.wrong"))),
        Arguments.of(
            "\"loss\":0.0",
            "\"loss\":2.0",
            RECORDING.text("line", "3", "event.faults: loss must be a probability from 0 to 1")),
        Arguments.of(
            "{\"position\":1",
            "{\"position\":3",
            RECORDING.text("line", "3", RECORDING.text("entry.place", "3", "1"))),
        Arguments.of(
            "{\"position\":1",
            "{\"pos\":1",
            RECORDING.text("line", "3", RECORDING.text("line.unknown", "pos"))),
        Arguments.of(
            "{\"position\":1",
            "[{\"position\":1",
            RECORDING.text("line", "3", RECORDING.text("line.unknown", ""))),
        Arguments.of(
            "{\"end\":2}",
            "{\"end\":3}",
            RECORDING.text("line", "4", RECORDING.text("entries.count", 2, 3))),
        Arguments.of("{\"end\":2}", "", RECORDING.text("line", "4", RECORDING.text("cut_off"))),
        Arguments.of(
            "{\"end\":2}",
            "{\"end\":2}{}",
            RECORDING.text("line", "4", RECORDING.text("value.wrong"))));
  }

  @ParameterizedTest
  @MethodSource("defects")
  void theMessageSaysWhatIsWrongAndWhere(String part, String replacement, String message)
      throws IOException {
    var journal =
        SessionFixtures.journal(
            new JournalEvent.Warned("n1", Detail.literal("x")),
            new JournalEvent.LinkFaultsChanged(new Link("n1", "n2"), LinkFaults.NONE));
    var session =
        new Recording(journal, List.of(), Map.of("n1", new Recording.Position(0.5, 0.5)), 1_000);
    var lines = new ArrayList<String>();
    for (var line : SessionFixtures.lines(session)) {
      lines.add(line.replace(part, replacement));
    }
    assertThat(lines).isNotEqualTo(SessionFixtures.lines(session));

    assertThatThrownBy(() -> SessionFixtures.read(lines))
        .isInstanceOf(RecordingException.class)
        .hasMessage(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\n",
        "hello",
        "{}",
        "[]",
        "null",
        "{\"hearsay\":1}",
        "\u0000",
        "\u001f\u008b"
      })
  void whatIsNoSessionIsSaidToBeNone(String text) {
    assertThatThrownBy(() -> SessionFixtures.read(text.getBytes(StandardCharsets.ISO_8859_1)))
        .isInstanceOf(RecordingException.class)
        .hasMessageStartingWith(RECORDING.text("line", "1", ""));
  }

  @Test
  void whatCanNotHaveHappenedIsAFaultOfItsLine() throws Exception {
    var journal =
        SessionFixtures.journal(
            new JournalEvent.ClusterStarted(Rule.PN, "mesh", 0, 1, false),
            new JournalEvent.OperationClicked("n1", Operation.of(1), 1));
    var lines = new ArrayList<>(SessionFixtures.lines(SessionFixtures.of(journal)));
    var state = "{\"state\":0,\"entries\":[[\"n1#1\",4611686018427387904,0]]}";
    var started =
        "{\"position\":%d,\"atNanos\":0,\"wallMillis\":0,"
            + "\"event\":{\"type\":\"NodeStarted\",\"node\":\"n1\","
            + "\"address\":\"127.0.0.1:7001\",\"actor\":\"n1#1\",\"state\":0,\"isForeign\":false}}";
    var applied =
        "{\"position\":%d,\"atNanos\":9000000,\"wallMillis\":0,"
            + "\"event\":{\"type\":\"OperationsApplied\",\"node\":\"n1\","
            + "\"increments\":4611686018427387904,\"decrements\":0,\"before\":0,\"after\":0}}";
    var edited =
        List.of(
            lines.get(0).replace("\"entries\":2", "\"entries\":3"),
            lines.get(1),
            state,
            started.formatted(1),
            applied.formatted(2),
            "{\"end\":3}");

    assertThatThrownBy(() -> SessionFixtures.read(edited))
        .isInstanceOf(RecordingException.class)
        .hasMessageMatching(RECORDING.pattern("line", "5", RECORDING.text("impossible", ANY)));
  }

  @Test
  @Tag("long")
  void aLineWithoutAnEndIsRefusedBeforeItFillsTheMemory() throws Exception {
    var bomb = packed(List.of(), 200 << 20, line -> "a".repeat(1 << 20));

    assertThatThrownBy(() -> SessionFixtures.read(bomb))
        .isInstanceOf(RecordingException.class)
        .hasMessage(RECORDING.text("line", "1", RECORDING.text("line.long")));
  }

  @Test
  void statesToldByVeryLittleAreRefusedBeforeTheyFillTheMemory() throws Exception {
    var lines = SessionFixtures.lines(SessionFixtures.of(SessionFixtures.journal()));
    var big = new StringBuilder("{\"state\":0,\"entries\":[");
    for (int i = 0; i < 10_000; i++) {
      big.append(i == 0 ? "" : ",").append("[\"a%05d#1\",1,0]".formatted(i));
    }
    var file = new ArrayList<>(List.of(lines.getFirst(), big.append("]}").toString()));
    for (int i = 1; i < 2_000; i++) {
      file.add("{\"state\":%d,\"since\":0,\"entries\":[[\"b#1\",%d,0]]}".formatted(i, i));
    }
    var bytes = new ByteArrayInputStream(text(file));

    assertThatThrownBy(() -> new RecordingReader(bytes, 64 << 20).read())
        .isInstanceOf(RecordingException.class)
        .hasMessageMatching(RECORDING.pattern("line", ANY, RECORDING.text("memory", "64")));
  }

  /// 200 states of 1,000 entries take 5 MB; their text, and as many names, take far more.
  @Test
  @Tag("long")
  void wholeStatesCostTheirTextOnlyWhereTheyNameNewActors() throws Exception {
    assertThat(new RecordingReader(wholeStates(state -> 0), 8 << 20).read().journal().end())
        .isZero();

    assertThatThrownBy(() -> new RecordingReader(wholeStates(state -> state), 8 << 20).read())
        .hasMessageContaining(RECORDING.text("memory", "8"));
  }

  /// @param incarnation of the actors of a state
  private static InputStream wholeStates(IntUnaryOperator incarnation) throws IOException {
    var file =
        new ArrayList<>(SessionFixtures.lines(SessionFixtures.of(SessionFixtures.journal())));
    for (int state = 0; state < 200; state++) {
      var entry = "[\"a%04d#" + incarnation.applyAsInt(state) + "\",1,0]";
      var entries = IntStream.range(0, 1_000).mapToObj(entry::formatted).toList();
      file.add(
          file.size() - 1,
          "{\"state\":%d,\"entries\":[%s]}".formatted(state, String.join(",", entries)));
    }
    return new ByteArrayInputStream(text(file));
  }

  @Test
  void entriesWithoutAnEndAreRefusedBeforeTheyFillTheMemory() throws Exception {
    var lines =
        SessionFixtures.lines(
            SessionFixtures.of(SessionFixtures.journal(new JournalEvent.Paused())));
    var file = new ArrayList<>(List.of(lines.getFirst()));
    for (int i = 0; i < 50_000; i++) {
      file.add(lines.get(1).replace("\"position\":0", "\"position\":" + i));
    }
    var bytes = new ByteArrayInputStream(text(file));

    assertThatThrownBy(() -> new RecordingReader(bytes, 1 << 20).read())
        .isInstanceOf(RecordingException.class)
        .hasMessageMatching(RECORDING.pattern("line", ANY, RECORDING.text("memory", "1")));
  }

  @Test
  void nestingWithoutAnEndIsRefused() throws Exception {
    var lines =
        new ArrayList<>(SessionFixtures.lines(SessionFixtures.of(SessionFixtures.journal())));
    lines.set(0, lines.getFirst().replace("\"saved\":", "\"deep\":" + "[".repeat(100_000)));

    assertThatThrownBy(() -> SessionFixtures.read(lines))
        .isInstanceOf(RecordingException.class)
        .hasMessageStartingWith(RECORDING.text("line", "1", ""));
  }

  private static byte[] packed(List<String> lines, long length, UnaryOperator<String> filling)
      throws IOException {
    var out = new ByteArrayOutputStream();
    try (var packed = new GZIPOutputStream(out)) {
      packed.write(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
      var part = filling.apply("").getBytes(StandardCharsets.UTF_8);
      for (long written = 0; written < length; written += part.length) {
        packed.write(part);
      }
    }
    return out.toByteArray();
  }
}
