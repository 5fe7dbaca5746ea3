package hearsay.released;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.net.http.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;

/// Files that released builds wrote, in one folder per commit. Never regenerate or edit them. A
/// Java program ends in `.txt`, so that the formatter leaves it alone.
final class Samples {
  static final Path ROOT = Path.of("src/test/resources/hearsay/released");

  private Samples() {}

  static List<Path> endingWith(String suffix) throws IOException {
    try (var files = Files.walk(ROOT)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  static String changelog() throws IOException {
    return Files.readString(Path.of("CHANGELOG.md"));
  }

  static JsonNode json(Path file) throws IOException {
    return Json.parse(Files.readAllBytes(file));
  }

  /// Checks that the JSON has everything that a release wrote. Its objects may have more fields.
  static void assertContains(JsonNode actual, JsonNode released) {
    assertThat(actual.getNodeType()).as("%s", released).isEqualTo(released.getNodeType());
    if (released.isObject()) {
      released.forEachEntry((name, value) -> assertContains(actual.path(name), value));
    } else if (released.isArray()) {
      assertThat(actual).hasSameSizeAs(released);
      for (int i = 0; i < released.size(); i++) {
        assertContains(actual.get(i), released.get(i));
      }
    } else {
      assertThat(actual).isEqualTo(released);
    }
  }
}
