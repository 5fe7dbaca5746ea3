package hearsay.cli.option;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Printable;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/// A check that the name of an output file does not promise another format than its content.
public final class OutputExtension {
  /// Extensions that name a format. Any other extension, or none, gets only a warning.
  private static final Set<String> KNOWN =
      Set.of(
          ("png apng gif svg jpg jpeg webp bmp tif tiff eps pdf mp4 webm csv tsv xls xlsx ods doc"
                  + " docx odt ppt pptx odp json jsonl xml yaml yml html htm dot gv graphml log txt"
                  + " zip gz hearsay story preset py java class jar pem crt key")
              .split(" "));

  /// For a format's usual extension, the other known extensions that also describe it.
  private static final Map<String, List<String>> ALTERNATIVES =
      Map.of(
          "png", List.of("apng"),
          "apng", List.of("png"),
          "svg", List.of("xml"),
          "csv", List.of("txt", "log"),
          "jsonl", List.of("json", "txt", "log"),
          "log", List.of("txt"),
          "dot", List.of("gv", "txt"),
          "graphml", List.of("xml", "txt"),
          "html", List.of("htm"),
          "hearsay", List.of("gz"));

  /// Formats that Hearsay does not write, under the key of the text that suggests another.
  private static final Map<String, String> GUESSES =
      Map.of(
          "format.slides",
              "pdf|slides?|pptx?|powerpoint|odp|keynote|beamer|handouts?|docx?|word|odt|print",
          "format.page", "htm|web|webpage|page",
          "format.picture", "jpe?g|webp|bmp|tiff?|eps|emf|tikz|image|picture",
          "format.animation", "mp4|webm|mov|avi|mkv|video|movie|animation",
          "format.table", "xlsx?|excel|ods|tsv|table",
          "format.events", "json|ndjson|txt|text|log");

  private OutputExtension() {}

  /// Suggests an alternative to a format that Hearsay does not write, such as `pdf`.
  public static Optional<String> advice(String format) {
    return GUESSES.entrySet().stream()
        .filter(guess -> format.matches("(?i)\\.?(?:" + guess.getValue() + ")"))
        .findFirst()
        .map(guess -> CommandTexts.get(guess.getKey()));
  }

  /// Throws a usage error if `file` has the extension of another format, and warns if it has none
  /// that fits.
  ///
  /// @param extension the usual extension of the content, such as `.csv`
  static void check(CommandSpec spec, Path file, String extension) {
    var name = String.valueOf(file.getFileName());
    var usual = extension.substring(1);
    if (!fits(name, usual)) {
      var problem = CommandTexts.get("out.extension", file, extension);
      var advice = advice(extensionOf(name)).filter(_ -> usual.matches("html|a?png|svg|gif"));
      throw Usage.lines(spec, List.of(advice.map(it -> problem + "; " + it).orElse(problem)));
    }
    // Such a name may have been meant as a folder, and no double click will open the file.
    if (!KNOWN.contains(extensionOf(name)) && isOrdinary(file)) {
      var warning = Printable.line(CommandTexts.get("out.unnamed", file, extension));
      spec.commandLine().getErr().println(spec.qualifiedName() + ": " + warning);
    }
  }

  private static boolean isOrdinary(Path file) {
    try {
      return !AtomicFile.isStream(file);
    } catch (IOException _) {
      return false; // writing will report this
    }
  }

  private static String extensionOf(String name) {
    int dot = name.lastIndexOf('.');
    return dot < 0 ? "" : name.substring(dot + 1).toLowerCase(Locale.ROOT);
  }

  static boolean fits(String name, String usual) {
    var given = extensionOf(name);
    return given.equals(usual)
        || !KNOWN.contains(given)
        || ALTERNATIVES.getOrDefault(usual, List.of()).contains(given);
  }
}
