package hearsay.ui.model.work;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.util.UUID;

/// A piece of a student's work. Its JSON form is part of the stored format.
///
/// An entry replaces an older one with the same [#id]. Whatever holds answers gets a new ID each
/// time it is opened, so a window can replace only what it has written itself.
public sealed interface Entry
    permits SavedAttempt, SavedProblem, Entry.Fact, Entry.Score, Entry.Place, Entry.LessonText {
  /// Has no white space.
  String id();

  /// Whether the student has done something here that they would miss.
  boolean hasWork();

  static String newId() {
    return UUID.randomUUID().toString();
  }

  /// Returns an ID that depends only on `content`.
  static String idOf(Object content) {
    return UUID.nameUUIDFromBytes(content.toString().getBytes(UTF_8)).toString();
  }

  /// An entry and when it was written.
  ///
  /// @param millis since the epoch, but later than every entry that its window knew of
  record Dated(long millis, Entry entry) {}

  /// Something that holds for good. Those about lessons come only from released settings, because
  /// the others follow from the attempts.
  record Fact(Kind kind, String name) implements Entry {
    public enum Kind {
      /// A scene was watched to its end.
      WATCHED,
      /// A lesson was played to its end.
      COMPLETED,
      /// A lesson was passed without a mistake or help.
      PASSED,
      /// A topic's problems were solved.
      PRACTISED,
      /// The student has been told of some damage to the store.
      DAMAGE_TOLD
    }

    public Fact {
      requireNonNull(kind);
      requireNonNull(name);
    }

    @Override
    public String id() {
      return idOf(kind + " " + name);
    }

    @Override
    public boolean hasWork() {
      return kind != Kind.DAMAGE_TOLD;
    }
  }

  /// The points earned in a lesson. Only those from released settings are stored.
  record Score(String lesson, int points, int total) implements Entry {
    public Score {
      if (lesson == null || points < 0 || points > total) {
        throw new IllegalArgumentException("a score needs a lesson, and 0 to `total` points");
      }
    }

    @Override
    public String id() {
      return idOf("score " + lesson + " " + points + " " + total);
    }

    @Override
    public boolean hasWork() {
      return true;
    }
  }

  /// The part of a topic that was last worked on. A name that the course does not know has no
  /// effect.
  ///
  /// @param otherLesson the key of a lesson outside the topics, if one was worked on since
  record Place(String topic, String part, String otherLesson) implements Entry {
    public static final Place NONE = new Place("", "", "");

    public Place {
      requireNonNull(topic);
      requireNonNull(part);
      requireNonNull(otherLesson);
    }

    public Place withOtherLesson(String key) {
      return new Place(topic, part, key);
    }

    @Override
    public String id() {
      return "place";
    }

    @Override
    public boolean hasWork() {
      return false;
    }
  }

  /// The YAML of a lesson that has answers, with which they open after the lesson has changed.
  record LessonText(String id, String text) implements Entry {
    public LessonText {
      requireNonNull(id);
      requireNonNull(text);
    }

    public static LessonText of(String text) {
      return new LessonText(idOf(text), text);
    }

    @Override
    public boolean hasWork() {
      return false;
    }
  }
}
