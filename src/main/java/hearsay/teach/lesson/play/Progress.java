package hearsay.teach.lesson.play;

import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Control;
import hearsay.teach.lesson.Page.Task;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An immutable snapshot of a student's progress through a lesson.
///
/// @param shownPage the zero-based index of the page on screen, or the page count for the summary
/// @param visits the student's work on each page entered so far, in page order
/// @param isOverdue whether the wait for the cluster has timed out
/// @param review in a review, the pages that are asked again, in order and counted from 1. It is
///   empty if the whole lesson is taken.
public record Progress(
    int shownPage,
    Phase phase,
    List<PageVisit> visits,
    boolean isOverdue,
    boolean isModelAnswerShown,
    List<Integer> review) {
  private static final Set<Control> FAULT_CONTROLS =
      Set.of(
          Control.CUT,
          Control.PARTITION,
          Control.HEAL,
          Control.CRASH,
          Control.NODES,
          Control.MESSAGES,
          Control.GOSSIP);

  public Progress {
    visits = List.copyOf(visits);
    review = List.copyOf(review);
  }

  /// Returns the checkpoint at which a review of some pages begins. They are counted from 1.
  public static Progress reviewOf(List<Integer> pages) {
    var visits = Collections.nCopies(pages.getFirst(), PageVisit.BEGUN);
    return new Progress(visits.size() - 1, Phase.ENTERING, visits, false, false, pages);
  }

  /// Whether the page with a zero-based index is the student's to do. The player does the others.
  public boolean isAsked(int page) {
    return review.isEmpty() || review.contains(page + 1);
  }

  public boolean isReview() {
    return !review.isEmpty();
  }

  /// Returns the place of the page on screen among those of the review, counted from 1.
  public int placeInReview() {
    return review.indexOf(shownPage + 1) + 1;
  }

  /// Returns the index of the last asked page before an index; -1 if there is none.
  public int askedBefore(int page) {
    int before = page - 1;
    while (before >= 0 && !isAsked(before)) {
      before--;
    }
    return before;
  }

  /// Returns the index of the first asked page after an index, or else that of the summary.
  int askedAfter(int page, Lesson lesson) {
    int pages = lesson.pages().size();
    return IntStream.range(page + 1, pages).filter(this::isAsked).findFirst().orElse(pages);
  }

  /// Returns the index of the page that the cluster has reached. A review never plays the pages
  /// after its last one.
  public int furthestPage() {
    return askedBefore(visits.size());
  }

  /// Whether the student has gone back to a page that is already complete.
  public boolean isPast() {
    return shownPage < pagesCompleted();
  }

  public int pagesCompleted() {
    return visits.size() - (phase == Phase.FINISHED ? 0 : 1);
  }

  /// Returns the controls unlocked so far, or all controls once the last page is complete. Fault
  /// injection controls from earlier tasks are locked while a question is pending, because healing
  /// a link early could change the correct answer.
  public Set<Control> unlocked(Lesson lesson) {
    var pages = lesson.pages();
    var unlocked = EnumSet.noneOf(Control.class);
    var isStaged = tasksLeft(lesson).limit(1).anyMatch(Task.Question.class::isInstance);
    for (var page : pages.subList(0, visits.size())) {
      var isHeld = isStaged && page.task() instanceof Task.Turn;
      page.unlocks().stream()
          .filter(it -> !isHeld || !FAULT_CONTROLS.contains(it))
          .forEach(unlocked::add);
    }
    if (unlocked.contains(Control.CUT)) {
      unlocked.add(Control.HEAL); // so that a mistaken cut can be undone
    }
    return isComplete(lesson) || unlocked.contains(Control.EVERYTHING)
        ? EnumSet.allOf(Control.class)
        : unlocked;
  }

  /// Whether the last asked page is complete.
  public boolean isComplete(Lesson lesson) {
    return phase == Phase.FINISHED
        || (phase.isDone() && askedAfter(visits.size() - 1, lesson) == lesson.pages().size());
  }

  public boolean hasTaskLeft(Lesson lesson) {
    return !isComplete(lesson) && tasksLeft(lesson).findAny().isPresent();
  }

  private Stream<Task> tasksLeft(Lesson lesson) {
    return lesson.pages().stream()
        .skip(phase.isDone() ? visits.size() : pagesCompleted())
        .map(Page::task)
        .filter(task -> !(task instanceof Task.Read));
  }

  public boolean hasNext() {
    return isPast() || phase.isDone();
  }
}
