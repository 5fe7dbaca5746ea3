package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SchemaValidationTest {
  private static final Path LESSONS = Path.of("assets", "lessons");
  private static final JsonMapper JSON = new JsonMapper();
  private static final JsonNode SCHEMA = JSON.readTree(LESSONS.resolve("lesson.schema.json"));

  @Test
  void everyShippedLessonIsValid() throws IOException {
    try (var files = Files.walk(LESSONS)) {
      assertThat(files.filter(file -> file.toString().endsWith(".yaml")))
          .isNotEmpty()
          .allSatisfy(file -> assertThat(accepts(Files.readString(file))).isTrue());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "nodes: 3|nodes: \"{more}\"|true",
        "150 ms|\"{more} s\"|true",
        "rule: pn|rule: raft|false",
        "nodes: 3|nodes: 0|false",
        "until:|untill:|false"
      })
  void acceptsPlaceholdersButNoMistakes(String clean, String typed, boolean isValid) {
    assertThat(accepts(GoodLesson.TEXT.replace(clean, typed))).isEqualTo(isValid);
  }

  private static boolean accepts(String yaml) {
    return matches(
        JSON.valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml)), SCHEMA);
  }

  private static boolean matches(JsonNode value, JsonNode schema) {
    return schema.isBoolean()
        ? schema.asBoolean()
        : schema.propertyNames().stream().allMatch(keyword -> satisfies(value, schema, keyword));
  }

  /// Implements the keywords of JSON Schema draft 7 that the schema uses, and fails on any other.
  private static boolean satisfies(JsonNode value, JsonNode schema, String keyword) {
    var rule = schema.get(keyword);
    var keys = value.propertyNames();
    return switch (keyword) {
      case "$schema", "title", "description", "definitions" -> true;
      case "$ref" -> matches(value, SCHEMA.requiredAt(rule.asString().substring(1)));
      case "anyOf" -> rule.valueStream().anyMatch(option -> matches(value, option));
      case "const" -> rule.equals(value);
      case "enum" -> rule.valueStream().anyMatch(value::equals);
      case "type" ->
          (rule.isArray() ? rule.valueStream() : Stream.of(rule))
              .map(JsonNode::asString)
              .anyMatch(type ->
                  type.equals("integer")
                      ? value.isIntegralNumber()
                      : type.equalsIgnoreCase(value.getNodeType().name()));
      case "pattern" ->
          !value.isString() || Pattern.compile(rule.asString()).matcher(value.asString()).find();
      case "minimum" -> !value.isNumber() || value.asDouble() >= rule.asDouble();
      case "maximum" -> !value.isNumber() || value.asDouble() <= rule.asDouble();
      case "minItems" -> !value.isArray() || value.size() >= rule.asInt();
      case "items" -> !value.isArray() || value.valueStream().allMatch(item -> matches(item, rule));
      case "required" ->
          !value.isObject() || rule.valueStream().allMatch(key -> value.has(key.asString()));
      case "propertyNames" -> keys.stream().allMatch(key -> matches(JSON.valueToTree(key), rule));
      case "properties" -> keys.stream().allMatch(key -> matches(value.get(key), rule.path(key)));
      case "additionalProperties" ->
          keys.stream()
              .allMatch(key -> schema.path("properties").has(key) || matches(value.get(key), rule));
      default -> throw new AssertionError("unsupported keyword " + keyword);
    };
  }
}
