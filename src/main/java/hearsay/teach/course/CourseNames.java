package hearsay.teach.course;

import hearsay.base.text.Language;
import hearsay.teach.lesson.file.LessonLibrary;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the topic or the bundled lesson that a user has named.
public final class CourseNames {
  /// A number as the lists print it, in each language, and perhaps a title.
  private static final Pattern NUMBERED =
      Pattern.compile("(?i)(?:topic|thema|konu)?\\h*0?(\\d\\d?)(?:[.:]?|[.:]?\\h+(\\p{L}.*))");

  private CourseNames() {}

  /// Returns the topic with this number, with this title in any language, or with both. A title is
  /// compared like that of a lesson.
  public static Optional<CourseTopic> topic(String name) {
    var numbered = NUMBERED.matcher(name.strip());
    if (!numbered.matches()) {
      return Course.TOPICS.stream().filter(it -> hasTitle(it, name)).findFirst();
    }
    var title = numbered.group(2);
    return Course.TOPICS.stream()
        .filter(it -> it.number() == Integer.parseInt(numbered.group(1)))
        .filter(it -> title == null || hasTitle(it, title))
        .findFirst();
  }

  /// Returns the ID of the lesson that has this ID or title, or whose [#topic] is named.
  ///
  /// @throws LessonLibrary.UnknownLesson if there is no such lesson, or several
  public static String lessonId(String name) throws LessonLibrary.UnknownLesson {
    var topic = topic(name);
    return topic.isPresent() ? topic.get().lesson() : LessonLibrary.open().idOf(name);
  }

  private static boolean hasTitle(CourseTopic topic, String title) {
    return Language.ALL.stream()
        .map(language -> Language.in(language, topic::title))
        .map(LessonLibrary::folded)
        .anyMatch(LessonLibrary.folded(title)::equals);
  }
}
