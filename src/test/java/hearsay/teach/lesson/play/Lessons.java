package hearsay.teach.lesson.play;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Command;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Lessons made by hand.
final class Lessons {
  private Lessons() {}

  static Lesson of(Page... pages) {
    return claiming(List.of(), pages);
  }

  static Lesson claiming(List<Lesson.Claim> claims, Page... pages) {
    return new Lesson(
        "by-hand",
        words("By hand"),
        1,
        Lesson.Kind.LESSON,
        words("The idea."),
        LocalizedText.NONE,
        LocalizedText.NONE,
        ClusterSettings.of(2),
        List.of(pages),
        List.of(),
        claims,
        List.of(),
        Lesson.Figure.GRAPH,
        new Lesson.Summary(List.of(), LocalizedText.NONE, LocalizedText.NONE, LocalizedText.NONE));
  }

  static Page read(List<Command> does, Expression ready) {
    return page(does, ready, new Task.Read());
  }

  static Page page(List<Command> does, Expression ready, Task task) {
    return new Page(words("Read this."), Set.of(), does, ready, task);
  }

  static Page turn(Expression goal, Command... solution) {
    var hints = List.of(words("Look."), words("Look there."), words("Do that."));
    return page(
        List.of(),
        Expression.ALWAYS,
        new Task.Turn(goal, hints, List.of(solution), List.of(), List.of()));
  }

  static LocalizedText words(String english) {
    return new LocalizedText(Map.of(LocalizedText.ENGLISH, english));
  }
}
