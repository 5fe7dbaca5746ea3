package hearsay.ui.model.work;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import hearsay.ui.model.work.Entry.Dated;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/// The format of a file of work, which is ASCII. After the header, each line has an entry's
/// checksum, time, kind, ID and JSON. Blank lines keep damage to one entry from reaching the next.
///
/// @param entries the last intact entry with each ID
/// @param damage names each line that is not as it was written, by its checksum
public record WorkLog(List<Dated> entries, List<String> damage) {
  public static final String EXTENSION = ".work";

  static final String HEADER = "Hearsay work, format 1";

  private static final int CHECKSUM_CHARS = 8;

  private static final Map<String, Class<? extends Entry>> KINDS =
      Map.of(
          "attempt", SavedAttempt.class,
          "problem", SavedProblem.class,
          "fact", Entry.Fact.class,
          "score", Entry.Score.class,
          "place", Entry.Place.class,
          "lesson", Entry.LessonText.class);

  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .changeDefaultVisibility(it -> it.withIsGetterVisibility(Visibility.NONE))
          .build();

  public WorkLog {
    entries = List.copyOf(entries);
    damage = List.copyOf(damage);
  }

  /// Returns the bytes that add the entries to a file, or that are a whole file.
  public static byte[] bytes(Collection<Dated> entries, boolean isNewFile) {
    var text = new StringBuilder(isNewFile ? HEADER + "\n" : "");
    for (var dated : entries) {
      var entry = dated.entry();
      var line =
          String.join(
              " ", "" + dated.millis(), kind(entry), entry.id(), MAPPER.writeValueAsString(entry));
      text.append('\n').append(checksum(line)).append(' ').append(line).append('\n');
    }
    return text.toString().getBytes(ISO_8859_1);
  }

  private static String kind(Entry entry) {
    return KINDS.entrySet().stream()
        .filter(it -> it.getValue().isInstance(entry))
        .findFirst()
        .orElseThrow()
        .getKey();
  }

  private static String checksum(String line) {
    var sum = new CRC32();
    sum.update(line.getBytes(ISO_8859_1));
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }

  /// Reads a file. Entries of a kind that only a later release knows are skipped.
  public static WorkLog read(Path file) throws IOException {
    try (var lines = Files.lines(file, ISO_8859_1)) {
      return read(lines);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /// Reads the log at the end of a text; empty if there is none.
  public static Optional<WorkLog> atEndOf(String text) {
    var lines = text.lines().map(String::strip).dropWhile(line -> !line.equals(HEADER)).toList();
    return lines.isEmpty() ? Optional.empty() : Optional.of(read(lines.stream()));
  }

  private static WorkLog read(Stream<String> lines) {
    var latest = new HashMap<String, String[]>();
    var damage = new ArrayList<String>();
    lines.forEachOrdered(line -> {
      var rest = line.substring(Math.min(CHECKSUM_CHARS + 1, line.length()));
      var fields = rest.split(" ", 4);
      if (fields.length == 4 && line.startsWith(checksum(rest) + " ")) {
        latest.put(fields[2], fields);
      } else if (!line.isBlank() && !line.endsWith(HEADER)) {
        damage.add(checksum(line));
      }
    });
    var entries = new ArrayList<Dated>();
    for (var fields : latest.values()) {
      var type = KINDS.get(fields[1]);
      try {
        if (type != null) {
          entries.add(new Dated(Long.parseLong(fields[0]), MAPPER.readValue(fields[3], type)));
        }
      } catch (JacksonException | NumberFormatException _) {
        damage.add(checksum(fields[3]));
      }
    }
    return new WorkLog(entries, damage);
  }
}
