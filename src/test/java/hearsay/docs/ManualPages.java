package hearsay.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The Markdown files of the manual.
final class ManualPages {
  static final Path README = Path.of("README.md");
  static final Path CLI_REFERENCE = Path.of("docs/cli.md");

  private ManualPages() {}

  /// The README, the pages below `docs` and the READMEs of the source folders.
  static List<Path> all() throws IOException {
    try (var files = Files.walk(Path.of("docs"));
        var folders = Files.list(Path.of("src"))) {
      var pages = files.filter(file -> file.toString().endsWith(".md")).sorted();
      var readmes = folders.map(folder -> folder.resolve(README)).filter(Files::exists).sorted();
      return Stream.of(Stream.of(README), pages, readmes).flatMap(each -> each).toList();
    }
  }

  /// Reads a page with LF line endings, whatever the checkout uses.
  static String read(Path page) throws IOException {
    return Files.readString(page).replace("\r\n", "\n");
  }
}
