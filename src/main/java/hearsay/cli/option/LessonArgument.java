package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Usage;
import hearsay.story.FileKind;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.Problem;
import hearsay.teach.lesson.grade.StudentSeed;
import hearsay.ui.model.LabOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Command-line argument that names a built-in lesson or a lesson file.
public final class LessonArgument implements CommandFiles.User {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "NAME|FILE", descriptionKey = "known-lesson")
  private String lesson;

  /// The warnings that have been printed, which other variants of the lesson would repeat.
  private final Set<Problem> reported = ConcurrentHashMap.newKeySet();

  @Override
  public void declare(CommandFiles files) {
    files.reads(CommandFiles.path(lesson));
  }

  /// Reads the lesson variant that the seed selects, and warns about text that YAML may misread.
  ///
  /// @throws ParameterException if there is no such lesson
  /// @throws IOException if the lesson is invalid; the message describes the first fatal problem
  public Lesson read(long seed) throws IOException {
    return read(spec, lesson, seed, reported);
  }

  /// Reads the lesson to show at start-up. If `typedSeed` is null, a random variant is chosen.
  public static LabOptions.FirstLesson open(
      CommandSpec spec, String lesson, @Nullable String typedSeed) throws IOException {
    long seed = typedSeed == null ? System.nanoTime() : StudentSeed.of(typedSeed);
    var isBuiltIn = LessonLibrary.open().ids().contains(lesson);
    return new LabOptions.FirstLesson(
        read(spec, lesson, seed, new HashSet<>()),
        isBuiltIn ? null : PathConverter.of(spec, lesson),
        seed,
        typedSeed == null ? "" : typedSeed);
  }

  private static Lesson read(CommandSpec spec, String lesson, long seed, Set<Problem> reported)
      throws IOException {
    var result = result(spec, lesson, seed);
    if (result.lesson().isEmpty()) {
      var first = result.problems().stream().filter(Problem::isFatal).findFirst();
      throw new IOException(
          first.map(Problem::toString).orElse(CommandTexts.get("lesson.unplayable", lesson)));
    }
    result.problems().stream()
        .filter(problem -> problem.kind() == Problem.Kind.MISREAD && reported.add(problem))
        .forEach(spec.commandLine().getErr()::println);
    return result.lesson().get();
  }

  private static LessonFile.Result result(CommandSpec spec, String lesson, long seed)
      throws IOException {
    var library = LessonLibrary.open();
    var file = PathConverter.of(spec, lesson);
    if (!library.ids().contains(lesson) && Files.exists(file)) {
      InputFile.require(file, FileKind.LESSON);
    }
    return library
        .find(lesson, seed)
        .or(() -> Files.exists(file) ? Optional.of(LessonFile.read(file, seed)) : Optional.empty())
        .orElseThrow(
            () ->
                library
                    .nearestId(lesson)
                    .map(near -> Usage.error(spec, "lesson.near", lesson, near))
                    .orElseGet(() -> Usage.error(spec, "lesson.none", lesson)));
  }
}
