package hearsay.cli.window;

import hearsay.base.file.AtomicFile;
import hearsay.cli.support.Display;
import hearsay.cli.support.ProgressLine;
import hearsay.cli.support.Usage;
import hearsay.teach.practice.Handout;
import hearsay.ui.export.sheet.PracticeSheet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;

/// The two files of `hearsay practice --out`: the problems, and their solutions beside them.
final class PracticeSheets {
  interface Source {
    Handout get(int index) throws IOException;
  }

  private final CommandSpec spec;
  private final Path problems;
  private final Path solutions;

  /// Checks that both files can be written.
  PracticeSheets(CommandSpec spec, Path problems) throws IOException {
    AtomicFile.checkDestination(problems);
    if (AtomicFile.isStream(problems)) {
      throw Usage.error(spec, "out.file");
    }
    this.spec = spec;
    this.problems = problems;
    solutions = solutions(problems);
    AtomicFile.checkDestination(solutions);
  }

  static Path solutions(Path problems) {
    var name = Objects.toString(problems.getFileName(), "");
    return problems.resolveSibling(name.replaceFirst("(?i)(\\.html?)?$", "-solutions$1"));
  }

  /// @param namesFiles whether to print the paths of the files
  void write(int count, Source source, boolean namesFiles) throws IOException {
    Display.useHeadless();
    var err = spec.commandLine().getErr();
    var progress = new ProgressLine(err);
    var sheet = new PracticeSheet(count);
    var warnings = new ArrayList<String>();
    for (int index = 0; index < count; index++) {
      var warning = sheet.add(source.get(index));
      if (!warning.isEmpty()) {
        warnings.add(warning);
      }
      progress.show((index + 1.0) / count);
    }
    progress.clear();
    warnings.forEach(warning -> err.println(spec.qualifiedName() + ": " + warning));
    write(problems, sheet.questions(), namesFiles);
    write(solutions, sheet.solutions(), namesFiles);
  }

  private void write(Path file, String html, boolean namesFile) throws IOException {
    AtomicFile.write(file, out -> out.write(html.getBytes(StandardCharsets.UTF_8)));
    if (namesFile) {
      spec.commandLine().getOut().println(file.toAbsolutePath());
    }
  }
}
