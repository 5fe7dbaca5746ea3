package hearsay.ui.model.lesson;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.teach.lesson.grade.SavedProgress.Readiness;
import hearsay.ui.model.work.Entry;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.Entry.Place;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedProblem;
import hearsay.ui.model.work.Work;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Where a student stands in each topic of the [Course], and what *Continue* opens.
public record StudyPlan(List<Standing> topics, Next next) {
  /// How many problems in a row a topic needs.
  public static final int PROBLEMS_IN_A_ROW = 2;

  /// How long missed questions wait if the student finishes no other lesson or problem.
  static final Duration REVIEW_DELAY = Duration.ofMinutes(10);

  /// Stands in a [Place] for a problem that was left for the scene that explains it.
  static final String LEFT_PROBLEM = "LEFT_PROBLEM";

  /// What a student has shown in one topic.
  ///
  /// @param firstUnwatched the index of a scene; their number if all have been watched
  /// @param isPassed whether each page of the lesson has been done without a mistake or help
  /// @param missed the number of pages that are to be asked again
  /// @param problemsInARow those solved unaided, up to [#PROBLEMS_IN_A_ROW]
  /// @param isBegun whether the student has watched a scene or given an answer
  public record Standing(
      CourseTopic topic,
      int firstUnwatched,
      boolean isPassed,
      int missed,
      int problemsInARow,
      boolean isBegun) {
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

    Readiness readiness() {
      return isReady() ? Readiness.READY : isBegun ? Readiness.BEGUN : Readiness.NOT_BEGUN;
    }

    /// Whether a part has something to do besides missed questions.
    private boolean isOpen(Part part) {
      return !isDone(part) && (part != Part.TRY || missed == 0);
    }

    private Optional<Part> openPart() {
      return isOpen(Part.TRY)
          ? Optional.of(isDone(Part.WATCH) ? Part.TRY : Part.WATCH)
          : Optional.of(Part.PRACTISE).filter(this::isOpen);
    }
  }

  /// What *Continue* opens.
  public sealed interface Next {
    record InTopic(CourseTopic topic, Part part) implements Next {}

    /// The missed questions and tasks of a topic's lesson.
    record Review(CourseTopic topic) implements Next {}

    /// An unfinished lesson outside the topics.
    record OtherLesson(String key, String title) implements Next {}

    /// Every topic is ready.
    record Done() implements Next {}
  }

  public StudyPlan {
    topics = List.copyOf(topics);
  }

  /// Returns the plan at a time, in milliseconds since the epoch.
  static StudyPlan of(Attempts attempts, long nowMillis) {
    var work = attempts.work();
    var topics = Course.TOPICS.stream().map(it -> standing(it, work)).toList();
    var place = work.place();
    var other =
        attempts
            .unfinishedTitle(place.otherLesson())
            .<Next>map(title -> new Next.OtherLesson(place.otherLesson(), title));
    return new StudyPlan(
        topics, other.orElseGet(() -> next(topics, place, it -> isDue(it, work, nowMillis))));
  }

  private static Standing standing(CourseTopic topic, Work work) {
    Predicate<CourseTopic.Scene> isWatched = it -> work.has(Fact.Kind.WATCHED, it.id());
    var lesson = topic.lesson();
    var problems =
        topic.problems().stream()
            .flatMap(kind -> work.problems().filter(it -> it.topic().equals(kind.keyword())))
            .toList();
    boolean isPassed = work.hasPassed(lesson);
    int inARow = work.has(Fact.Kind.PRACTISED, topic.id()) ? PROBLEMS_IN_A_ROW : inARow(problems);
    return new Standing(
        topic,
        (int) topic.scenes().stream().takeWhile(isWatched).count(),
        isPassed,
        work.toReview(lesson).map(it -> it.missedPages().size()).orElse(0),
        inARow,
        isPassed
            || inARow > 0
            || topic.scenes().stream().anyMatch(isWatched)
            || work.hasCompleted(lesson)
            || work.answered(lesson).findAny().isPresent()
            || problems.stream().anyMatch(Entry::hasWork));
  }

  /// Counts the different problems solved since the last one that needed help. A later mistake does
  /// not take back a full row.
  private static int inARow(List<SavedProblem> newestFirst) {
    var seen = new HashSet<String>();
    int row = 0;
    for (var problem : newestFirst.reversed()) {
      if (problem.isHelped()) {
        row = 0;
      } else if (problem.isSolved() && seen.add(problem.problem()) && ++row == PROBLEMS_IN_A_ROW) {
        break;
      }
    }
    return row;
  }

  /// A missed question returns once something else has come between, so that the answer just shown
  /// is no longer in mind. Other reviews do not count, or two could hold up the course.
  private static boolean isDue(Standing standing, Work work, long nowMillis) {
    return work.toReview(standing.topic.lesson())
        .map(work::millisOf)
        .filter(since ->
            nowMillis - since >= REVIEW_DELAY.toMillis()
                || finished(work).anyMatch(it -> work.millisOf(it) > since))
        .isPresent();
  }

  private static Stream<Entry> finished(Work work) {
    return Stream.concat(
        work.attempts().filter(SavedAttempt::isWhole).filter(it -> it.isFinished() && it.hasWork()),
        work.problems().filter(SavedProblem::isSolved));
  }

  /// The part last opened comes first, then the missed questions that are due, then the rest of
  /// that part's topic and the topics after it, and at last the other missed questions.
  private static Next next(List<Standing> topics, Place place, Predicate<Standing> isDue) {
    int last = Course.withId(place.topic()).map(Course.TOPICS::indexOf).orElse(0);
    var current = topics.get(last);
    if (place.part().equals(LEFT_PROBLEM) && current.topic.problems().isPresent()) {
      return new Next.InTopic(current.topic, Part.PRACTISE);
    }
    for (var part : current.topic.parts()) {
      if (part.name().equals(place.part()) && current.isOpen(part)) {
        return new Next.InTopic(current.topic, part);
      }
    }
    var inOrder =
        IntStream.range(last, last + topics.size())
            .mapToObj(index -> topics.get(index % topics.size()))
            .toList();
    return Stream.<Stream<? extends Next>>of(
            inOrder.stream().filter(isDue).map(it -> new Next.Review(it.topic)),
            inOrder.stream()
                .flatMap(
                    it -> it.openPart().map(part -> new Next.InTopic(it.topic, part)).stream()),
            inOrder.stream().filter(it -> it.missed > 0).map(it -> new Next.Review(it.topic)))
        .<Next>flatMap(it -> it)
        .findFirst()
        .orElse(new Next.Done());
  }

  public Standing of(CourseTopic topic) {
    return topics.get(Course.TOPICS.indexOf(topic));
  }

  public long readyTopics() {
    return topics.stream().filter(Standing::isReady).count();
  }
}
