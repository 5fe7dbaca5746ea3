package hearsay.ui.model.lesson;

import static java.util.stream.Collectors.joining;

import hearsay.journal.event.Step;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Control;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.Page.Task.Turn;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.lesson.Lessons.View;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Queries about the displayed lesson page.
public record ShownPage(View view) {
  /// A `BreakIterator` would miss a sentence that begins with a name such as n1.
  private static final Pattern SENTENCE_END = Pattern.compile("(?<=[.?!])\\s+");

  /// The unanswered question on this page, if any.
  Optional<Question> question() {
    return view instanceof View.Playing(var playing, var progress)
            && !progress.isPast()
            && progress.phase() == Phase.ASKING
            && playing.pages().get(progress.shownPage()).task() instanceof Question question
        ? Optional.of(question)
        : Optional.empty();
  }

  /// The lesson, once it has started.
  public Optional<Lesson> lesson() {
    return view instanceof View.Playing(var lesson, _) ? Optional.of(lesson) : Optional.empty();
  }

  /// What the lesson shows beside its furthest page. The space–time diagram has no controls, so a
  /// task gets the graph instead.
  public Optional<Lesson.Figure> figure() {
    if (view instanceof View.Playing(var lesson, var progress)
        && lesson.figure() == Lesson.Figure.SPACE_TIME
        && lesson.pages().get(progress.furthestPage()).task() instanceof Turn) {
      return Optional.of(Lesson.Figure.GRAPH);
    }
    return lesson().map(Lesson::figure);
  }

  /// Returns what the pages say that a review has passed over on its way to this page, one text for
  /// each. Their questions are left out, because nobody is to answer them.
  public List<String> earlierWords(String language) {
    if (!(view instanceof View.Playing(var lesson, var progress))
        || progress.shownPage() == lesson.pages().size()) {
      return List.of();
    }
    int shown = progress.shownPage();
    return lesson.pages().subList(progress.askedBefore(shown) + 1, shown).stream()
        .map(page -> statements(page, language))
        .filter(words -> !words.isEmpty())
        .toList();
  }

  private static String statements(Page page, String language) {
    var question = page.task() instanceof Question it ? it.text().in(language) : "";
    return Stream.of(page.text().in(language), question)
        .flatMap(SENTENCE_END::splitAsStream)
        .filter(sentence -> !sentence.strip().endsWith("?"))
        .collect(joining(" "))
        .strip();
  }

  /// The number of options of the [#question]; 0 if there are none.
  public int optionCount() {
    return question().map(it -> it.options().size()).orElse(0);
  }

  /// Whether the furthest page has a question that is unanswered or still being set up.
  public boolean awaitsAnswer() {
    return view instanceof View.Playing(var lesson, var progress)
        && (progress.phase() == Phase.ASKING || progress.phase() == Phase.ENTERING)
        && lesson.pages().get(progress.furthestPage()).task() instanceof Question;
  }

  /// The number of choices of a question whose page is still being set up; otherwise 0.
  public int upcomingChoices() {
    var task =
        switch (view) {
          case View.Starting(var lesson) -> lesson.pages().getFirst().task();
          case View.Playing(var lesson, var progress) when progress.phase() == Phase.ENTERING ->
              lesson.pages().get(progress.furthestPage()).task();
          case View.Playing _, View.Closed _, View.Choice _ -> null;
        };
    return task instanceof Question question ? question.options().size() : 0;
  }

  /// Whether a task or a question is open or still to come.
  public boolean hasTaskLeft() {
    return view instanceof View.Playing(var lesson, var progress) && progress.hasTaskLeft(lesson);
  }

  /// Whether the furthest page hides the status for the sake of a later question.
  public boolean hidesStatus() {
    return view instanceof View.Playing(var lesson, var progress)
        && progress.hasTaskLeft(lesson)
        && lesson.pages().get(progress.furthestPage()).hidesStatus();
  }

  /// Returns the labels of the space–time diagram, if the lesson chooses them. They follow the
  /// furthest page, as the diagram does, so that going back cannot give an answer away.
  public Optional<EventLabels> labels() {
    if (view instanceof View.Playing(var lesson, var progress) && lesson.hasLabels()) {
      var page = lesson.pages().get(progress.furthestPage());
      return Optional.of(awaitsAnswer() ? page.labels() : page.revealedLabels());
    }
    return Optional.empty();
  }

  /// Returns the two halves into which the current task asks the user to split the cluster. The
  /// list is empty if the task asks for no such split. It is also empty in a challenge, where the
  /// halves would reveal the answer.
  public List<Set<String>> halves() {
    if (view instanceof View.Playing(var playing, var progress)
        && playing.kind() == Lesson.Kind.LESSON
        && progress.phase() == Phase.TURN
        && playing.pages().get(progress.shownPage()).task() instanceof Turn turn) {
      for (var command : turn.solution()) {
        if (command instanceof Step.Split(var groups, _)
            && groups.size() == 2
            && Math.abs(groups.getFirst().size() - groups.getLast().size()) <= 1) {
          return groups;
        }
      }
    }
    return List.of();
  }

  /// The names of the nodes whose counter entries the page points at.
  public Set<String> highlightedEntries() {
    return view instanceof View.Playing(var lesson, var progress)
            && progress.shownPage() < lesson.pages().size()
        ? lesson.pages().get(progress.shownPage()).highlightedEntries()
        : Set.of();
  }

  /// The controls that the lesson has unlocked so far, or all controls if no lesson is running.
  public Set<Control> unlocked() {
    return view instanceof View.Playing(var lesson, var progress)
        ? progress.unlocked(lesson)
        : EnumSet.allOf(Control.class);
  }

  /// The outcome of the question, if it has just been revealed.
  Optional<PageVisit.Outcome> outcome() {
    return view instanceof View.Playing(_, var progress)
            && !progress.isPast()
            && progress.phase() == Phase.REVEALED
        ? Optional.ofNullable(progress.visits().getLast().outcome())
        : Optional.empty();
  }

  /// Whether the lesson asks the user to find a fault, and has not been answered yet.
  public boolean hidesSetup() {
    return switch (view) {
      case View.Starting(var lesson) -> lesson.kind() == Lesson.Kind.HUNT;
      case View.Playing(var lesson, var progress) ->
          lesson.kind() == Lesson.Kind.HUNT
              && progress.hasTaskLeft(lesson)
              && progress.visits().stream()
                  .noneMatch(visit -> visit.answer() != null || visit.outcome() != null);
      case View.Closed _, View.Choice _ -> false;
    };
  }
}
