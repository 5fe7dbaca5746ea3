package hearsay.teach.lesson.grade;

import static java.util.stream.Collectors.joining;

import hearsay.base.file.SubmissionFolder;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.grade.SavedProgress.Readiness;
import hearsay.teach.lesson.grade.Submission.Content;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Where each student of a class stands in each topic, according to their [SavedProgress].
///
/// @param rows the cells under the [#columns], sorted by student
/// @param warnings the files that were not used, and the remarks of the rows
/// @param hasProgress whether there was a progress file that could be read
public record ProgressTable(List<List<String>> rows, List<String> warnings, boolean hasProgress) {
  /// How the [#columns] begin in every language.
  public static final List<String> FIRST_COLUMNS = List.of("student", "1");

  private static final Texts TEXTS = Texts.of(ProgressTable.class);

  /// A restart takes the number of the next variant as its seed, which many students share.
  private static final long MAX_COUNTED_SEED = Integer.MAX_VALUE;

  public ProgressTable {
    rows = List.copyOf(rows);
    warnings = List.copyOf(warnings);
  }

  /// An attempt whose seed was random, so that no other student has it.
  private record RandomAttempt(String lesson, long seed) {}

  /// Returns the names of the columns, given the topics' titles in the order of the course.
  public static List<String> columns(List<String> titles) {
    var numbered =
        IntStream.range(0, titles.size()).mapToObj(it -> (it + 1) + ". " + titles.get(it));
    return row(FIRST_COLUMNS.getFirst(), numbered.toList(), "remarks");
  }

  /// Reads a folder, a zip file or a single file.
  ///
  /// @param topics the topics' IDs in the order of the course
  /// @throws IOException if the source is unreadable
  public static ProgressTable of(Path source, List<String> topics) throws IOException {
    try (var folder = new SubmissionFolder(Submission.wantedProgress())) {
      var warnings = new ArrayList<String>();
      var students =
          new ClassList(folder.list(source), Submission::readProgress, warnings::add).byPerson();
      var owners = owners(students);
      var rows = new ArrayList<List<String>>();
      for (var student : students) {
        var remarks = String.join("; ", remarks(student, owners));
        var files = progress(student);
        var states = topics.stream().map(topic -> state(topic, files)).toList();
        rows.add(row(student.name(), states, remarks));
        // Files that hold no progress have a warning already.
        var warning = student.files().isEmpty() ? String.join("; ", student.remarks()) : remarks;
        if (!warning.isEmpty()) {
          warnings.add(student.name() + ": " + warning);
        }
      }
      boolean hasProgress = students.stream().anyMatch(it -> !progress(it).isEmpty());
      if (!hasProgress) {
        warnings.add(TEXTS.get("progress.nothing", source));
      }
      return new ProgressTable(rows, warnings, hasProgress);
    }
  }

  private static Map<RandomAttempt, List<String>> owners(List<ClassList.Member> students) {
    var owners = new HashMap<RandomAttempt, List<String>>();
    for (var student : students) {
      randomAttempts(student)
          .forEach(it -> owners.computeIfAbsent(it, _ -> new ArrayList<>()).add(student.name()));
    }
    return owners;
  }

  private static Stream<RandomAttempt> randomAttempts(ClassList.Member student) {
    return progress(student).stream()
        .flatMap(it -> it.attempts().stream())
        .filter(it -> it.typedSeed().isEmpty() && Math.abs(it.answers().seed()) > MAX_COUNTED_SEED)
        .map(it -> new RandomAttempt(it.answers().lesson(), it.answers().seed()))
        .distinct();
  }

  private static List<SavedProgress> progress(ClassList.Member student) {
    return student.files().stream()
        .flatMap(
            it -> it.content() instanceof Content.Progress(var p) ? Stream.of(p) : Stream.empty())
        .toList();
  }

  private static List<String> remarks(
      ClassList.Member student, Map<RandomAttempt, List<String>> owners) {
    var remarks = new ArrayList<>(student.remarks());
    if (student.files().isEmpty()) {
      remarks.addFirst(TEXTS.get("by_hand", student.problem()));
    } else if (student.files().getFirst().content() instanceof Content.Unreadable(var reason)) {
      remarks.addFirst(TEXTS.get("by_hand", student.files().getFirst().path() + ": " + reason));
    } else if (student.files().stream().allMatch(it -> it.student().isEmpty())) {
      remarks.add(TEXTS.get("remark.nameless"));
    }
    if (student.files().size() > 1) {
      var paths = student.files().stream().map(Submission::path).collect(joining(", "));
      remarks.add(TEXTS.get("remark.combined", paths));
    }
    randomAttempts(student)
        .flatMap(it -> owners.getOrDefault(it, List.of()).stream())
        .filter(name -> !name.equals(student.name()))
        .findFirst()
        .ifPresent(name -> remarks.add(TEXTS.get("remark.shared", name)));
    return remarks;
  }

  /// Returns the best state in any of the files. A topic that the student's release lacked has not
  /// been begun.
  private static String state(String topic, List<SavedProgress> files) {
    if (files.isEmpty()) {
      return TEXTS.get("state.by_hand");
    }
    var states = files.stream().map(it -> it.topics().getOrDefault(topic, Readiness.NOT_BEGUN));
    return TEXTS.get("state." + Collections.min(states.toList()).name().toLowerCase(Locale.ROOT));
  }

  private static List<String> row(String student, List<String> topics, String remarks) {
    return Stream.of(List.of(student), topics, List.of(remarks)).flatMap(List::stream).toList();
  }
}
