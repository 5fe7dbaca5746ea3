package hearsay.ui.model.presentation;

import static hearsay.ui.model.presentation.Concealed.CONCLUSIONS;
import static hearsay.ui.model.presentation.Concealed.DIAGRAM;
import static hearsay.ui.model.presentation.Concealed.FUTURE;
import static hearsay.ui.model.presentation.Concealed.PREDICTIONS;
import static hearsay.ui.model.presentation.Concealed.PROGRESS;
import static hearsay.ui.model.presentation.Concealed.REMEDY;
import static hearsay.ui.model.presentation.Concealed.RESULTS;
import static hearsay.ui.model.presentation.Concealed.SETUP;
import static hearsay.ui.model.presentation.Concealed.STATE;
import static hearsay.ui.model.presentation.Concealed.STATUS;
import static hearsay.ui.model.presentation.Concealed.STORY;
import static hearsay.ui.model.presentation.Concealed.TRAFFIC;
import static hearsay.ui.model.presentation.Concealed.VERDICTS;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.spacetime.EventLabels;
import hearsay.story.Cue;
import hearsay.story.Press;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Lesson.Figure;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Control;
import hearsay.teach.practice.Handout;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.ShownPage;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.settings.StageView;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What is shown in a mode at a place. It depends on nothing else, and so not on how the user got
/// there.
///
/// @param press the story's press; empty outside a story, and after an improvised step
/// @param words what takes the place of the message bar
/// @param question the one that stands below the words with its choices, until it is answered
/// @param board what stands beside the stage, or in its place
/// @param lesson the lesson whose pane is shown
/// @param controls those that the user may use on the cluster
/// @param canEditStory whether the user may edit the story, and jump between its steps and scenes
public record Presentation(
    Optional<Press> press,
    Optional<Words> words,
    Optional<Press.Question> question,
    Cue.Board board,
    SceneRoom scene,
    Next next,
    Optional<Lesson> lesson,
    Set<Concealed> concealed,
    StageLimits stage,
    Set<Control> controls,
    boolean canEditStory) {
  static final Texts QUESTION = Texts.of(Presentation.class, "question");
  private static final Set<Control> ALL_CONTROLS = Set.of(Control.values());

  /// The presentation of the first screen.
  public static final Presentation PLAIN =
      withoutStory(Set.of(), StageLimits.ANY, ALL_CONTROLS, true);

  /// A story's words as written, or a text that stands in for the status.
  public record Words(String text, Press.Kind kind) {}

  /// What *Next* will do in a story.
  public enum Next {
    CONTINUES,
    /// It discards what the user has improvised, and shows where they left the story.
    RETURNS,
    UNPLANNED
  }

  /// What the stage must show. The user's preferences decide the rest.
  ///
  /// @param views the suitable ones, the best first; empty if all are
  /// @param labels those of the diagram's events
  /// @param allMessages whether the messages that change nothing must be drawn
  public record StageLimits(
      List<StageView> views, Optional<EventLabels> labels, boolean allMessages) {
    static final StageLimits ANY = of();

    static StageLimits of(StageView... views) {
      return new StageLimits(List.of(views), Optional.empty(), false);
    }

    static StageLimits of(StageView view, EventLabels labels) {
      return new StageLimits(List.of(view), Optional.of(labels), false);
    }
  }

  public Presentation {
    concealed = Set.copyOf(concealed);
    controls = Set.copyOf(controls);
  }

  public static Presentation of(WindowMode mode, ShownPlace place) {
    return switch (mode) {
      case WindowMode.Lab _, WindowMode.Presenting _ -> ofStory(place.story());
      case WindowMode.InLesson it when !it.isHidden() -> ofLesson(place);
      case WindowMode.InLesson _ -> besideLesson(place.lesson(), List.of());
      case WindowMode.Viewing _ ->
          besideLesson(
              place.lesson(),
              place.isTrace() ? List.of(StageView.DIAGRAM, StageView.BOTH) : List.of());
      case WindowMode.Practising it ->
          withoutStory(
              Set.of(FUTURE, STORY),
              Optional.ofNullable(it.watched()).map(Presentation::stageOf).orElse(StageLimits.ANY),
              Set.of(),
              false);
    };
  }

  private static Presentation withoutStory(
      Set<Concealed> concealed, StageLimits stage, Set<Control> controls, boolean canEditStory) {
    return new Presentation(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Cue.Board.NONE,
        SceneRoom.NONE,
        Next.UNPLANNED,
        Optional.empty(),
        concealed,
        stage,
        controls,
        canEditStory);
  }

  private static Presentation ofStory(ShownPlace.InStory story) {
    var last = story.presses().stream().findFirst();
    var press = last.filter(_ -> !story.isImprovised());
    var concealed = EnumSet.noneOf(Concealed.class);
    // A question stays open while the user improvises, unless the scene ends with it.
    boolean endsHere = story.isImprovised() && story.presses().size() == 1;
    if (!endsHere && last.filter(Press::isConcealed).isPresent()) {
      concealed.addAll(Set.of(FUTURE, PREDICTIONS, CONCLUSIONS, STATUS, VERDICTS));
    } else if (story.presses().stream().skip(1).anyMatch(Press::isConcealed)
        || last.map(Press::question).filter(it -> !it.isRevealed()).isPresent()
        || (last.isPresent() && story.hasLaterQuestion())) {
      concealed.addAll(Set.of(FUTURE, PREDICTIONS));
    } else if (story.hasCues()) {
      concealed.add(FUTURE);
    }
    return new Presentation(
        press,
        story
            .unwrittenPress()
            .map(it -> new Words(it, Press.Kind.SCENE))
            .or(() -> story.refusal().map(Presentation::refused))
            .or(() -> press.flatMap(it -> wordsOf(it, story.isAdapted()))),
        // The right choice may be wrong for what the user improvises.
        story
            .question()
            .filter(it -> !story.isAdapted() && !(story.isImprovised() && it.isRevealed())),
        last.map(it -> boardOf(it, story.isImprovised())).orElse(Cue.Board.NONE),
        story.room(),
        story.next(),
        Optional.empty(),
        concealed,
        last.map(Press::show)
            .map(it -> StageLimits.of(StageView.of(it.stage()), it.labels()))
            .orElse(StageLimits.ANY),
        ALL_CONTROLS,
        true);
  }

  private static Words refused(String why) {
    return new Words(QUESTION.get("step.refused", why), Press.Kind.STEP);
  }

  /// A step that the user takes must be seen, even in a scene that has only a board.
  private static Cue.Board boardOf(Press press, boolean isImprovised) {
    return isImprovised ? new Cue.Board(press.board().lines(), false) : press.board();
  }

  private static Optional<Words> wordsOf(Press press, boolean isAdapted) {
    if (isAdapted && press.kind() != Press.Kind.SCENE && !press.text().isEmpty()) {
      return Optional.of(new Words(QUESTION.get("words.withheld"), Press.Kind.STEP));
    }
    return Optional.of(new Words(press.shownText(), press.kind()))
        .filter(it -> !it.text().isEmpty());
  }

  private static Presentation ofLesson(ShownPlace place) {
    var page = new ShownPage(place.lesson());
    var lesson = page.lesson();
    var concealed = concealedBy(place.lesson());
    // A what-if scenario is about the values on the cards of both clusters.
    var figure = page.figure().map(it -> place.isWhatIf() ? Figure.GRAPH : it);
    List<StageView> views =
        figure.isEmpty()
            ? List.of()
            : figure.get() == Figure.SPACE_TIME
                ? List.of(StageView.DIAGRAM)
                : concealed.contains(SETUP)
                    ? List.of(StageView.GRAPH)
                    : figure.get() == Figure.INSIDE
                        ? List.of(StageView.INSIDE)
                        : List.of(StageView.GRAPH, StageView.BOTH);
    var stage =
        new StageLimits(
            views,
            concealed.contains(RESULTS) ? lockedLabels(page) : page.labels(),
            lesson.filter(it -> it.figure() == Figure.ALL_MESSAGES).isPresent());
    return new Presentation(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Cue.Board.NONE,
        SceneRoom.NONE,
        Next.UNPLANNED,
        lesson,
        concealed,
        stage,
        page.unlocked(),
        false);
  }

  /// A lesson that is hidden, or waits behind a recording, frees the controls but reveals nothing.
  private static Presentation besideLesson(Lessons.View lesson, List<StageView> views) {
    var concealed = concealedBy(lesson);
    var labels =
        concealed.contains(RESULTS)
            ? lockedLabels(new ShownPage(lesson))
            : Optional.<EventLabels>empty();
    return withoutStory(
        concealed, new StageLimits(views, labels, false), ALL_CONTROLS, !concealed.contains(STORY));
  }

  private static Optional<EventLabels> lockedLabels(ShownPage page) {
    return Optional.of(page.labels().orElse(EventLabels.NONE));
  }

  private static Set<Concealed> concealedBy(Lessons.View view) {
    var page = new ShownPage(view);
    var concealed = EnumSet.noneOf(Concealed.class);
    if (page.hidesSetup()) {
      concealed.addAll(Set.of(SETUP, STORY, DIAGRAM, STATE));
    } else if (page.awaitsAnswer()) {
      boolean needsDiagram = page.lesson().orElseThrow().figure() == Figure.SPACE_TIME;
      concealed.addAll(needsDiagram ? Set.of(Concealed.GRAPH, STATE) : Set.of(DIAGRAM));
    }
    if (!concealed.isEmpty()) {
      concealed.addAll(Set.of(CONCLUSIONS, RESULTS));
    }
    if (!concealed.isEmpty() || page.hidesStatus()) {
      concealed.addAll(Set.of(STATUS, PROGRESS, TRAFFIC));
    }
    if (page.hasTaskLeft()) {
      concealed.add(REMEDY);
    }
    return concealed;
  }

  /// Cards do not show logical clocks.
  private static StageLimits stageOf(Handout problem) {
    var labels = problem.exercise().labels();
    return StageLimits.of(labels.isClock() ? StageView.DIAGRAM : StageView.BOTH, labels);
  }

  public boolean hides(Concealed part) {
    return concealed.contains(part);
  }

  /// Whether the words are those of the [#question], which then needs no line of its own.
  public boolean isAsking() {
    return words.filter(it -> it.kind() == Press.Kind.ASK).isPresent();
  }

  /// Whether the table of a merge may be shown. Even without its result, it names the rule.
  public boolean showsMerge() {
    return !hides(STATUS) && lesson.map(Presentation::isAboutMerging).orElse(true);
  }

  /// In any other lesson, a heal is only a means, and its table would take the room of the subject.
  private static boolean isAboutMerging(Lesson lesson) {
    return lesson.kind() == Lesson.Kind.LESSON
        && lesson.figure() != Figure.INSIDE
        && !lesson.hasRounds()
        && lesson.pages().stream().flatMap(Page::commands).noneMatch(Presentation::isOtherSubject);
  }

  private static boolean isOtherSubject(Command command) {
    return switch (command) {
      case Command.StoryStep it -> isOtherSubject(it.step());
      case Step.SetConsistency _, Step.Read _, Step.Crash _, Step.Reset _ -> true;
      case Command _ -> false;
    };
  }

  /// Whether the graph leaves out digests. A lesson that explains them shows all messages or
  /// *Inside*.
  public boolean hidesDigests() {
    return lesson.filter(it -> it.figure() != Figure.INSIDE && !stage.allMessages()).isPresent();
  }

  /// Whether a story shows only a diagram without labels, so that no value is on the stage.
  public boolean showsOnlyEvents() {
    return press.isPresent() && stage.equals(StageLimits.of(StageView.DIAGRAM, EventLabels.NONE));
  }

  /// Whether a story is shown, or something that the user has improvised before its end.
  public boolean isInStory() {
    return press.isPresent() || hasNext();
  }

  /// Whether a story has planned what *Next* will do.
  public boolean hasNext() {
    return next != Next.UNPLANNED;
  }

  /// Returns a text that takes the place of something concealed.
  public static Phrase placeholder(String key) {
    return QUESTION.phrase(key);
  }
}
