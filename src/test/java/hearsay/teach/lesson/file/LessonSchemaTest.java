package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Command;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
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
    assertThat(
            part(KnownKeys.NEEDS)
                .at("/properties/rule/anyOf/0/enum")
                .valueStream()
                .map(JsonNode::asString))
        .containsExactlyElementsOf(Command.StartOver.RULE_NAMES);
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
