package hearsay.teach.lesson.file;

import hearsay.base.text.NearestWord;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/// The built-in lessons, loaded from the `lessons` resource directory.
public final class LessonLibrary {
  /// A file used to locate the lessons directory. Some class loaders cannot look up directories.
  private static final String SCHEMA_RESOURCE = "/hearsay/assets/lessons/lesson.schema.json";

  private final Map<String, String> texts;

  private LessonLibrary(Map<String, String> texts) {
    this.texts = texts;
  }

  public static LessonLibrary open() {
    try {
      var schema =
          Objects.requireNonNull(LessonLibrary.class.getResource(SCHEMA_RESOURCE), SCHEMA_RESOURCE)
              .toURI();
      return new LessonLibrary(
          schema.getScheme().equals("jar") ? inJar(schema) : readSiblings(Path.of(schema)));
    } catch (IOException | URISyntaxException broken) {
      throw new IllegalStateException("cannot read the built-in lessons", broken);
    }
  }

  private static Map<String, String> inJar(URI schema) throws IOException {
    try (var _ = FileSystems.newFileSystem(schema, Map.of())) {
      return readSiblings(Path.of(schema));
    }
  }

  private static Map<String, String> readSiblings(Path schema) throws IOException {
    var texts = new TreeMap<String, String>();
    try (var files = Files.list(schema.resolveSibling("."))) {
      for (var file : files.toList()) {
        var name = file.getFileName().toString();
        if (name.toLowerCase(Locale.ROOT).endsWith(LessonFile.EXTENSION)) {
          texts.put(
              name.substring(0, name.length() - LessonFile.EXTENSION.length()),
              Files.readString(file));
        }
      }
    }
    return texts;
  }

  /// Returns the lesson IDs in alphabetical order.
  public List<String> ids() {
    return List.copyOf(texts.keySet());
  }

  /// Returns the ID of the lesson whose ID, or title in any language, is closest to `name`, or
  /// empty if none is close. It reads every lesson.
  public Optional<String> nearestId(String name) {
    var ids = new HashMap<String, String>();
    for (var id : ids()) {
      ids.put(id, id);
      find(id, 1)
          .flatMap(LessonFile.Result::lesson)
          .ifPresent(it -> it.title().byLanguage().values().forEach(title -> ids.put(title, id)));
    }
    return NearestWord.of(name, ids.keySet()).map(ids::get);
  }

  /// Returns the variant of a lesson that the seed selects, or empty if the ID is unknown.
  public Optional<LessonFile.Result> find(String id, long seed) {
    return Optional.ofNullable(texts.get(id))
        .map(text -> LessonFile.read(text, id + LessonFile.EXTENSION, seed));
  }
}
