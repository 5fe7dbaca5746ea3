package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What editors and authors are told is what the reader takes.
class LessonSchemaTest {
  private static final Path DIRECTORY = Path.of("assets", "lessons");

  private static JsonNode schema;
  private static String page;

  @BeforeAll
  static void read() throws Exception {
    schema = new JsonMapper().readTree(Files.readString(DIRECTORY.resolve("lesson.schema.json")));
    page = Files.readString(Path.of("docs", "writing-lessons.md"));
  }

  private static JsonNode part(KnownKeys keys) {
    return keys == KnownKeys.LESSON
        ? schema
        : schema.get("definitions").get(keys.name().toLowerCase(Locale.ROOT));
  }

  @ParameterizedTest
  @EnumSource
  void schemaHasTheKeysOfTheReaderAndExplainsThem(KnownKeys keys) {
    var part = part(keys);

    assertThat(part.get("properties").propertyNames())
        .containsExactlyInAnyOrderElementsOf(keys.keys());
    assertThat(part.path("required").valueStream().map(JsonNode::asString))
        .containsExactlyInAnyOrderElementsOf(keys.required());
    assertThat(part.get("additionalProperties").asBoolean()).isFalse();
    assertThat(part.get("properties").values()).allMatch(key -> key.has("description"));
  }

  @ParameterizedTest
  @EnumSource
  void pageForAuthorsExplainsEveryKey(KnownKeys keys) {
    assertThat(keys.keys()).allMatch(key -> page.contains("`" + key));
  }

  @Test
  void schemaHasTheWordsOfTheReader() {
    assertWords(KnownKeys.LESSON, "kind", Lesson.Kind.values());
    assertWords(KnownKeys.LESSON, "show", Lesson.Figure.values());

    assertWords(KnownKeys.WORLD, "topology", Topology.values());
    assertWords(KnownKeys.ASK, "form", Page.Form.values());
    assertThat(
            part(KnownKeys.STEP)
                .at("/properties/unlock/anyOf/0/enum")
                .valueStream()
                .map(JsonNode::asString))
        .containsExactlyElementsOf(
            Arrays.stream(Page.Control.values()).map(StepReader::keyword).toList());
  }

  @Test
  void schemaListsTheRules() throws IOException {
    var file = DIRECTORY.resolve("lesson.schema.json");
    var list = Pattern.compile("(?s)\"definitions\".*?\"rule\".*?\"enum\": \\[(\\s*)(.*?)\\s*]");
    var text = Files.readString(file);
    var found = list.matcher(text).results().findFirst().orElseThrow();
    var names = '"' + String.join("\"," + found.group(1) + '"', Rule.NAMES) + '"';

    Approvals.verify(
        file, text.substring(0, found.start(2)) + names + text.substring(found.end(2)));
  }

  private static void assertWords(KnownKeys keys, String key, Enum<?>[] constants) {
    assertThat(
            part(keys)
                .get("properties")
                .get(key)
                .findValue("enum")
                .valueStream()
                .map(JsonNode::asString))
        .containsExactlyElementsOf(Arrays.stream(constants).map(StepReader::keyword).toList());
  }
}
