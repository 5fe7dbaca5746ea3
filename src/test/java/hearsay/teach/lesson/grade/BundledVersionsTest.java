package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.grade.Grade.Status;
import hearsay.teach.lesson.grade.SavedAnswers.Result;
import hearsay.teach.lesson.grade.SavedAnswers.Work;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.MemoryLessons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Grades the work of students of earlier releases with the lessons of this one.
@Tag("long")
class BundledVersionsTest {
  private static final Path RELEASED = Path.of("src/test/resources/hearsay/released");
  private static final Path KEPT = Path.of("src/main/resources/hearsay/teach/lesson/grade/earlier");
  private static final List<String> WITHOUT_SAVED_ANSWERS = List.of("a7cb4132", "c486eb53");
  private static final long SEED = 1;

  @TempDir private Path folder;

  private static Lesson read(Path file) {
    return LessonFile.read(file, SEED).lesson().orElseThrow();
  }

  private static Lesson current(String id) {
    return LessonLibrary.open().find(id, SEED).orElseThrow().lesson().orElseThrow();
  }

  private static boolean savesAnswers(Path file) {
    return !WITHOUT_SAVED_ANSWERS.contains(RELEASED.relativize(file).getName(0).toString());
  }

  private static List<Path> released() throws IOException {
    try (var files = Files.walk(RELEASED)) {
      return files
          .filter(file -> file.getParent().endsWith("lessons"))
          .sorted(Comparator.comparing((Path file) -> !savesAnswers(file)).thenComparing(it -> it))
          .toList();
    }
  }

  /// Returns one file for each released version that the current lesson differs from.
  static List<Path> changed() throws IOException {
    var seen = new HashSet<List<Object>>();
    LessonLibrary.open().ids().forEach(id -> seen.addAll(identities(current(id))));
    var changed = new ArrayList<Path>();
    for (var file : released()) {
      var identities = identities(read(file));
      if (!seen.contains(savesAnswers(file) ? identities.getLast() : identities.getFirst())) {
        seen.addAll(identities);
        changed.add(file);
      }
    }
    return changed;
  }

  /// Returns what decides a lesson's marks, first without and then with its hash.
  private static List<List<Object>> identities(Lesson lesson) {
    var parts = new ArrayList<Object>(List.of(lesson.id(), lesson.setup().rule()));
    for (var page : lesson.pages()) {
      parts.add(page.commands().toList());
      parts.add(page.ready());
      switch (page.task()) {
        case Task.Read _ -> {}
        case Task.Turn turn -> parts.add(turn.goal());
        case Task.Question it -> parts.addAll(List.of(it.answer(), it.reveal().ready()));
      }
    }
    lesson.claims().forEach(claim -> parts.add(claim.condition()));
    parts.add(lesson.setup().nodes());
    return List.of(parts, List.of(parts, LessonHash.of(lesson)));
  }

  static Stream<String> revised() throws IOException {
    try (var files = Files.list(KEPT)) {
      return files.map(BundledVersionsTest::read).map(Lesson::id).distinct().toList().stream();
    }
  }

  @Test
  void everyKeptVersionIsAReleasedFile() throws IOException {
    var texts = new HashSet<String>();
    for (var file : released()) {
      texts.add(Files.readString(file));
    }
    try (var files = Files.list(KEPT)) {
      assertThat(files).isNotEmpty().allMatch(it -> texts.contains(contentOf(it)));
    }
  }

  @ParameterizedTest
  @MethodSource("changedWithAttempts")
  void everyChangedVersionIsKept(Path file) throws IOException {
    var released = read(file);
    var kept = new ArrayList<List<Object>>();
    for (var text : BundledVersions.texts(released.id())) {
      kept.addAll(identities(LessonFile.read(text, released.id(), SEED).lesson().orElseThrow()));
    }

    assertThat(kept)
        .withFailMessage("%s is not kept in %s", file, KEPT)
        .contains(identities(released).getLast());
  }

  /// The releases before saved answers kept no attempts either.
  static Stream<Path> changedWithAttempts() throws IOException {
    return changed().stream().filter(BundledVersionsTest::savesAnswers);
  }

  @ParameterizedTest
  @MethodSource("changedWithAttempts")
  void anAttemptStaysValidOnlyIfItsLessonWasJustReworded(Path file) {
    var released = read(file);
    var today = current(released.id());
    boolean hasSameMarks = identities(released).getFirst().equals(identities(today).getFirst());

    assertThat(LessonHash.withoutWording(released).equals(LessonHash.withoutWording(today)))
        .as("%s", file)
        .isEqualTo(hasSameMarks && choices(released).equals(choices(today)));
  }

  private static List<String> choices(Lesson lesson) {
    return lesson.pages().stream()
        .flatMap(page ->
            page.task() instanceof Task.Question it ? it.options().stream() : Stream.empty())
        .map(option -> option.text().in(LocalizedText.ENGLISH))
        .toList();
  }

