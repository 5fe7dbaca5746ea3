package hearsay.ui.model.lesson;

import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.teach.lesson.grade.SavedProgress;
import hearsay.teach.lesson.grade.SavedProgress.Readiness;
import hearsay.ui.model.work.Entry;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.Entry.Place;
import hearsay.ui.model.work.ProblemRows;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedProblem;
import hearsay.ui.model.work.Work;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Where a student stands in each topic of the [Course], and what *Continue* opens.
public record StudyPlan(List<Standing> topics, Next next) {
  /// How long missed questions wait if the student finishes no other lesson or problem.
  static final Duration REVIEW_DELAY = Duration.ofMinutes(10);

  /// Stands in a [Place] for a problem that was left for the scene that explains it.
  static final String LEFT_PROBLEM = "LEFT_PROBLEM";

  /// What a student has shown in one topic.
  ///
  /// @param firstUnwatched the index of a scene; their number if all have been watched
  /// @param isPassed whether each page of the lesson has been done without a mistake or help
  /// @param missed the number of pages that are to be asked again
  /// @param problemsInARow those solved unaided, up to [ProblemRows#NEEDED]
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
        case PRACTISE -> topic.problems().isEmpty() || problemsInARow == ProblemRows.NEEDED;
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
    boolean isPassed = work.hasPassed(lesson);
    int inARow = ProblemRows.length(work, topic);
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
            || work.problems().anyMatch(it -> it.isOf(topic) && it.hasWork()));
  }

  /// Returns what a progress file tells the grader about some work.
  static SavedProgress progress(Work work, String student) {
    var topics = new LinkedHashMap<String, Readiness>();
    Course.TOPICS.forEach(it -> topics.put(it.id(), standing(it, work).readiness()));
    var attempts =
        work.distinctAnswered().stream()
            .map(it -> new SavedProgress.Attempt(work.corrected(it, student), it.seed().typed()))
            .toList();
    return new SavedProgress(student, topics, attempts);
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

  /// The part last worked on comes first, then the missed questions that are due, and the rest of
  /// that part's topic. Then come the earlier topics that were begun, the later topics, and at last
  /// the other missed questions.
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
    var left = topics.stream().limit(last).filter(Standing::isBegun);
    return Stream.<Stream<? extends Next>>of(
            inOrder.stream().filter(isDue).map(it -> new Next.Review(it.topic)),
            Stream.of(Stream.of(current), left, inOrder.stream())
                .flatMap(it -> it)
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
