package hearsay.cli.option;

import hearsay.cli.support.Usage;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/// A check that the name of an output file does not promise another format than its content.
final class OutputExtension {
  /// Extensions that name a format. A file with any other extension, or none, may hold anything.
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

  private OutputExtension() {}

  /// Throws a usage error if `file` has the extension of another format.
  ///
  /// @param extension the usual extension of the content, such as `.csv`
  static void check(CommandSpec spec, Path file, String extension) {
    if (!fits(String.valueOf(file.getFileName()), extension.substring(1))) {
      throw Usage.error(spec, "out.extension", file, extension);
    }
  }

  static boolean fits(String name, String usual) {
    int dot = name.lastIndexOf('.');
    var given = dot < 0 ? "" : name.substring(dot + 1).toLowerCase(Locale.ROOT);
    return given.equals(usual)
        || !KNOWN.contains(given)
        || ALTERNATIVES.getOrDefault(usual, List.of()).contains(given);
  }
}
