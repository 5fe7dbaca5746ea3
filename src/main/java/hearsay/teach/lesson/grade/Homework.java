package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.joining;

import hearsay.base.file.SubmissionFolder;
import hearsay.base.text.Texts;
import hearsay.journal.file.SessionException;
import hearsay.journal.file.SessionFile;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Grade.Status;
import hearsay.teach.lesson.grade.Submission.Content;
import hearsay.teach.lesson.play.RunReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The grader for a folder or zip archive of answers files and recordings. Each file is checked
/// against its student's variant of the lesson, and unclear cases are marked "check by hand".
public final class Homework implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(Homework.class);

  /// The number of consecutive seeds that are read to find a lesson's variants.
  private static final int SAMPLED_SEEDS = 48;

  /// The maximum number of variants that are run to prove an answer wrong in all of them.
  private static final int MAX_VARIANTS = 24;

  public interface Variants {
    Lesson of(long seed) throws IOException;
  }

  private final Variants variants;
  private final Map<Long, Lesson> lessons = new HashMap<>();
  private final VariantRuns runs = new VariantRuns();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private boolean hasFoundNothing;

  public Homework(Variants variants) {
    this.variants = variants;
  }

  /// Returns one grade for each student, sorted by name.
  ///
  /// @throws IOException if the source is unreadable or contains no student's files, or if the
  ///   lesson fails to run for every submitted file
  public List<Grade> mark(Path source) throws IOException {
    var readable = LongStream.range(0, SAMPLED_SEEDS).boxed().flatMap(seed -> find(seed).stream());
    var first = readable.findFirst();
    var lesson = first.isPresent() ? first.get() : variants.of(0);
    try (var folder = new SubmissionFolder(Submission.wanted())) {
      var items = folder.list(source);
      var unrelated = new MissingAnswers();
      var files = read(items, lesson, unrelated);
      var ungraded = unrelated.rows(items, files);
      if (files.isEmpty() && !ungraded.isEmpty()) {
        hasFoundNothing = true;
        warnings.add(TEXTS.get("nothing", source));
        return ungraded;
      }
      if (files.isEmpty()) {
        throw new IOException(TEXTS.get("nothing", source));
      }
      var students = ClassList.of(files);
      students.forEach(this::startRuns);
      var grades = students.stream().map(this::grade).toList();
      if (failures.size() == files.size()) {
        throw new IOException(failures.getFirst());
      }
      return Stream.concat(grades.stream(), ungraded.stream())
          .sorted(Comparator.comparing(Grade::student))
          .toList();
    }
  }

  /// Returns warnings about skipped or combined files and about grades to check by hand. The
  /// warnings are available even if [#mark] threw an exception.
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /// Whether no file held answers, or a submission's lesson variant failed to run.
  public boolean hasFailed() {
    return hasFoundNothing || !failures.isEmpty();
  }

  /// Returns the files that may hold answers, and adds the others to `unrelated` with the reason.
  private List<Submission> read(
      List<SubmissionFolder.Item> items, Lesson lesson, MissingAnswers unrelated) {
    var files = new ArrayList<Submission>();
    for (var item : items) {
      var file = Submission.read(item, lesson);
      if (file.content() instanceof Content.Unrelated(var reason)) {
        warnings.add(TEXTS.get("skipped", item.name(), reason));
        unrelated.add(item, file.student(), reason);
      } else {
        files.add(file);
      }
      if (file.isNameGuessed()) {
        warnings.add(TEXTS.get("name.guessed", item.name(), file.student()));
      }
    }
    return files;
  }

  private Optional<Lesson> find(long seed) {
    try {
      return Optional.of(lesson(seed));
    } catch (IOException _) {
      return Optional.empty(); // reported when a file of this variant is graded
    }
  }

  private Lesson lesson(long seed) throws IOException {
    var lesson = lessons.get(seed);
    if (lesson == null) {
      lesson = variants.of(seed);
      lessons.put(seed, lesson);
    }
    return lesson;
  }

  private void startRuns(ClassList.Member student) {
    student.files().stream()
        .filter(file -> !(file.content() instanceof Content.Unreadable))
        .forEach(file -> student.seed(file).likely().forEach(this::startRun));
  }

  private void startRun(long seed) {
    var _ = find(seed).map(lesson -> runs.start(lesson, seed));
  }

  private Grade grade(ClassList.Member student) {
    var criteria = new LinkedHashMap<String, Criterion>();
    for (var file : student.files()) {
      for (var each : gradeFile(file, student.seed(file))) {
        criteria.merge(each.name(), each, Criterion::merge);
      }
    }
    if (student.files().size() > 1) {
      var paths = student.files().stream().map(Submission::path).collect(joining(", "));
      warnings.add(TEXTS.get("files.combined", student.name(), paths));
    }
    if (student.hasNamesake()) {
      warnings.add(TEXTS.get("name.shared", student.name()));
    }
    criteria.values().stream()
        .filter(Criterion::needsCheck)
        .forEach(each -> warnings.add(student.name() + ", " + each.name() + ": " + each.comment()));
    return new Grade(student.name(), List.copyOf(criteria.values()));
  }

  /// Marks one file as if it had been written for a given variant.
  private interface Marker {
    List<Criterion> mark(Lesson lesson, RunReport model);
  }

  private List<Criterion> gradeFile(Submission file, SeedReadings seeds) {
    if (file.content() instanceof Content.Unreadable(var reason)) {
      return List.of(Criterion.byHand("file", file.path() + ": " + reason));
    }
    try {
      var marker = marker(file.content());
      var marks = best(marker, seeds.likely());
      if (marks.stream().noneMatch(each -> each.status() == Status.WRONG)) {
        return marks;
      }
      var others = inEachVariant(marker, seeds.possible());
      return marks.stream().map(each -> confirmed(each, others)).toList();
    } catch (IOException | SessionException e) {
      failures.add(String.valueOf(e.getMessage()));
      return List.of(Criterion.byHand("lesson", failures.getLast()));
    }
  }

  private static Marker marker(Content content) throws IOException, SessionException {
    return switch (content) {
      case Content.Saved(var saved) -> (lesson, model) -> SavedMarks.of(saved, lesson, model);
      case Content.Typed(var typed) ->
          (lesson, model) -> RevisedLessons.reviewAnswers(lesson.id(), typed.mark(lesson, model));
      case Content.Recording(var file) -> {
        var journal = SessionFile.read(file, _ -> {}).journal();
        yield (lesson, _) ->
            RevisedLessons.reviewRecording(
                lesson.id(), journal, SessionReplay.mark(lesson, journal));
      }
      case Content.Unreadable _, Content.Unrelated _ ->
          throw new IllegalArgumentException("the file has no answers to mark");
    };
  }

  private List<Criterion> mark(Marker marker, long seed) throws IOException {
    var lesson = lesson(seed);
    return marker.mark(lesson, runs.report(lesson, seed));
  }

  /// Returns the marks for the seed that fits the file best.
  ///
  /// @throws IOException if none of the seeds' variants can be run
  private List<Criterion> best(Marker marker, List<Long> seeds) throws IOException {
    var results = new ArrayList<List<Criterion>>();
    var failure = new IOException();
    for (long seed : seeds) {
      try {
        results.add(mark(marker, seed));
      } catch (IOException e) {
        failure = e;
      }
    }
    if (results.isEmpty()) {
      throw failure;
    }
    return Collections.max(
        results,
        Comparator.comparingLong(marks -> marks.stream().filter(Criterion::isMet).count()));
  }

  /// Returns the marks for all the given seeds, or for all variants if none is given. Returns empty
  /// if a variant fails or there are too many to try.
  private Optional<List<Criterion>> inEachVariant(Marker marker, List<Long> possible) {
    try {
      var seeds = possible.isEmpty() ? seedOfEachVariant() : possible;
      seeds.forEach(this::startRun);
      var marks = new ArrayList<Criterion>();
      for (long seed : seeds) {
        marks.addAll(mark(marker, seed));
      }
      return seeds.isEmpty() ? Optional.empty() : Optional.of(marks);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /// Returns one seed for each variant, or none if the variants cannot all be tried.
  private List<Long> seedOfEachVariant() throws IOException {
    var seeds = new LinkedHashMap<Lesson, Long>();
    for (long seed = 0; seed < SAMPLED_SEEDS; seed++) {
      seeds.putIfAbsent(lesson(seed), seed);
    }
    return seeds.size() > MAX_VARIANTS
            || seeds.keySet().stream().anyMatch(VariantRuns::dependsOnSeed)
        ? List.of()
        : List.copyOf(seeds.values());
  }

  /// Keeps a mark of "wrong" only if it is the same in every variant that the student may have had.
  private static Criterion confirmed(Criterion mark, Optional<List<Criterion>> others) {
    var isAlwaysWrong =
        others.isPresent()
            && others.get().stream()
                .filter(other -> other.name().equals(mark.name()))
                .allMatch(other -> other.status() == Status.WRONG);
    return mark.status() != Status.WRONG || isAlwaysWrong
        ? mark
        : Criterion.byHand(mark.name(), TEXTS.get("variant.guessed", mark.comment()));
  }

  @Override
  public void close() {
    runs.close();
  }
}
