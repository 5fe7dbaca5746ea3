package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.joining;

import hearsay.base.file.SubmissionFolder;
import hearsay.base.text.Texts;
import hearsay.journal.file.RecordingException;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Submission.Content;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// The grader for a folder or zip archive of answers, progress files and recordings. Each file is
/// checked against its student's variant of the lesson, and unclear cases are marked "check by
/// hand".
public final class Homework implements AutoCloseable {
  private static final Texts TEXTS = Texts.of(Homework.class);

  public interface Variants {
    Lesson of(long seed) throws IOException;
  }

  private final Variants variants;

  /// Empty if the teacher has said which version the class took.
  private final List<Variants> versions;

  private final VariantRuns runs = new VariantRuns();
  private final List<String> warnings = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private boolean hasFoundNothing;

  /// Creates a grader for a class that is known to have taken this lesson.
  public Homework(Variants variants) {
    this(variants, List.of());
  }

  private Homework(Variants variants, List<Variants> versions) {
    this.variants = variants;
    this.versions = List.copyOf(versions);
  }

  /// Creates a grader for a class that probably took the last of a lesson's versions.
  ///
  /// @param versions oldest first, as from [BundledVersions#of]
  public static Homework ofLatest(List<Variants> versions) {
    return new Homework(versions.getLast(), versions);
  }

  /// Like [#mark(Path, String)], for a lesson that belongs to no topic.
  public List<Grade> mark(Path source) throws IOException {
    return mark(source, "");
  }

  /// Returns one grade for each student, sorted by name.
  ///
  /// @param topic the ID of the lesson's topic in the course
  /// @throws IOException if the source is unreadable or contains no student's files, or if the
  ///   lesson fails to run for every submitted file
  public List<Grade> mark(Path source, String topic) throws IOException {
    var grader = grader(topic);
    try (var folder = new SubmissionFolder(Submission.wanted())) {
      var items = folder.list(source);
      var candidates = grader.candidates();
      var list = new ClassList(items, item -> Submission.read(item, candidates), warnings::add);
      var students = list.byFile();
      if (students.isEmpty()) {
        throw new IOException(TEXTS.get("nothing", source));
      }
      students.forEach(student -> startRuns(student, grader));
      var grades = students.stream().map(student -> grade(student, grader)).toList();
      if (list.work().isEmpty()) {
        hasFoundNothing = true;
        warnings.add(TEXTS.get("nothing", source));
      } else if (failures.size() == list.work().size()) {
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

  /// Whether no file held answers, or a submission's lesson variant failed to run.
  public boolean hasFailed() {
    return hasFoundNothing || !failures.isEmpty();
  }

  private LessonGrader grader(String topic) throws IOException {
    if (versions.isEmpty()) {
      var chosen = new VersionGrader(variants, runs);
      var bundled = graders(BundledVersions.of(chosen.anyVariant().id()));
      return new LessonGrader(chosen, bundled, List.of(), topic);
    }
    var all = graders(versions);
    return new LessonGrader(all.getLast(), all, all.subList(0, all.size() - 1), topic);
  }

  private List<VersionGrader> graders(List<Variants> all) {
    return all.stream().map(version -> new VersionGrader(version, runs)).toList();
  }

  private static void startRuns(ClassList.Member student, LessonGrader grader) {
    student.files().stream()
        .filter(file -> !(file.content() instanceof Content.Unreadable))
        .forEach(file -> grader.startRuns(file, student.seed(file)));
  }

  private Grade grade(ClassList.Member student, LessonGrader grader) {
    var remarks = String.join("; ", student.remarks());
    if (!remarks.isEmpty()) {
      warnings.add(student.name() + ": " + remarks);
    }
    if (student.files().isEmpty()) {
      return new Grade(
          student.name(), List.of(Criterion.byHand("file", student.problem())), remarks);
    }
    var criteria = new LinkedHashMap<String, Criterion>();
    for (var file : student.files()) {
      for (var each : gradeFile(file, student.seed(file), grader)) {
        criteria.merge(each.name(), each, Criterion::merge);
      }
    }
    if (student.files().size() > 1) {
      var paths = student.files().stream().map(Submission::path).collect(joining(", "));
      warnings.add(TEXTS.get("files.combined", student.name(), paths));
    }
    criteria.values().stream()
        .filter(Criterion::needsCheck)
        .forEach(each -> warnings.add(student.name() + ", " + each.name() + ": " + each.comment()));
    return new Grade(student.name(), List.copyOf(criteria.values()), remarks);
  }

  private List<Criterion> gradeFile(Submission file, SeedReadings seeds, LessonGrader grader) {
    if (file.content() instanceof Content.Unreadable(var reason)) {
      return List.of(Criterion.byHand("file", file.path() + ": " + reason));
    }
    try {
      return grader.mark(file, seeds, warnings::add);
    } catch (IOException | RecordingException e) {
      failures.add(String.valueOf(e.getMessage()));
      return List.of(Criterion.byHand("lesson", failures.getLast()));
    }
  }

  @Override
  public void close() {
    runs.close();
  }
}
