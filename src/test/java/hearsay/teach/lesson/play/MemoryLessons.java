package hearsay.teach.lesson.play;

import hearsay.cluster.MemoryHost;
import hearsay.teach.lesson.Lesson;
import java.io.IOException;

/// Plays lessons in virtual time. `BuiltInLessonsTest` also plays each one on TCP.
public final class MemoryLessons {
  private MemoryLessons() {}

  /// Like [LessonRun#play], but only a lesson with an external node uses sockets.
  public static RunReport play(Lesson lesson, long seed) throws IOException {
    return LessonRun.play(onNewHost(lesson), seed);
  }

  /// Returns the lesson on a host that belongs to the calling thread.
  public static Lesson onNewHost(Lesson lesson) {
    return lesson.hasExternalNodes()
        ? lesson
        : lesson.with(lesson.setup().withHost(new MemoryHost()), lesson.pages());
  }
}
