package hearsay.fuzz;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/// `mvn -Pfuzz verify -Dfuzz=…`: lets Jazzer feed each reader for some seconds, from what it is
/// known to take and what once broke it. Fails if a reader breaks, or if nothing was accepted or
/// nothing rejected: then only one side was tried.
final class Fuzzing {
  private static final Pattern COVERAGE = Pattern.compile("cov: (\\d+)");
  private static final Pattern COUNTS = Pattern.compile(FuzzEntry.COUNTS + "(\\d+) (\\d+)");

  /// Whoever takes longer over a few thousand bytes hangs.
  private static final int LIMIT_SECONDS = 60;

  private final Path directory;
  private final List<String> options;

  private Fuzzing(Path directory, List<String> options) {
    this.directory = directory;
    this.options = options;
  }

  /// @param args options of libFuzzer, as `-runs=1000` or `-max_total_time=180` (seconds, for
  ///   each), and which readers, by default all
  static void main(String[] args) throws Exception {
    var options = Arrays.stream(args).filter(arg -> arg.startsWith("-")).toList();
    var named = Arrays.stream(args).filter(arg -> !arg.startsWith("-")).toList();
    var fuzzing = new Fuzzing(Files.createTempDirectory(Path.of("target"), "fuzz-"), options);
    var trials = new ArrayList<Future<Boolean>>();
    try (var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      for (var reader : Readers.values()) {
        if (named.isEmpty() || named.contains(reader.name().toLowerCase(Locale.ROOT))) {
          trials.add(threads.submit(() -> fuzzing.isSound(reader)));
        }
      }
    }
    var isSound = true;
    for (var trial : trials) {
      isSound &= trial.get();
    }
    System.exit(isSound ? 0 : 1);
  }

  private boolean isSound(Readers reader) throws Exception {
    var said = directory.resolve(reader + ".txt");
    var process =
        new ProcessBuilder(command(reader, corpus(reader)))
            .redirectErrorStream(true)
            .redirectOutput(said.toFile())
            .start();
    var isUnbroken = process.waitFor() == 0;
    var text = Files.readString(said, StandardCharsets.ISO_8859_1); // it may quote anything
    var counts = COUNTS.matcher(text);
    if (!isUnbroken || !counts.find()) {
      System.out.printf(
          "%s: broken, see %s; the bytes are in %s, and belong into %s%n",
          reader, said, directory, reader.kept());
      return false;
    }
    var accepted = Long.parseLong(counts.group(1));
    var rejected = Long.parseLong(counts.group(2));
    var covered = COVERAGE.matcher(text).results().toList().getLast().group(1);
    System.out.printf(
        Locale.ROOT,
        "%s: %,d executions, %,d accepted, %,d rejected, %s edges reached%n",
        reader,
        accepted + rejected,
        accepted,
        rejected,
        covered);
    return accepted > 0 && rejected > 0;
  }

  /// A directory of files to begin with. The fuzzer puts there what reaches new code.
  private Path corpus(Readers reader) throws Exception {
    var corpus = Files.createDirectory(directory.resolve(reader.name()));
    var examples = reader.reader().examples();
    for (var i = 0; i < examples.size(); i++) {
      Files.write(corpus.resolve("example-" + i), examples.get(i));
    }
    for (var file : reader.keptFiles()) {
      Files.copy(file, corpus.resolve(file.getFileName()));
    }
    return corpus;
  }

  private List<String> command(Readers reader, Path corpus) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    if (options.stream().noneMatch(option -> option.startsWith("-max_total_time"))) {
      command.add("-XX:TieredStopAtLevel=1"); // some thousand tries are over before it would pay
    }
    command.addAll(
        List.of(
            "-XX:+UseSerialGC",
            "-Xmx512m",
            "-XX:+EnableDynamicAgentLoading",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-D" + FuzzEntry.READER + "=" + reader,
            "-cp",
            System.getProperty("java.class.path")));
    command.addAll(
        List.of(
            "com.code_intelligence.jazzer.Jazzer",
            "--target_class=" + FuzzEntry.class.getName(),
            "--instrumentation_includes=hearsay.**",
            "--custom_hook_includes=hearsay.**",
            "-timeout=" + LIMIT_SECONDS,
            "--reproducer_path=" + directory,
            "-artifact_prefix=" + directory + File.separator,
            corpus.toString()));
    command.addAll(options);
    return command;
  }
}
