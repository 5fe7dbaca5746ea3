package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.Texts;
import hearsay.journal.file.SessionException;
import hearsay.journal.file.SessionFile;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.Grade.Criterion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/// The grader for a folder or zip archive of answers files and recordings. Each file is checked
/// against its student's variant of the lesson, and unclear cases are marked "check by hand".
public final class Homework implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(Homework.class);

  /// The number of seeds sampled to detect whether the lesson has several variants.
  private static final int SAMPLED_SEEDS = 12;

  public interface Variants {
    Lesson of(long seed) throws IOException;
  }

  private final Variants variants;
  private final Map<Long, Lesson> lessons = new HashMap<>();
  private final VariantRuns runs = new VariantRuns();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private boolean isVaried;

  public Homework(Variants variants) {
    this.variants = variants;
  }

  /// Returns one grade for each student, sorted by name.
  ///
  /// @throws IOException if the source is unreadable or contains no homework, or if the lesson
  ///   fails to run for every submitted file
  public List<Grade> mark(Path source) throws IOException {
    var samples = LongStream.range(0, SAMPLED_SEEDS).mapToObj(this::find).distinct().toList();
    var readable = samples.stream().flatMap(Optional::stream).toList();
    var lesson = readable.isEmpty() ? variants.of(0) : readable.getFirst();
    isVaried = samples.size() > 1 || VariantRuns.dependsOnSeed(lesson);
    try (var folder = new SubmissionFolder()) {
      var files = read(folder.list(source), lesson.id());
      if (files.isEmpty()) {
        throw new IOException(TEXTS.get("nothing", source));
      }
      var students = ClassList.of(files);
      students.forEach(this::startRuns);
      var grades = students.stream().map(this::grade).toList();
      if (failures.size() == files.size()) {
        throw new IOException(failures.getFirst());
      }
      return grades;
    }
  }

  /// Returns warnings about skipped or combined files and about grades to check by hand. The
  /// warnings are available even if [#mark] threw an exception.
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /// Whether a submission could not be graded because its lesson variant failed to run.
  public boolean hasFailedVariant() {
    return !failures.isEmpty();
  }

  private List<Submission> read(List<SubmissionFolder.Item> items, String lessonId) {
    var files = new ArrayList<Submission>();
    for (var item : items) {
      var file = Submission.read(item, lessonId);
      if (!file.problem().isEmpty()) {
        warnings.add(TEXTS.get("skipped", item.name(), file.problem()));
      }
      if (!item.isHidden()
          && (Submission.isGradable(item.name()) || !file.name().ownerId().isEmpty())) {
        files.add(file);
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
    for (var file : student.files()) {
      if (file.problem().isEmpty()) {
        long seed = StudentSeed.of(student.seed(file).text());
        var _ = find(seed).map(lesson -> runs.start(lesson, seed));
      }
    }
  }

  private Grade grade(ClassList.Member student) {
    var files =
        student.files().stream().filter(file -> Submission.isGradable(file.item().name())).toList();
    var criteria = new LinkedHashMap<String, Criterion>();
    for (var file : files.isEmpty() ? student.files() : files) {
      for (var each : gradeFile(file, student.seed(file))) {
        criteria.merge(each.name(), each, Criterion::merge);
      }
    }
    if (files.stream().map(Submission::isRecording).distinct().count() < files.size()) {
      var names = files.stream().map(file -> file.item().name()).collect(joining(", "));
      warnings.add(TEXTS.get("files.combined", student.name(), names));
    }
    criteria.values().stream()
        .filter(Criterion::needsCheck)
        .forEach(each -> warnings.add(student.name() + ", " + each.name() + ": " + each.comment()));
    return new Grade(student.name(), List.copyOf(criteria.values()));
  }

  private List<Criterion> gradeFile(Submission file, ClassList.SeedChoice seed) {
    if (!file.problem().isEmpty()) {
      return List.of(Criterion.byHand("file", file.problem()));
    }
    try {
      var criteria = criteria(file, StudentSeed.of(seed.text()));
      var isDoubtful = isVaried && (seed.isGuessed() || fitsLegacySeed(file, seed, criteria));
      return criteria.stream()
          .map(
              each ->
                  isDoubtful && each.status() == Grade.Status.WRONG
                      ? Criterion.byHand(
                          each.name(), TEXTS.get("variant.guessed", seed.text(), each.comment()))
                      : each)
          .toList();
    } catch (IOException | SessionException e) {
      failures.add(String.valueOf(e.getMessage()));
      return List.of(Criterion.byHand("lesson", failures.getLast()));
    }
  }

  /// Whether the submission scores higher with the seed that older Hearsay releases derived from
  /// the student's name.
  private boolean fitsLegacySeed(
      Submission file, ClassList.SeedChoice seed, List<Criterion> current) {
    long legacy = StudentSeed.legacy(seed.text());
    try {
      return legacy != StudentSeed.of(seed.text())
          && score(criteria(file, legacy)) > score(current);
    } catch (IOException | SessionException _) {
      return true; // it cannot be ruled out
    }
  }

  private static long score(List<Criterion> criteria) {
    return criteria.stream().filter(Criterion::isMet).count();
  }

  private List<Criterion> criteria(Submission file, long seed)
      throws IOException, SessionException {
    var lesson = lesson(seed);
    var report = runs.report(lesson, seed);
    if (!file.isRecording()) {
      return RevisedLessons.reviewAnswers(lesson.id(), file.answers().mark(lesson, report));
    }
    var journal = SessionFile.read(file.item().content(), _ -> {}).journal();
    return RevisedLessons.reviewRecording(
        lesson.id(), journal, SessionReplay.mark(lesson, journal));
  }

  @Override
  public void close() {
    runs.close();
  }
}
