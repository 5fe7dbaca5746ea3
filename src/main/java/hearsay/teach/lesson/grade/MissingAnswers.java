package hearsay.teach.lesson.grade;

import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.file.Submitters;
import hearsay.teach.lesson.grade.Grade.Criterion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The rows of the students who handed in only files without answers to the lesson.
final class MissingAnswers {
  private final Map<Item, String> reasons = new HashMap<>();
  private final Map<Item, String> authors = new HashMap<>();

  /// Notes a file without answers.
  ///
  /// @param author the name that the file states, or an empty string
  void add(Item item, String author, String reason) {
    reasons.put(item, reason);
    if (!author.isEmpty()) {
      authors.put(item, author);
    }
  }

  /// Returns the rows, given all files and those that are graded.
  List<Grade> rows(List<Item> items, List<Submission> graded) {
    var names = graded.stream().map(it -> TypedText.fold(it.student())).toList();
    var students = Submitters.of(items, item -> !reasons.containsKey(item));
    var rows = new ArrayList<Grade>();
    for (var student : students) {
      var author =
          student.files().stream().flatMap(it -> Stream.ofNullable(authors.get(it))).findFirst();
      if (!student.hasWork() && author.map(TypedText::fold).filter(names::contains).isEmpty()) {
        boolean hasNamesake =
            students.stream().filter(it -> it.name().equals(student.name())).count() > 1;
        var listing = student.listing(item -> reasons.getOrDefault(item, ""));
        rows.add(
            new Grade(
                author.orElse(hasNamesake ? student.path() : student.name()),
                List.of(Criterion.byHand("file", listing))));
      }
    }
    return rows;
  }
}
