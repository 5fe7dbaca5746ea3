package hearsay.teach.lesson.grade;

import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.file.Submitters;
import hearsay.base.file.Upload;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.grade.Grade.Criterion;
import hearsay.teach.lesson.grade.Submission.Content;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// The rows of the students who handed in only files without answers to the lesson.
final class MissingAnswers {
  private static final Texts TEXTS = Texts.of(MissingAnswers.class);

  private final Map<Item, String> reasons = new HashMap<>();
  private final Map<Item, String> authors = new HashMap<>();

  /// Reads the files, and returns those that may hold answers. It notes and reports the others.
  Map<Item, Submission> sift(
      List<Item> items, Function<Item, Submission> reader, Consumer<String> warn) {
    var files = new LinkedHashMap<Item, Submission>();
    for (var item : items) {
      var file = reader.apply(item);
      if (file.content() instanceof Content.Unrelated(var reason)) {
        warn.accept(TEXTS.get("skipped", item.name(), reason));
        reasons.put(item, reason);
        if (!file.student().isEmpty()) {
          authors.put(item, file.student());
        }
      } else {
        files.put(item, file);
      }
    }
    return files;
  }

  /// Returns the rows, given all files and those that are graded.
  List<Grade> rows(List<Item> items, List<Submission> graded) {
    var names = graded.stream().map(it -> TypedText.fold(it.student())).toList();
    var students = Submitters.of(items, item -> !reasons.containsKey(item));
    var rows = new ArrayList<Grade>();
    for (var student : students) {
      var author =
          student.files().stream().flatMap(it -> Stream.ofNullable(authors.get(it))).findFirst();
      // A learning platform tells two students of one name apart.
      boolean hasRow =
          Upload.of(student.name()).prefix().isEmpty()
              && author.map(TypedText::fold).filter(names::contains).isPresent();
      if (!student.hasWork() && !hasRow) {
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
