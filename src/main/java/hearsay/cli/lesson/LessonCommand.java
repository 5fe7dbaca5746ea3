package hearsay.cli.lesson;

import hearsay.base.text.Language;
import hearsay.base.text.Printable;
import hearsay.cli.option.InputFile;
import hearsay.cli.option.OutputPath;
import hearsay.cli.support.CommandTexts;
import hearsay.journal.file.RecordingException;
import hearsay.journal.importer.RecordingLoader;
import hearsay.story.FileKind;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonCheck;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.LessonTemplate;
import hearsay.teach.lesson.record.LessonRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay lesson`: the parent of the lesson commands, none of which needs a window.
@Command(
    name = "lesson",
    subcommands = {
      LessonCommand.ListCommand.class,
      LessonCommand.NewCommand.class,
      LessonCommand.RecordCommand.class,
      LessonCommand.CheckCommand.class,
      LessonRunCommand.class,
      LessonGradeCommand.class
    })
public final class LessonCommand {
  @Command(name = "list")
  static final class ListCommand implements Callable<Integer> {
    private static final long ANY_SEED = 1;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
      var places = new LinkedHashMap<String, String>();
      for (var topic : Course.TOPICS) {
        places.put(
            topic.lesson(),
            CommandTexts.get("lesson.topic", topic.number(), topic.title(), topic.minutes()));
      }
      Course.MORE.forEach(group -> group.lessons().forEach(id -> places.put(id, group.title())));
      var library = LessonLibrary.open();
      int widest = places.keySet().stream().mapToInt(String::length).max().orElse(0);
      places.forEach((id, place) -> {
        var lesson = library.find(id, ANY_SEED).orElseThrow().lesson().orElseThrow();
        spec.commandLine().getOut().println(line(lesson, widest, place));
      });
      return ExitCode.OK;
    }

    private static String line(Lesson lesson, int widest, String place) {
      var language = Language.current().getLanguage();
      return "%s%s  %2d min  %s  %s  [%s]"
          .formatted(
              lesson.id(),
              " ".repeat(widest - lesson.id().length()),
              lesson.minutes(),
              lesson.title().in(language),
              lesson.idea().in(language),
              place);
    }
  }

  /// `hearsay lesson new`: creates a lesson file from a template.
  @Command(name = "new")
  static final class NewCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "FILE", descriptionKey = "file", converter = OutputPath.ToFile.class)
    private Path file;

    @Override
    public Integer call() throws IOException {
      try {
        LessonTemplate.write(file);
      } catch (IllegalArgumentException noName) {
        throw new ParameterException(spec.commandLine(), noName.getMessage(), noName);
      }
      spec.commandLine()
          .getOut()
          .println("Wrote " + file + ". Check it with 'hearsay lesson check " + file + "'");
      return ExitCode.OK;
    }
  }

  @Command(name = "check")
  static final class CheckCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(arity = "1..*", paramLabel = "FILE", descriptionKey = "files")
    private List<Path> files;

    @Option(names = "--run")
    private boolean isPlayed;

    @Override
    public Integer call() {
      var exitCode = ExitCode.OK;
      for (var file : files) {
        var refusal = FileKind.LESSON.refusal(file);
        if (refusal.isPresent()) {
          spec.commandLine().getErr().println(Printable.line(refusal.get()));
          exitCode = ExitCode.SOFTWARE;
          continue;
        }
        var findings = LessonCheck.findings(file, isPlayed);
        var problems = findings.problems();
        problems.forEach(spec.commandLine().getErr()::println);
        if (problems.isEmpty()) {
          spec.commandLine().getOut().println(CommandTexts.get("lesson.valid", file));
        } else {
          exitCode = ExitCode.SOFTWARE;
        }
        findings.coverage().ifPresent(spec.commandLine().getOut()::println);
        findings.notes().forEach(spec.commandLine().getOut()::println);
      }
      return exitCode;
    }
  }

  /// `hearsay lesson record`: generates a draft lesson from a recording.
  @Command(name = "record")
  static final class RecordCommand implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "RECORDING.hearsay", descriptionKey = "session")
    private Path recording;

    @Parameters(
        index = "1",
        paramLabel = "FILE",
        descriptionKey = "file",
        converter = OutputPath.ToFile.class)
    private Path file;

    @Override
    public Integer call() throws IOException {
      if (Files.exists(file)) {
        throw new IOException(CommandTexts.get("taken", file));
      }
      if (!FileKind.of(recording).isReplayed()) {
        InputFile.require(recording, FileKind.RECORDING);
      }
      try {
        var problems = LessonRecorder.record(RecordingLoader.read(recording, part -> {}), file);
        problems.forEach(spec.commandLine().getErr()::println);
        spec.commandLine()
            .getOut()
            .println("Wrote " + file + ". The comments in the file explain what to fill in.");
        return problems.isEmpty() ? ExitCode.OK : ExitCode.SOFTWARE;
      } catch (RecordingException broken) {
        throw new IOException(
            CommandTexts.get("unreadable", recording, broken.getMessage()), broken);
      } catch (IllegalArgumentException noName) {
        throw new ParameterException(spec.commandLine(), noName.getMessage(), noName);
      }
    }
  }
}
