package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.story.FileKind;
import hearsay.teach.course.CourseNames;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.file.Problem;
import hearsay.teach.lesson.grade.StudentSeed;
import hearsay.ui.model.LabOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Command-line argument that names a built-in lesson, by its ID, title or topic, or a lesson file.
public final class LessonArgument implements CommandFiles.User {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "NAME|FILE", descriptionKey = "known-lesson")
  private String lesson;

  /// The warnings that have been printed, which other variants of the lesson would repeat.
  private final Set<Problem> reported = ConcurrentHashMap.newKeySet();

  /// Creates the argument of a command whose lesson is optional, which a mixin cannot express.
  public static LessonArgument of(CommandSpec spec, String lesson) {
    var argument = new LessonArgument();
    argument.spec = spec;
    argument.lesson = lesson;
    return argument;
  }

  @Override
  public void declare(CommandFiles files) {
    files.reads(CommandFiles.path(lesson));
  }

  /// Reads the lesson variant that the seed selects, and warns about text that YAML may misread.
  ///
  /// @throws ParameterException if there is no such lesson
  /// @throws IOException if the lesson is invalid; the message describes the first fatal problem
  public Lesson read(long seed) throws IOException {
    return read(spec, lesson, builtInId(), seed, reported);
  }

  /// Returns the ID of the built-in lesson that the argument names, or empty if it names a file.
  ///
  /// @throws ParameterException if there is no such lesson
  public Optional<String> builtInId() {
    var id = builtInId(spec, lesson);
    lesson = id.orElse(lesson); // looking up a title is too slow to repeat for each variant
    return id;
  }

  /// Reads the lesson to show at start-up. If `typedSeed` is null, a random variant is chosen.
  public static LabOptions.FirstLesson open(
      CommandSpec spec, String lesson, @Nullable String typedSeed) throws IOException {
    long seed = typedSeed == null ? System.nanoTime() : StudentSeed.of(typedSeed);
    var id = builtInId(spec, lesson);
    return new LabOptions.FirstLesson(
        read(spec, lesson, id, seed, new HashSet<>()),
        id.isPresent() ? null : PathConverter.of(spec, lesson),
        seed,
        typedSeed == null ? "" : typedSeed);
  }

  private static Lesson read(
      CommandSpec spec, String lesson, Optional<String> builtInId, long seed, Set<Problem> reported)
      throws IOException {
    var result =
        builtInId.isPresent()
            ? LessonLibrary.open().find(builtInId.get(), seed).orElseThrow()
            : readFile(PathConverter.of(spec, lesson), seed);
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

  /// An ID wins over a file, and a file over a title or a topic.
  private static Optional<String> builtInId(CommandSpec spec, String name) {
    if (LessonLibrary.open().ids().contains(name)) {
      return Optional.of(name);
    }
    // A title need not be a valid path, as on Windows if it has a question mark.
    var file = CommandFiles.path(name);
    if (file != null && Files.exists(file) && !Files.isDirectory(file)) {
      return Optional.empty();
    }
    try {
      return Optional.of(CourseNames.lessonId(name));
    } catch (LessonLibrary.UnknownLesson e) {
      if (Files.exists(PathConverter.of(spec, name))) {
        return Optional.empty(); // refused as a folder when it is read
      }
      var message = CommandTexts.withAsciiQuotes(String.valueOf(e.getMessage()));
      throw new ParameterException(spec.commandLine(), message, e);
    }
  }

  private static LessonFile.Result readFile(Path file, long seed) throws IOException {
    InputFile.require(file, FileKind.LESSON);
    return LessonFile.read(file, seed);
  }
}
