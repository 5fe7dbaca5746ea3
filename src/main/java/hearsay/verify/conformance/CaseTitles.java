package hearsay.verify.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Maps the stable name of a case to the title shown in reports.
public final class CaseTitles {
  private static final Map<String, String> TITLES = load();

  private CaseTitles() {}

  /// Returns the title, or the name itself if the case has no separate title.
  public static String of(String name) {
    return TITLES.getOrDefault(key(name), name);
  }

  /// Strips spaces and punctuation from a case name. This makes the key independent of the locale,
  /// which determines the digit separators of any numbers in the name.
  private static String key(String name) {
    return name.replaceAll("\\W", "");
  }

  private static Map<String, String> load() {
    try (var in = Objects.requireNonNull(CaseTitles.class.getResourceAsStream("titles.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(connection -> !connection.startsWith("#"))
          .map(connection -> connection.split(" \\| ", 2))
          .collect(Collectors.toMap(row -> key(row[0]), row -> row[1]));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
