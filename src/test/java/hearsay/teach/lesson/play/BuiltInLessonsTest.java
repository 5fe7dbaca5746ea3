package hearsay.teach.lesson.play;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.file.LessonLibrary;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every lesson that comes with the program keeps its word. The first seed is played on TCP,
/// several lessons at a time, as most of such a run is waiting. All else is played in memory.
@Tag("long")
class BuiltInLessonsTest {
  /// More of them: `-Dlesson.seeds=20`.
  private static final int SEEDS = Integer.getInteger("lesson.seeds", 2);

  private static final int AT_ONCE = 6;
  private static final LessonLibrary LIBRARY = LessonLibrary.open();
  private static final ExecutorService CLASSROOMS = Executors.newFixedThreadPool(AT_ONCE);

  /// All that is played, by lesson.
  private static final Map<String, Played> PLAYED = new TreeMap<>();

  /// @param seeds one run for each
  /// @param wrongs one for each world that must break a claim
  /// @param worlds one for each option that is right elsewhere
  private record Played(
      Lesson lesson,
      List<Future<RunReport>> seeds,
      List<Future<RunReport>> wrongs,
      Map<Page.Option, Future<RunReport>> worlds) {}

  static List<String> lessons() {
    return LIBRARY.ids();
  }

  @BeforeAll
  static void play() {
    for (var id : lessons()) {
      var lesson = read(id, 1);
      var seeds =
          LongStream.rangeClosed(1, SEEDS)
              .mapToObj(seed ->
                  seed == 1
                      ? CLASSROOMS.submit(() -> LessonRun.play(lesson, 1))
                      : run(read(id, seed), seed))
              .toList();
      var wrongs =
          lesson.failingScenarios().stream()
              .map(wrong -> run(wrong.scenario().applyTo(lesson), 1))
              .toList();
      var worlds = new LinkedHashMap<Page.Option, Future<RunReport>>();
      for (var page = 0; page < lesson.pages().size(); page++) {
        for (var option : options(lesson, page)) {
          if (!option.scenario().equals(AlternativeSetup.SAME)) {
            worlds.put(option, run(option.scenario().applyTo(lesson, page), 1));
          }
        }
      }
      PLAYED.put(id, new Played(lesson, seeds, wrongs, worlds));
    }
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void whatIsNotEnoughMeetsNoGoal(String id) throws IOException {
    var lesson = read(id, 1);
    for (var page = 0; page < lesson.pages().size(); page++) {
      if (lesson.pages().get(page).task() instanceof Page.Task.Turn turn
          && !turn.notEnough().isEmpty()) {
        assertThat(MemoryLessons.play(lesson.withPartialSolution(page), 1).unmet())
            .extracting(unmet -> unmet.page())
            .contains(page + 1);
      }
    }
  }

  @AfterAll
  static void stop() {
    CLASSROOMS.shutdownNow();
  }

  private static Lesson read(String id, long seed) {
    var result = LIBRARY.find(id, seed).orElseThrow();
    return result.lesson().orElseThrow(() -> new AssertionError(result.problems().toString()));
  }

  private static Future<RunReport> run(Lesson lesson, long seed) {
    return CLASSROOMS.submit(() -> MemoryLessons.play(lesson, seed));
  }

  /// Of a question to choose from; none on other pages.
  private static List<Page.Option> options(Lesson lesson, int page) {
    return lesson.pages().get(page).task() instanceof Page.Task.Question question
            && question.form() == Page.Form.CHOICE
        ? question.options()
        : List.of();
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void solutionReachesEveryGoalAndEveryClaimHolds(String id) throws Exception {
    long seed = 0;
    for (var run : PLAYED.get(id).seeds()) {
      seed++;
      assertThat(run.get()).as("%s, seed %d", id, seed).matches(RunReport::isSuccess);
    }
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void claimFailsInTheWorldThatIsSaidToBreakIt(String id) throws Exception {
    var played = PLAYED.get(id);
    assertThat(played.wrongs()).isNotEmpty();
    for (var i = 0; i < played.wrongs().size(); i++) {
      var wrong = played.lesson().failingScenarios().get(i);
      var report = played.wrongs().get(i).get();

      assertThat(report.holds(wrong.claim())).as("%s: %s", wrong, report).isFalse();
    }
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void everyOptionIsRightInSomeWorld(String id) throws Exception {
    var played = PLAYED.get(id);
    for (var page = 0; page < played.lesson().pages().size(); page++) {
      var options = options(played.lesson(), page);
      for (var i = 0; i < options.size(); i++) {
        var run = played.worlds().getOrDefault(options.get(i), played.seeds().getFirst());

        assertThat(key(run.get(), page + 1).rightOptions().get(i))
            .as("page %d: %s in %s", page + 1, options.get(i).text(), options.get(i).scenario())
            .isTrue();
      }
    }
  }

  private static AnswerKey key(RunReport report, int page) {
    return report.questions().stream()
        .filter(question -> question.page() == page)
        .findFirst()
        .orElseThrow()
        .key();
  }
}
