package hearsay.ui.model.work;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.Fact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/// Finds the practice problems that a student has solved unaided in a row.
public final class ProblemRows {
  /// How many problems in a row a topic needs.
  public static final int NEEDED = 2;

  private ProblemRows() {}

  /// Returns the length of a topic's row, up to [#NEEDED].
  public static int length(Work work, CourseTopic topic) {
    return work.has(Fact.Kind.PRACTISED, topic.id()) ? NEEDED : row(work.entries(), topic).size();
  }

  /// Returns a fact for each full row among the entries. It outlasts the row, which the mistakes of
  /// another computer or window may interrupt once they are added.
  static Stream<Dated> facts(Collection<Dated> entries) {
    return Course.TOPICS.stream()
        .flatMap(topic ->
            row(entries, topic).stream()
                .skip(NEEDED - 1)
                .map(last -> new Dated(last.millis(), new Fact(Fact.Kind.PRACTISED, topic.id()))));
  }

  /// Returns the first full row, or else the different problems that were solved since the last one
  /// that needed help.
  private static List<Dated> row(Collection<Dated> entries, CourseTopic topic) {
    var problems =
        entries.stream()
            .filter(it -> it.entry() instanceof SavedProblem problem && problem.isOf(topic))
            .sorted(Comparator.comparingLong(Dated::millis))
            .toList();
    var seen = new HashSet<String>();
    var row = new ArrayList<Dated>();
    for (int at = 0; at < problems.size() && row.size() < NEEDED; at++) {
      var problem = (SavedProblem) problems.get(at).entry();
      if (problem.isHelped()) {
        row.clear();
      } else if (problem.isSolved() && seen.add(problem.problem())) {
        row.add(problems.get(at));
      }
    }
    return row;
  }
}
