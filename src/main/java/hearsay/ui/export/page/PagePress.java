package hearsay.ui.export.page;

import hearsay.journal.Journal;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.steps.RunStart;
import hearsay.journal.steps.StepLog;
import hearsay.run.RecordedScene;
import hearsay.story.Cue;
import hearsay.story.Press;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.InsideSubject;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPlace;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.model.steps.StepList;
import hearsay.ui.spacetime.layout.Labelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/// A place at which *Back* and *Next* stop on a page. It omits the presenter's notes.
///
/// @param position the journal position that it leads to
/// @param step the steps that it plays, as the window lists them; empty if it has a caption
/// @param words what takes the place of the status, if anything
/// @param showsOnlyEvents see [Presentation#showsOnlyEvents]
/// @param canSwitch whether the reader may choose another stage
record PagePress(
    long position,
    String step,
    boolean hasSteps,
    Optional<Presentation.Words> words,
    Optional<Press.Question> question,
    Cue.Board board,
    Set<Concealed> concealed,
    boolean showsOnlyEvents,
    Cue.Stage stage,
    InsideSubject subject,
    Labelling labels,
    boolean canSwitch) {

  /// The most nodes that get a diagram without being asked for, except in a trace.
  private static final int MAX_DIAGRAM_NODES = 12;

  static List<PagePress> of(RecordedScene scene, PageOptions options) {
    var steps = StepLog.of(scene.journal());
    var end = scene.journal().latest();
    // Without updates or words, the graph would show only zeros.
    boolean hasOnlyEvents =
        steps.stream()
                .anyMatch(it -> it.step() instanceof Step.Send || it.step() instanceof Step.Local)
            && steps.stream().allMatch(it -> it.step().updates().isEmpty())
            && scene.presses().stream().noneMatch(Press::hasWords);
    var usual = new Cue.Show(hasOnlyEvents ? Cue.Stage.DIAGRAM : Cue.Stage.GRAPH, EventLabels.NONE);
    var presses = new ArrayList<PagePress>();
    for (long to : scene.positions()) {
      long from = presses.isEmpty() ? 0 : presses.getLast().position();

      var label =
          steps.stream()
              .filter(it -> it.end() > from && it.end() <= to)
              .map(it -> StepList.label(it, end.names()))
              .collect(Collectors.joining(" · "));
      var shown =
          Presentation.of(
              new WindowMode.Presenting(),
              ShownPlace.of(scene.presses(), scene.scene().steps(), presses.size()));
      var show =
          new Cue.Show(
              shown.stage().views().stream()
                  .findFirst()
                  .map(StageView::toCue)
                  .orElse(usual.stage()),
              shown.stage().labels().orElse(usual.labels()));
      boolean hasCaption = !scene.presses().get(presses.size()).text().isEmpty();
      presses.add(
          new PagePress(
              to,
              hasCaption ? "" : label,
              !label.isEmpty(),
              shown.words(),
              shown.question(),
              shown.board(),
              shown.concealed(),
              shown.showsOnlyEvents(),
              options.stageOr(show),
              shown.scene().subject(),
              options.labelsOr(show),
              canSwitch(end, options) && !shown.board().isAlone()));
    }
    return presses;
  }

  /// Returns a press for the start of a part of a recording, and one for each of its steps.
  static List<PagePress> of(Journal journal, long first, long last, PageOptions options) {
    var steps =
        StepLog.of(journal).stream()
            .filter(it -> it.begin() >= first && it.begin() < last)
            .toList();
    var end = journal.snapshotAt(last);
    boolean canSwitch = canSwitch(end, options);
    var show =
        new Cue.Show(
            canSwitch && !end.rounds().isOn() ? Cue.Stage.BOTH : Cue.Stage.GRAPH, EventLabels.NONE);
    var presses = new ArrayList<PagePress>();
    BiConsumer<Long, String> add =
        (position, label) ->
            presses.add(
                new PagePress(
                    position,
                    label,
                    !label.isEmpty(),
                    Optional.empty(),
                    Optional.empty(),
                    Cue.Board.NONE,
                    Set.of(),
                    /* showsOnlyEvents= */ false,
                    options.stageOr(show),
                    InsideSubject.ALL,
                    options.labelsOr(show),
                    canSwitch));
    add.accept(
        Math.clamp(
            RunStart.position(journal), first, steps.isEmpty() ? last : steps.getFirst().begin()),
        "");
    for (int next = 1; next <= steps.size(); next++) {
      add.accept(
          next < steps.size() ? steps.get(next).begin() : last,
          StepList.label(steps.get(next - 1), end.names()));
    }
    if (presses.getLast().position() < last) {
      add.accept(last, "");
    }
    return presses;
  }

  /// A diagram with empty boxes cannot be switched, because the graph would reveal the answers.
  private static boolean canSwitch(ClusterSnapshot end, PageOptions options) {
    boolean isBlank = options.isBlank() || options.labels() == EventLabels.BOXES;
    return !isBlank && (end.nodes().size() <= MAX_DIAGRAM_NODES || end.isTraced());
  }

  /// Whether the nodes' cards are shown, unless the reader switches the stage.
  boolean hasCards() {
    return stage != Cue.Stage.DIAGRAM && !board.isAlone();
  }

  boolean hasCaption() {
    return words.filter(it -> it.kind() == Press.Kind.STEP).isPresent();
  }

  boolean hasDiagram() {
    return (canSwitch && !isInside()) || stage.hasDiagram();
  }

  /// The reader cannot switch to or from *Inside*, whose cards and messages have other contents.
  boolean isInside() {
    return stage == Cue.Stage.INSIDE;
  }
}