  private static String contentOf(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @MethodSource("changed")
  @Sweep.Sample(every = 12)
  void workForAnEarlierVersionGetsNoFalseMark(Path file) throws IOException {
    var lesson = read(file);
    var keys = keys(lesson);
    var truth = new HashMap<String, Map<String, Status>>();
    var decoys = new HashMap<Integer, String>();
    var today = current(lesson.id());
    keys(today).forEach((page, key) -> decoys.put(page, shown(today, page, key.right())));
    for (var wrong : subsets(List.copyOf(keys.keySet()))) {
      if (!keys.isEmpty()) {
        truth.put("typed" + wrong, type("typed" + wrong, lesson, keys, wrong, Map.of()));
      }
      if (wrong.size() == 1) {
        truth.put("decoy" + wrong, type("decoy" + wrong, lesson, keys, wrong, decoys));
      }
      if (savesAnswers(file)) {
        truth.put("saved" + wrong, save("saved" + wrong, lesson, keys, wrong));
      }
    }
    if (truth.isEmpty()) {
      return; // such a version can only be recorded
    }

    var grades = grade(lesson.id());

    assertThat(grades).containsOnlyKeys(truth.keySet());
    grades.forEach((student, marks) -> {
      var expected = truth.get(student);
      if (student.startsWith("saved")) {
        assertThat(marks).as("%s; is %s kept in %s?", student, file, KEPT).isEqualTo(expected);
      } else {
        assertThat(marks).as(student).containsKeys(expected.keySet().toArray(String[]::new));
        marks.forEach((page, mark) ->
            assertThat(mark)
                .as("%s, %s; is %s kept in %s?", student, page, file, KEPT)
                .isIn(expected.get(page), Status.CHECK_BY_HAND));
      }
    });
  }

  @ParameterizedTest
  @MethodSource("revised")
  @Sweep.Sample(every = 8)
  void rightAnswersTypedForTheCurrentVersionGetFullMarks(String id) throws IOException {
    var lesson = current(id);
    var keys = keys(lesson);
    if (!keys.isEmpty()) {
      var expected = type("Ana", lesson, keys, List.of(), Map.of());

      assertThat(grade(id)).containsExactly(Map.entry("Ana", expected));
    }
  }

  private Map<String, Map<String, Status>> grade(String id) throws IOException {
    try (var homework = Homework.ofLatest(BundledVersions.of(id))) {
      var grades = new HashMap<String, Map<String, Status>>();
      for (var grade : homework.mark(folder)) {
        var marks = grades.computeIfAbsent(grade.student(), _ -> new TreeMap<>());
        grade.criteria().forEach(mark -> marks.put(mark.name(), mark.status()));
      }
      return grades;
    }
  }

  private static Map<Integer, AnswerKey> keys(Lesson lesson) throws IOException {
    var keys = new TreeMap<Integer, AnswerKey>();
    MemoryLessons.play(lesson, SEED).questions().forEach(it -> keys.put(it.page(), it.key()));
    return keys;
  }

  private static List<List<Integer>> subsets(List<Integer> pages) {
    return IntStream.range(0, 1 << pages.size())
        .mapToObj(
            bits -> pages.stream().filter(it -> (bits >> pages.indexOf(it) & 1) == 1).toList())
        .toList();
  }

  private static Task.Question question(Lesson lesson, int page) {
    return (Task.Question) lesson.pages().get(page - 1).task();
  }

  private static String shown(Lesson lesson, int page, Value value) {
    return AnswersFile.shown(question(lesson, page), value);
  }

  /// Returns the preferred answer if it is readable and wrong, or else another that is.
  private static String wrongAnswer(Lesson lesson, int page, AnswerKey key, String preferred) {
    var parser = TypedAnswer.to(question(lesson, page), key);
    return Stream.of(preferred, "A", "B", "n1", "n2", "n1-n2", "n2-n3", "milk", "eggs", "41")
        .flatMap(text ->
            Stream.of(text, "(41" + ", 0".repeat(Math.max(0, parser.vectorSize() - 1)) + ")"))
        .filter(text -> parser.parse(text).filter(it -> !key.accepts(it)).isPresent())
        .findFirst()
        .orElseThrow();
  }

  /// Writes typed answers, and returns their true marks.
  ///
  /// @param decoys the wrong answers to prefer, by page
  private Map<String, Status> type(
      String student,
      Lesson lesson,
      Map<Integer, AnswerKey> keys,
      List<Integer> wrong,
      Map<Integer, String> decoys)
      throws IOException {
    var text = new StringBuilder("Student: " + student + "\nSeed: " + SEED + "\n");
    var marks = new TreeMap<String, Status>();
    keys.forEach((page, key) -> {
      var answer =
          wrong.contains(page)
              ? wrongAnswer(lesson, page, key, decoys.getOrDefault(page, ""))
              : shown(lesson, page, key.right());
      text.append(page + ": " + answer + "\n");
      marks.put("page " + page, wrong.contains(page) ? Status.WRONG : Status.MET);
    });
    Files.writeString(folder.resolve(student + ".txt"), text);
    return marks;
  }

  /// Writes saved answers, and returns their true marks. A student who errs also skips the tasks.
  private Map<String, Status> save(
      String student, Lesson lesson, Map<Integer, AnswerKey> keys, List<Integer> wrong)
      throws IOException {
    var pages = new HashMap<Integer, Work>();
    var marks = new TreeMap<String, Status>();
    for (int page = 1; page <= lesson.pages().size(); page++) {
      var work = new Work("", "", "", Result.READ, false, false);
      var key = keys.get(page);
      if (key != null) {
        var right = shown(lesson, page, key.right());
        var isWrong = wrong.contains(page);
        var answer = isWrong ? wrongAnswer(lesson, page, key, "") : right;
        work = new Work(answer, "", right, isWrong ? Result.WRONG : Result.CORRECT, false, false);
        marks.put("page " + page, isWrong ? Status.WRONG : Status.MET);
      } else if (lesson.pages().get(page - 1).task() instanceof Task.Turn) {
        var isDone = wrong.isEmpty();
        work = new Work("", "", "", isDone ? Result.DONE : Result.NOT_DONE, false, !isDone);
        marks.put("page " + page, isDone ? Status.MET : Status.WRONG);
      }
      pages.put(page, work);
    }
    new SavedAnswers(student, lesson.id(), LessonHash.of(lesson), "", SEED, pages)
        .save(folder.resolve(student + ".txt"), "");
    return marks;
  }
}
