package hearsay.verify.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Maps the ID of a case to its title and its other names. An unknown ID stands for itself.
public final class CaseTitles {
  private static final Map<String, List<String>> ROWS = load();

  private CaseTitles() {}

  /// Returns the title shown in reports.
  public static String of(String id) {
    return aliases(id).get(1);
  }

  /// Returns the value of the JSON field `name`, which grading scripts may rely on.
  static String jsonName(String id) {
    return aliases(id).get(2);
  }

  /// Returns every text that selects the case, starting with its ID, title and JSON name.
  static List<String> aliases(String id) {
    return ROWS.getOrDefault(id, List.of(id, id, id));
  }

  private static Map<String, List<String>> load() {
    try (var in = Objects.requireNonNull(CaseTitles.class.getResourceAsStream("titles.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> List.of(line.split(" \\| ")))
          .collect(Collectors.toMap(List::getFirst, row -> row));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
