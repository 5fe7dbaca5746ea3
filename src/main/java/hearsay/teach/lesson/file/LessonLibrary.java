package hearsay.teach.lesson.file;

import hearsay.base.text.NearestWord;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// The built-in lessons, loaded from the `lessons` resource directory.
public final class LessonLibrary {
  /// A file used to locate the lessons directory. Some class loaders cannot look up directories.
  private static final String SCHEMA_RESOURCE = "/hearsay/assets/lessons/lesson.schema.json";

  private static final Texts TEXTS = Texts.of(LessonLibrary.class, "library");

  /// A name that denotes no single lesson. The message says how to name one.
  public static final class UnknownLesson extends IOException {
    private static final long serialVersionUID = 1;

    private UnknownLesson(String message) {
      super(message);
    }
  }

  private final Map<String, String> texts;

  /// Takes the YAML text of each lesson by its ID.
  LessonLibrary(Map<String, String> texts) {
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

  /// Returns the ID of the lesson that has `name` as its ID, or as its title in any language. In a
  /// title, case, accents, spaces and punctuation do not matter. Looking for one reads every
  /// lesson.
  ///
  /// @throws UnknownLesson if no lesson or several have that title
  public String idOf(String name) throws UnknownLesson {
    if (texts.containsKey(name)) {
      return name;
    }
    var ids = new HashMap<String, String>();
    var titled = new TreeSet<String>();
    for (var id : ids()) {
      ids.put(id, id);
      for (var title : titles(id)) {
        ids.putIfAbsent(title, id);
        if (folded(title).equals(folded(name))) {
          titled.add(id);
        }
      }
    }
    if (titled.size() == 1) {
      return titled.first();
    }
    throw new UnknownLesson(
        titled.isEmpty()
            ? NearestWord.of(name, ids.keySet())
                .map(near -> TEXTS.get("near", name, ids.getOrDefault(near, near)))
                .orElseGet(() -> TEXTS.get("none", name))
            : TEXTS.get("ambiguous", name, String.join(", ", titled)));
  }

  private Collection<String> titles(String id) {
    return find(id, 1)
        .flatMap(LessonFile.Result::lesson)
        .map(lesson -> lesson.title().byLanguage().values())
        .orElse(List.of());
  }

  /// Returns the form in which titles are compared. Slashes stay, so that the path of a missing
  /// file is never taken for a title.
  public static String folded(String title) {
    var upper = title.toUpperCase(Locale.ROOT); // turns ı into I, and ß into SS
    return Normalizer.normalize(upper, Normalizer.Form.NFKD)
        .replaceAll("[^\\p{Lu}\\p{Lo}\\p{N}/\\\\]", "");
  }

  /// Returns a lesson's YAML, or empty if the ID is unknown.
  public Optional<String> text(String id) {
    return Optional.ofNullable(texts.get(id));
  }

  /// Returns the variant of a lesson that the seed selects, or empty if the ID is unknown.
  public Optional<LessonFile.Result> find(String id, long seed) {
    return text(id).map(text -> LessonFile.read(text, id + LessonFile.EXTENSION, seed));
  }
}
