package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The built-in lessons, grouped into numbered units in teaching order. Lessons are named by ID.
public final class Course {
  private static final Texts COURSE = Texts.of(Course.class, "course");

  public static final List<Unit> UNITS =
      List.of(
          new Unit("replication", List.of("one-click", "two-at-once", "same-version")),
          new Unit("crdts", List.of("partition-and-heal", "merge-maximum", "decrements")),
          new Unit(
              "consistency",
              List.of(
                  "happens-before",
                  "lamport-clocks",
                  "vector-clocks",
                  "cant-have-it-all",
                  "just-send-it",
                  "overtaken",
                  "two-senders")),
          new Unit(
              "quorums",
              List.of(
                  "stale-read",
                  "timeout-and-retry",
                  "new-then-old",
                  "last-ticket",
                  "crashed-or-cut-off")),
          new Unit(
              "conflicts",
              List.of("last-writer", "wrong-clock", "version-vectors", "removed-item", "or-set")),
          new Unit(
              "gossip",
              List.of(
                  "push-and-pull", "when-to-stop", "one-way", "lossy", "late-joiner", "rumour")),
          new Unit("systems", List.of("crash-and-recover", "never-forgets", "own-node")),
          new Unit(
              "challenges",
              List.of(
                  "corner",
                  "one-bridge",
                  "three-truths",
                  "one-by-one",
                  "lose-an-update",
                  "bring-it-back",
                  "effect-before-cause",
                  "back-in-time",
                  "break-fifo")),
          new Unit("hunts", List.of("deaf-node", "mute-node", "dead-link", "which-rule")));

  /// The lessons of all units, in teaching order.
  public static final List<String> LESSONS =
      UNITS.stream().flatMap(unit -> unit.lessons().stream()).toList();

  /// The core path: the main ideas, the lessons of all practice topics, and what those build on.
  public static final Set<String> CORE =
      Set.of(
          "one-click",
          "two-at-once",
          "partition-and-heal",
          "merge-maximum",
          "happens-before",
          "lamport-clocks",
          "vector-clocks",
          "cant-have-it-all",
          "just-send-it",
          "overtaken",
          "two-senders",
          "stale-read",
          "last-writer",
          "version-vectors",
          "removed-item",
          "or-set",
          "push-and-pull");

  /// A group of lessons on one topic.
  public record Unit(String key, List<String> lessons) {
    public Unit {
      lessons = List.copyOf(lessons);
    }

    public String heading() {
      return COURSE.get("heading", number(), COURSE.get("unit." + key));
    }

    private int number() {
      return UNITS.indexOf(this) + 1;
    }
  }

  private Course() {}

  /// Returns a lesson's number, such as `2.1`, or empty if the lesson is not part of the course.
  public static Optional<String> number(String lesson) {
    return UNITS.stream()
        .filter(unit -> unit.lessons().contains(lesson))
        .findFirst()
        .map(unit -> unit.number() + "." + (unit.lessons().indexOf(lesson) + 1));
  }

  /// Returns a one-line description of a built-in lesson that does not reveal its answers.
  public static String summary(String lesson) {
    return COURSE.get("summary." + lesson);
  }

  /// Returns the lesson to take after `lesson`, or empty if its path ends there or it is not part
  /// of the course. A core lesson leads to the next core lesson, and any other to the next of all.
  public static Optional<String> after(String lesson) {
    boolean isOnCore = CORE.contains(lesson);
    return LESSONS.stream()
        .dropWhile(id -> !id.equals(lesson))
        .skip(1)
        .filter(id -> !isOnCore || CORE.contains(id))
        .findFirst();
  }

  /// Returns the first lesson not yet taken. The core path comes first.
  static Optional<String> firstOpen(Predicate<String> isTaken) {
    var open = LESSONS.stream().filter(isTaken.negate()).toList();
    return open.stream().filter(CORE::contains).findFirst().or(() -> open.stream().findFirst());
  }
}
