package hearsay.cli.lesson;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Printable;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.LessonArgument;
import hearsay.cli.option.OutputPath;
import hearsay.cli.support.MarksWriter;
import hearsay.cli.support.Usage;
import hearsay.teach.lesson.grade.BundledVersions;
import hearsay.teach.lesson.grade.Grade;
import hearsay.teach.lesson.grade.Homework;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay lesson grade`: grades a directory of homework submissions.
@Command(name = "grade")
final class LessonGradeCommand implements Callable<Integer>, CommandFiles.User {
  @Spec private CommandSpec spec;
  @Mixin private LessonArgument lesson;

  @Parameters(index = "1", paramLabel = "DIR", descriptionKey = "directory")
  private Path directory;

  @Option(names = "--excel", paramLabel = "FILE", converter = OutputPath.ToFile.class)
  private @Nullable Path excel;

  @Option(names = "--lesson-version", paramLabel = "N")
  private @Nullable Integer version;

  @Override
  public void declare(CommandFiles files) {
    files.readsAll(directory);
    files.writesMarks(excel, Grade.COLUMNS);
  }

  @Override
  public Integer call() throws IOException {
    if (excel != null) {
      AtomicFile.checkDestination(excel);
    }
    var homework = homework();
    try (homework;
        var table = MarksWriter.open(spec, Grade.COLUMNS, true, excel)) {
      homework.mark(directory).forEach(grade -> table.add(grade.cells()));
      return homework.hasFailed() ? ExitCode.SOFTWARE : ExitCode.OK;
    } finally {
      homework.warnings().stream()
          .map(Printable::line)
          .forEach(spec.commandLine().getErr()::println);
    }
  }

  private Homework homework() throws IOException {
    var id = lesson.builtInId();
    if (id.isEmpty()) {
      if (version != null) {
        throw Usage.error(spec, "lesson.version.file");
      }
      return new Homework(lesson::read);
    }
    var versions = BundledVersions.of(id.get());
    Usage.checkRange(spec, "--lesson-version", 1, versions.size(), version);
    return version == null ? Homework.ofLatest(versions) : new Homework(versions.get(version - 1));
  }
}
