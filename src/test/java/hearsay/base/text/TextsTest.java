package hearsay.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Holds every file of texts against its English one, and that against the room that says it.
class TextsTest {
  private static final Path TEXTS = Path.of("src/main/resources/hearsay");
  private static final Path ROOMS = Path.of("src/main/java/hearsay");
  private static final Pattern PLACE = Pattern.compile("\\{(\\d+)");
  private static final Pattern SAID =
      Pattern.compile(
          "(?:(?:TEXTS|Texts)\\s*\\.get|\\.phrase|Usage\\.error)\\(\\s*(?:spec,\\s*)?\"([^\"]*[^.\"])\"");

  static Stream<Path> english() throws IOException {
    return Files.walk(TEXTS)
        .filter(file -> file.getFileName().toString().matches("[a-z]+\\.properties"))
        .filter(file -> !file.endsWith("phrases.properties")) // they go into files, in English
        .sorted();
  }

  static Stream<Path> rooms() throws IOException {
    return english().filter(file -> file.endsWith("texts.properties"));
  }

  @ParameterizedTest
  @MethodSource("english")
  void eachLanguageSaysAllOfItWithNoOtherPlaces(Path file) {
    var english = read(file);
    var gaps = new ArrayList<String>();
    for (var language : Language.ALL) {
      var translated =
          language.equals(Locale.ENGLISH) ? english : read(translation(file, language));
      for (var key : union(english, translated)) {
        var text = translated.getProperty(key);
        if (text == null || !english.containsKey(key)) {
          gaps.add("%s: %s %s".formatted(language, key, text == null ? "lacks" : "is too much"));
        } else if (!places(english.getProperty(key)).containsAll(places(text))) {
          gaps.add("%s: %s has places that it lacks in English".formatted(language, key));
        } else if (text.contains("'")) {
          gaps.add("%s: %s has a ' that a place would swallow: write ’".formatted(language, key));
        } else if (!places(text).isEmpty()) {
          new MessageFormat(text, language);
        }
      }
    }

    assertThat(gaps).as("%s", file).isEmpty();
  }

  /// A key stands in the code, whole or up to a point behind which a constant's name follows, so
  /// that whoever reads a text finds who says it.
  @ParameterizedTest
  @MethodSource("rooms")
  void theRoomSaysWhatStandsInItsTextsAndNothingElse(Path file) throws IOException {
    var keys = read(file).stringPropertyNames();
    var code = code(ROOMS.resolve(TEXTS.relativize(file)).getParent()) + layouts(file);

    assertThat(keys).as("said by nobody").allMatch(key -> isSaid(key, code));
    assertThat(found(SAID, code)).as("without a text in %s", file).allMatch(keys::contains);
  }

  private static boolean isSaid(String key, String code) {
    var prefix = key.substring(0, key.lastIndexOf('.') + 1);
    return code.contains('"' + key + '"')
        || code.contains(prefix.isEmpty() ? ".name().toLowerCase(" : '"' + prefix + '"');
  }

  private static String code(Path room) throws IOException {
    try (var files = Files.walk(room)) {
      return files
          .filter(file -> bundleOwner(file).equals(room))
          .filter(file -> file.toString().endsWith(".java"))
          .map(TextsTest::content)
          .collect(Collectors.joining("\n"));
    }
  }

  private static String layouts(Path bundle) throws IOException {
    try (var files = Files.list(bundle.getParent())) {
      return files
          .filter(file -> file.toString().endsWith(".fxml"))
          .map(TextsTest::content)
          .collect(Collectors.joining("\n"));
    }
  }

  private static Path bundleOwner(Path source) {
    var bundle = TEXTS.resolve(ROOMS.relativize(source)).resolve("texts.properties");
    return Files.exists(bundle) ? source : bundleOwner(source.getParent());
  }

  private static List<String> found(Pattern pattern, String code) {
    return pattern.matcher(code).results().map(result -> result.group(1)).toList();
  }

  private static List<String> places(String text) {
    return PLACE.matcher(text).results().map(place -> place.group(1)).distinct().sorted().toList();
  }

  private static TreeSet<String> union(Properties one, Properties other) {
    var keys = new TreeSet<>(one.stringPropertyNames());
    keys.addAll(other.stringPropertyNames());
    return keys;
  }

  private static Path translation(Path file, Locale language) {
    return file.resolveSibling(
        file.getFileName().toString().replace(".", "_" + language.getLanguage() + "."));
  }

  private static Properties read(Path file) {
    var texts = new Properties();
    if (Files.exists(file)) {
      try (var reader = Files.newBufferedReader(file)) {
        texts.load(reader);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return texts;
  }

  private static String content(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
