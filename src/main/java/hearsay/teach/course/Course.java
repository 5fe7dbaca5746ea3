package hearsay.teach.course;

import static hearsay.story.BundledLecture.GOSSIP;
import static hearsay.story.BundledLecture.INSIDE;
import static hearsay.story.BundledLecture.REPLICAS;
import static hearsay.story.BundledLecture.TIME;

import hearsay.base.text.Texts;
import hearsay.teach.course.CourseTopic.Scene;
import hearsay.teach.practice.PracticeTopic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The one definition of the course. The window, `lesson list`, the site and the manual follow it.
public final class Course {
  private static final Texts TEXTS = Texts.of(Course.class);

  /// The topics, in an order in which nothing is used before it is explained. Stored work names
  /// them by ID.
  public static final List<CourseTopic> TOPICS =
      List.of(
          topic(
              "replicas",
              "one-click",
              15,
              new Scene(REPLICAS, "The problem"),
              new Scene(REPLICAS, "Likes on three servers"),
              new Scene(REPLICAS, "A broken cable")),
          topic("lost-updates", "two-at-once", 10, new Scene(REPLICAS, "The highest version wins")),
          topic("merging", "merge-maximum", 20, new Scene(REPLICAS, "An entry for each server"))
              .with(PracticeTopic.MERGE),
          topic(
              "partitions", "partition-and-heal", 10, new Scene(REPLICAS, "The ocean cable fails")),
          topic(
              "quorums",
              "stale-read",
              20,
              new Scene(REPLICAS, "Ask a majority"),
              new Scene(REPLICAS, "The deposit that timed out"),
              new Scene(REPLICAS, "The last seat")),
          topic(
              "gossip",
              "push-and-pull",
              40,
              new Scene(GOSSIP, "The problem"),
              new Scene(GOSSIP, "Tell everybody yourself"),
              new Scene(GOSSIP, "Tell a random peer"),
              new Scene(GOSSIP, "The bank grows"),
              new Scene(GOSSIP, "Ask a random peer"),
              new Scene(GOSSIP, "Tell and ask"),
              new Scene(GOSSIP, "Knowing when to stop")),
          topic(
              "inside",
              "crash-and-recover",
              25,
              new Scene(INSIDE, "What we build"),
              new Scene(INSIDE, "A click becomes bytes"),
              new Scene(INSIDE, "A new node joins"),
              new Scene(INSIDE, "A lost PUSH"),
              new Scene(INSIDE, "A crash without a log"),
              new Scene(INSIDE, "A crash with a log")),
          topic(
                  "lamport",
                  "lamport-clocks",
                  30,
                  new Scene(TIME, "The problem"),
                  new Scene(TIME, "A cart with timestamps"),
                  new Scene(TIME, "Who could have known?"),
                  new Scene(TIME, "Counting events"))
              .with(PracticeTopic.LAMPORT),
          topic("vector", "vector-clocks", 20, new Scene(TIME, "A count for each person"))
              .with(PracticeTopic.VECTOR),
          topic(
                  "conflicts",
                  "version-vectors",
                  20,
                  new Scene(TIME, "Perfect clocks"),
                  new Scene(REPLICAS, "A shopping cart"))
              .with(PracticeTopic.VERSION_VECTORS),
          topic("or-set", "or-set", 20, new Scene(REPLICAS, "A tag for each add"))
              .with(PracticeTopic.OR_SET),
          topic(
                  "fifo",
                  "overtaken",
                  20,
                  new Scene(TIME, "A deposit and a withdrawal"),
                  new Scene(TIME, "Numbered messages"))
              .with(PracticeTopic.FIFO),
          topic(
                  "causal",
                  "two-senders",
                  25,
                  new Scene(TIME, "A joint account"),
                  new Scene(TIME, "Messages with vectors"))
              .with(PracticeTopic.CAUSAL));

  /// The lessons that belong to no topic.
  public static final List<Group> MORE =
      List.of(
          new Group(
              "lessons",
              List.of(
                  "same-version",
                  "decrements",
                  "cant-have-it-all",
                  "timeout-and-retry",
                  "new-then-old",
                  "last-ticket",
                  "crashed-or-cut-off",
                  "when-to-stop",
                  "one-way",
                  "lossy",
                  "rumour",
                  "late-joiner",
                  "never-forgets",
                  "own-node",
                  "happens-before",
                  "last-writer",
                  "wrong-clock",
                  "removed-item",
                  "just-send-it")),
          new Group(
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
          new Group("hunts", List.of("deaf-node", "mute-node", "dead-link", "which-rule")));

  /// The IDs of all bundled lessons, those of the topics first.
  public static final List<String> LESSONS =
      Stream.concat(
              TOPICS.stream().map(CourseTopic::lesson),
              MORE.stream().flatMap(group -> group.lessons().stream()))
          .toList();

  /// Lessons of one kind, by ID.
  public record Group(String id, List<String> lessons) {
    public Group {
      lessons = List.copyOf(lessons);
    }

    public String title() {
      return TEXTS.get("group." + id);
    }
  }

  private Course() {}

  private static CourseTopic topic(String id, String lesson, int minutes, Scene... scenes) {
    return new CourseTopic(id, List.of(scenes), lesson, Optional.empty(), minutes);
  }

  public static Optional<CourseTopic> withId(String id) {
    return TOPICS.stream().filter(it -> it.id().equals(id)).findFirst();
  }

  public static Optional<CourseTopic> ofLesson(String id) {
    return TOPICS.stream().filter(it -> it.lesson().equals(id)).findFirst();
  }

  /// Returns the topic that teaches a kind of problem. Each kind has one.
  public static CourseTopic ofProblems(PracticeTopic kind) {
    return TOPICS.stream()
        .filter(it -> it.problems().equals(Optional.of(kind)))
        .findFirst()
        .orElseThrow();
  }

  /// Returns a one-line description of a bundled lesson that does not reveal its answers.
  public static String summary(String lesson) {
    return TEXTS.get("summary." + lesson);
  }
}
