import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.googlejavaformat.java.Main;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/// Runs google-java-format on every Java file in `src`. Usage: `Format.java CACHE MODE`.
///
/// The cache directory holds the hashes of well-formatted files, which are not examined again.
@NullMarked
record Format(Path cache, Mode mode) {
  enum Mode {
    CHECK,
    REPLACE
  }

  static void main(String[] args) throws IOException {
    var format = new Format(Files.createDirectories(Path.of(args[0])), Mode.valueOf(args[1]));
    List<Path> sources;
    try (var files = Files.walk(Path.of("src"))) {
      sources = files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
    var problems = sources.parallelStream().flatMap(file -> format.process(file).stream()).toList();
    problems.forEach(System.err::println);
    System.exit(problems.isEmpty() ? 0 : 1);
  }

  /// Returns the problems that remain in the file.
  private List<String> process(Path file) {
    try {
      var source = Files.readAllBytes(file);
      var entry = cache.resolve(UUID.nameUUIDFromBytes(source).toString());
      if (Files.exists(entry)) {
        return List.of();
      }
      var out = new StringWriter();
      var err = new StringWriter();
      var formatter =
          new Main(new PrintWriter(out), new PrintWriter(err), new ByteArrayInputStream(source));
      if (formatter.format("--assume-filename", file.toString(), "-") != 0) {
        return List.of(err.toString());
      }
      var formatted = out.toString().getBytes(UTF_8);
      if (Arrays.equals(source, formatted)) {
        Files.write(entry, new byte[0]);
      } else if (mode == Mode.REPLACE) {
        Files.write(file, formatted);
      } else {
        return List.of(file + " is not formatted: run mvn -q -Pformat");
      }
      return List.of();
    } catch (Exception e) {
      return List.of("cannot format " + file + ": " + e);
    }
  }
}
