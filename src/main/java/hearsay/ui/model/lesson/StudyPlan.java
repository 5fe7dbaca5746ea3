package hearsay.ui.model.lesson;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.teach.practice.Topic;
import hearsay.ui.model.settings.LabSettings.Activity;
import hearsay.ui.model.settings.SavedProblem;
import hearsay.ui.model.settings.SavedStudy;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Where a student stands in each topic of the [Course], and what *Continue* opens. It depends on
/// nothing but what the settings hold.
public record StudyPlan(List<Standing> topics, Next next) {
  /// How many problems in a row a topic needs.
  public static final int PROBLEMS_IN_A_ROW = 2;

  /// Stands in a [SavedStudy.Place] for a problem that was left for the scene that explains it.
  static final String LEFT_PROBLEM = "LEFT_PROBLEM";

  /// What a student has shown in one topic.
  ///
  /// @param firstUnwatched the index of a scene; their number if all have been watched
  /// @param isPassed whether the lesson has been passed without a mistake or help
  /// @param problemsInARow those solved unaided, up to [#PROBLEMS_IN_A_ROW]
  public record Standing(
      CourseTopic topic, int firstUnwatched, boolean isPassed, int problemsInARow) {
    public boolean isDone(Part part) {
      return switch (part) {
        case WATCH -> firstUnwatched == topic.scenes().size();
        case TRY -> isPassed;
        case PRACTISE -> topic.problems().isEmpty() || problemsInARow == PROBLEMS_IN_A_ROW;
      };
    }

    /// Watching is no evidence, so it is not required.
    public boolean isReady() {
      return isDone(Part.TRY) && isDone(Part.PRACTISE);
    }

    private Part openPart() {
      return isPassed ? Part.PRACTISE : isDone(Part.WATCH) ? Part.TRY : Part.WATCH;
    }
  }

  /// What *Continue* opens.
  public sealed interface Next {
    record InTopic(CourseTopic topic, Part part) implements Next {}

    /// An unfinished lesson outside the topics.
    record OtherLesson(String key, String title) implements Next {}

    /// Every topic is ready.
    record Done() implements Next {}
  }

  public StudyPlan {
    topics = List.copyOf(topics);
  }

  /// Returns the plan for what the settings hold.
  ///
  /// @param unfinishedTitle gives the title of the lesson with a key, if it was left unfinished
  static StudyPlan of(Activity activity, Function<String, Optional<String>> unfinishedTitle) {
    var topics = Course.TOPICS.stream().map(it -> standing(it, activity)).toList();
    var place = activity.study().place();
    var other =
        unfinishedTitle
            .apply(place.otherLesson())
            .<Next>map(title -> new Next.OtherLesson(place.otherLesson(), title));
    return new StudyPlan(topics, other.orElseGet(() -> next(topics, place)));
  }

  private static Standing standing(CourseTopic topic, Activity activity) {
    var study = activity.study();
    long watched =
        topic.scenes().stream().takeWhile(it -> study.watchedScenes().contains(it.id())).count();
    int inARow =
        study.practisedTopics().contains(topic.id())
            ? PROBLEMS_IN_A_ROW
            : topic.problems().map(kind -> problemsInARow(kind, activity)).orElse(0);
    return new Standing(
        topic, (int) watched, study.passedLessons().contains(topic.lesson()), inARow);
  }

  /// Counts back to the last problem that needed help. If there has been none, all unaided problems
  /// count, including those of releases that kept no order.
  private static int problemsInARow(Topic kind, Activity activity) {
    var recent =
        activity.recentProblems().stream().filter(it -> it.topic().equals(kind.keyword())).toList();
    long count =
        recent.stream().anyMatch(SavedProblem::isHelped)
                || activity.recentProblems().size() >= SavedProblem.MAX_KEPT
            ? recent.stream().takeWhile(it -> !it.isHelped()).filter(it -> it.isSolved()).count()
            : Practice.count(activity.solvedProblems(), kind);
    return (int) Math.min(count, PROBLEMS_IN_A_ROW);
  }

  /// The part last opened comes first, then the rest of its topic, and then the topics after it.
  private static Next next(List<Standing> topics, SavedStudy.Place place) {
    int last = Course.withId(place.topic()).map(Course.TOPICS::indexOf).orElse(0);
    var current = topics.get(last);
    if (place.part().equals(LEFT_PROBLEM) && current.topic.problems().isPresent()) {
      return new Next.InTopic(current.topic, Part.PRACTISE);
    }
    for (var part : current.topic.parts()) {
      if (part.name().equals(place.part()) && !current.isDone(part)) {
        return new Next.InTopic(current.topic, part);
      }
    }
    return IntStream.range(last, last + topics.size())
        .mapToObj(index -> topics.get(index % topics.size()))
        .filter(it -> !it.isReady())
        .findFirst()
        .<Next>map(it -> new Next.InTopic(it.topic, it.openPart()))
        .orElse(new Next.Done());
  }

  public Standing of(CourseTopic topic) {
    return topics.get(Course.TOPICS.indexOf(topic));
  }

  public long readyTopics() {
    return topics.stream().filter(Standing::isReady).count();
  }
}
