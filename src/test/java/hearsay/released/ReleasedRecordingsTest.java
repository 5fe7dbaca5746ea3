package hearsay.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.base.text.Language;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.export.TextFormat;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.file.migration.LegacySentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class ReleasedRecordingsTest {
  static List<Path> recordings() throws IOException {
    return Samples.endingWith(".hearsay");
  }

  static List<Path> valueTables() throws IOException {
    return Samples.endingWith(".csv");
  }

  @ParameterizedTest
  @MethodSource("recordings")
  @Tag("long")
  void everyEventSurvivesOpeningAndSaving(Path file, @TempDir Path scratch) throws Exception {
    var counts = Samples.json(file.resolveSibling("events-expected.json"));
    var copy = scratch.resolve("copy.hearsay");

    RecordingFile.write(copy, RecordingFile.read(file, _ -> {}), _ -> {});

    var stored = lines(file, "event");
    var saved = lines(copy, "event");
    assertThat(saved).hasSize(counts.get(file.getFileName().toString()).asInt());
    for (int i = 0; i < stored.size(); i++) {
      assertThat(withSentences(saved.get(i)).properties())
          .containsAll(withSentences(stored.get(i)).properties());
    }
    for (var field : List.of("bookmarks", "layout", "lines")) {
      assertThat(lines(copy, "hearsay").getFirst().get(field))
          .isEqualTo(lines(file, "hearsay").getFirst().get(field));
    }
  }

  @ParameterizedTest
  @MethodSource("valueTables")
  void nodesHaveTheRecordedValues(Path table) throws Exception {
    var recording = Path.of(table.toString().replace(".csv", ".hearsay"));
    var journal = RecordingFile.read(recording, _ -> {}).journal();
    var csv = new StringBuilder();

    TextFormat.CSV.write(journal, journal.begin(), journal.end(), csv, _ -> {});

    // The first column of b9c29368 holds the slowed cluster clock instead of real seconds.
    var ignored = table.getParent().endsWith("b9c29368") ? "(?m)^[^,]*" : "";
    assertThat(csv.toString().replaceAll(ignored, ""))
        .isEqualToNormalizingNewlines(Files.readString(table).replaceAll(ignored, ""));
  }

  @Test
  @Tag("long")
  void everyEventTypeHasASample() throws Exception {
    var sampled = new HashSet<Class<?>>();
    for (var file : recordings()) {
      var journal = RecordingFile.read(file, _ -> {}).journal();
      for (long position = journal.begin(); position < journal.end(); position++) {
        sampled.add(journal.entry(position).event().getClass());
      }
    }

    assertThat(sampled).containsAll(leaves(JournalEvent.class).toList());
  }

  @Test
  @Tag("long")
  void everyKindOfStepHasASample() throws Exception {
    var sampled = new HashSet<Class<?>>();
    for (var file : recordings()) {
      for (var entry : RecordingFile.read(file, _ -> {}).journal().read(0, Integer.MAX_VALUE)) {
        if (entry.event() instanceof JournalEvent.Stepped(var step, _)) {
          sampled.add(step.getClass());
        }
      }
    }

    assertThat(sampled).containsAll(leaves(Step.class).toList());
  }

  @ParameterizedTest
  @MethodSource("recordings")
  @Tag("long")
  void storedLossReasonsAreTranslated(Path file) throws Exception {
    var journal = RecordingFile.read(file, _ -> {}).journal();
    var reasons = new HashSet<Detail>();
    journal
        .latest()
        .links()
        .values()
        .forEach(link -> reasons.addAll(link.traffic().losses().keySet()));
    for (var reason : reasons) {
      var texts = new HashSet<String>();
      for (var language : Language.ALL) {
        Language.set(language);
        texts.add(reason.text());
      }
      assertThat(texts).hasSameSizeAs(Language.ALL);
    }
    if (file.endsWith("tour.hearsay")) {
      assertThat(reasons).isNotEmpty();
    }
  }

  @AfterEach
  void resetLanguage() {
    Language.set(Locale.ENGLISH);
  }

  /// Returns the line's event with keyed details written as in version 4.
  private static JsonNode withSentences(JsonNode line) {
    var event = (ObjectNode) line.get("event");
    for (var field : List.of("reason", "detail", "dropped", "note", "text")) {
      if (event.path(field).isArray()) {
        event.put(field, LegacySentences.format(detail(event.get(field))));
      }
    }
    return event;
  }

  private static Detail detail(JsonNode json) {
    return json.isArray()
        ? Detail.of(
            json.get(0).asString(), json.valueStream().skip(1).map(it -> detail(it)).toArray())
        : Detail.literal(json.asString());
  }

  private static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(ReleasedRecordingsTest::leaves)
        : Stream.of(type);
  }

  private static List<JsonNode> lines(Path recording, String withField) throws IOException {
    try (var in = new GZIPInputStream(Files.newInputStream(recording))) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .map(JsonMapper.shared()::readTree)
          .filter(line -> line.has(withField))
          .toList();
    }
  }
}
