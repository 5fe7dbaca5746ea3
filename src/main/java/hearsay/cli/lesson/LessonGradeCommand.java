package hearsay.cli.lesson;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Printable;
import hearsay.cli.option.LessonArgument;
import hearsay.cli.support.ConsoleWriter;
import hearsay.teach.lesson.grade.Grade;
import hearsay.teach.lesson.grade.Homework;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay lesson grade`: grades a directory of homework submissions.
@Command(name = "grade")
final class LessonGradeCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private LessonArgument lesson;

  @Parameters(index = "1", paramLabel = "DIR", descriptionKey = "directory")
  private Path directory;

  @Option(names = "--excel", paramLabel = "FILE")
  private @Nullable Path excel;

  @Override
  public Integer call() throws IOException {
    var refusal = Optional.ofNullable(excel).flatMap(Grade::excelNameProblem);
    if (refusal.isPresent()) {
      throw new ParameterException(spec.commandLine(), refusal.get());
    }
    var homework = new Homework(lesson::read);
    try (homework) {
      var grades = homework.mark(directory);
      print(Grade.CSV_HEADER + grades.stream().map(Grade::csv).collect(Collectors.joining()));
      if (excel != null) {
        AtomicFile.write(excel, out -> out.write(Grade.forExcel(grades)));
      }
      return homework.hasFailedVariant() ? ExitCode.SOFTWARE : ExitCode.OK;
    } finally {
      homework.warnings().stream()
          .map(Printable::line)
          .forEach(spec.commandLine().getErr()::println);
    }
  }

  /// Prints the CSV, with a byte order mark if Excel needs one to recognise it as UTF-8.
  private void print(String table) {
    var needsMark =
        table.chars().anyMatch(c -> c > 127) && System.out.charset().equals(StandardCharsets.UTF_8);
    var out = ConsoleWriter.forData(spec.commandLine().getOut());
    out.print(needsMark ? "\uFEFF" + table : table);
    out.flush();
  }
}
