package hearsay.cli.lesson;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Printable;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.LessonArgument;
import hearsay.cli.option.OutputPath;
import hearsay.cli.option.PathConverter;
import hearsay.cli.support.MarksWriter;
import hearsay.cli.support.Usage;
import hearsay.story.FileKind;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseNames;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.grade.BundledVersions;
import hearsay.teach.lesson.grade.Grade;
import hearsay.teach.lesson.grade.Homework;
import hearsay.teach.lesson.grade.ProgressTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay lesson grade`: prints a class's marks for one lesson, or its progress in all topics.
@Command(name = "grade")
final class LessonGradeCommand implements Callable<Integer>, CommandFiles.User {
  @Spec private CommandSpec spec;

  /// Picocli fills the parameters from the left, so this is the directory if there is only one.
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME|FILE",
      descriptionKey = "known-lesson")
  private @Nullable String first;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DIR",
      hideParamSyntax = true,
      descriptionKey = "directory")
  private @Nullable Path directory;

  @Option(names = "--excel", paramLabel = "FILE", converter = OutputPath.ToFile.class)
  private @Nullable Path excel;

  @Option(names = "--lesson-version", paramLabel = "N")
  private @Nullable Integer version;

  @Override
  public void declare(CommandFiles files) {
    if (directory == null) {
      files.readsAll(CommandFiles.path(first));
      files.writesMarks(excel, ProgressTable.FIRST_COLUMNS);
    } else {
      files.reads(CommandFiles.path(first));
      files.readsAll(directory);
      files.writesMarks(excel, Grade.COLUMNS);
    }
  }

  @Override
  public Integer call() throws IOException {
    if (first == null || first.isBlank()) {
      throw Usage.error(spec, "lesson.grade.nothing");
    }
    if (excel != null) {
      AtomicFile.checkDestination(excel);
    }
    return directory == null
        ? printProgress(first)
        : printMarks(LessonArgument.of(spec, first), directory);
  }

  private int printProgress(String source) throws IOException {
    if (isLesson(source)) {
      throw Usage.error(spec, "lesson.grade.folder", source);
    }
    if (version != null) {
      throw Usage.error(spec, "lesson.version.alone");
    }
    var columns = ProgressTable.columns(Course.TOPICS.stream().map(CourseTopic::title).toList());
    var topics = Course.TOPICS.stream().map(CourseTopic::id).toList();
    ProgressTable progress;
    try (var table = MarksWriter.open(spec, columns, true, excel)) {
      progress = ProgressTable.of(PathConverter.of(spec, source), topics);
      progress.rows().forEach(table::add);
    }
    warn(progress.warnings());
    return progress.hasProgress() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  /// A folder may be named after its lesson.
  private static boolean isLesson(String name) {
    var file = CommandFiles.path(name);
    if (file != null && Files.exists(file)) {
      return Files.isRegularFile(file) && FileKind.of(file) == FileKind.LESSON;
    }
    try {
      var _ = CourseNames.lessonId(name);
      return true;
    } catch (LessonLibrary.UnknownLesson _) {
      return false;
    }
  }

  private int printMarks(LessonArgument lesson, Path source) throws IOException {
    var topic = lesson.builtInId().flatMap(Course::ofLesson).map(CourseTopic::id).orElse("");
    var homework = homework(lesson);
    try (homework;
        var table = MarksWriter.open(spec, Grade.COLUMNS, true, excel)) {
      homework.mark(source, topic).forEach(grade -> table.add(grade.cells()));
      return homework.hasFailed() ? ExitCode.SOFTWARE : ExitCode.OK;
    } finally {
      warn(homework.warnings());
    }
  }

  private void warn(List<String> warnings) {
    warnings.stream().map(Printable::line).forEach(spec.commandLine().getErr()::println);
  }

  private Homework homework(LessonArgument lesson) throws IOException {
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
