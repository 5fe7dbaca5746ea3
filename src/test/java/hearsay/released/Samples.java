package hearsay.released;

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

  static JsonNode json(Path file) throws IOException {
    return Json.parse(Files.readAllBytes(file));
  }
}
