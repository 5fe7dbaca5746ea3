package hearsay.ui.model.lesson;

import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.Entry.Place;
import hearsay.ui.model.work.Work;
import java.util.function.Predicate;

/// A part of the course, or another lesson, that the student has opened. It becomes their place
/// only once they work on it, so a look at it does not change where *Continue* leads.
///
/// @param isWorkedOn whether some work has the last scene or an answer of this part from after its
///   opening
record OpenedPart(Place place, Predicate<Work> isWorkedOn) {
  static OpenedPart of(CourseTopic topic, Part part, long millis) {
    return new OpenedPart(
        new Place(topic.id(), part.name(), ""),
        work ->
            switch (part) {
              case WATCH -> isWatched(topic, work, millis);
              case TRY -> isAnswered(topic.lesson(), work, millis);
              case PRACTISE ->
                  work.problems()
                      .anyMatch(
                          it -> it.isOf(topic) && it.hasWork() && work.millisOf(it) >= millis);
            });
  }

  static OpenedPart ofOtherLesson(String key, Place before, long millis) {
    return new OpenedPart(before.withOtherLesson(key), work -> isAnswered(key, work, millis));
  }

  /// A first scene can be over after two presses, so all of them must have been watched.
  private static boolean isWatched(CourseTopic topic, Work work, long millis) {
    var times =
        topic.scenes().stream()
            .mapToLong(it -> work.millisOf(new Fact(Fact.Kind.WATCHED, it.id())))
            .summaryStatistics();
    return times.getMin() > 0 && times.getMax() >= millis;
  }

  private static boolean isAnswered(String key, Work work, long millis) {
    return work.answered(key).anyMatch(it -> it.workedMillis() >= millis);
  }
}
