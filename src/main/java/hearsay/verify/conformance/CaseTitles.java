package hearsay.verify.conformance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/// Maps the ID of a case to its title. An unknown ID stands for itself.
public final class CaseTitles {
  private static final Map<String, String> TITLES = load();

  private CaseTitles() {}

  /// Returns the title shown in reports.
  public static String of(String id) {
    return TITLES.getOrDefault(id, id);
  }

  private static Map<String, String> load() {
    try (var in = Objects.requireNonNull(CaseTitles.class.getResourceAsStream("titles.txt"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> List.of(line.split(" \\| ")))
          .collect(Collectors.toMap(List::getFirst, List::getLast));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
