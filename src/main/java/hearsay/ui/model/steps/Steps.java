package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.text.StepText;
import hearsay.run.Outline;
import hearsay.run.Run;
import hearsay.run.RunController;
import hearsay.story.Press;
import hearsay.story.Story;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.lesson.TeacherNotes;
import hearsay.ui.model.lesson.TopicScenes;
import hearsay.ui.model.lesson.TopicScenes.Forward;
import hearsay.ui.model.lesson.TopicScenes.Watching;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.ChoiceText;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The lists of steps and scenes, and the commands that move through them. Application thread only.
public final class Steps {
  private static final Texts TEXTS = Texts.of(Steps.class);

  private final RunController run;
  private final Timeline timeline;
  private final CommandGate gate;
  private final AfterLastStep afterLast;
  private final ModeSwitch modes;
  private final ShownPresentation presentation;
  private final Edits edits;
  private final Lessons lessons;
  private final Study study;
  private final TopicScenes topic;
  private final Picks picks;
  private final Captions captions;
  private final ReadOnlyObjectWrapper<StepList> list =
      new ReadOnlyObjectWrapper<>(StepList.empty(false));
  private final ReadOnlyObjectWrapper<SceneList> scenes =
      new ReadOnlyObjectWrapper<>(SceneList.NONE);

  /// What [#list] was made from, so that an idle frame need not make it again.
  private List<Object> listed = List.of();

  private Runnable onUnanswered = () -> {};

  /// The editor's work, which no move may lose.
  public interface Edits {
    /// Runs a move that discards improvised steps. Those that the editor has shown are the user's
    /// work, and become a part of the story instead. It belongs in a press.
    void keepingClicks(Runnable move);

    /// Does the same for *Next*, which would pass over typed lines unless they are applied first.
    void keepingEdits(Runnable next);

    /// Takes back a change of the setup that the story has just kept. Returns false if there is
    /// none.
    boolean undoChange();
  }

  public Steps(
      RunController run,
      ModeSwitch modes,
      ShownPresentation presentation,
      AfterLastStep afterLast,
      Lessons lessons,
      Study study,
      Picks picks,
      Edits edits) {
    this.modes = modes;
    this.presentation = presentation;
    this.edits = edits;
    this.run = run;
    timeline = afterLast.timeline();
    gate = afterLast.gate();
    this.afterLast = afterLast;

    this.lessons = lessons;
    this.study = study;
    topic = study.scenes();
    this.picks = picks;
    captions = afterLast.captions();
  }

  /// Sets what hears that *Next* has stayed at a question, because nothing is picked.
  public void setOnUnanswered(Runnable listener) {
    onUnanswered = listener;
  }

  public ReadOnlyObjectProperty<StepList> listProperty() {
    return list.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<SceneList> scenesProperty() {
    return scenes.getReadOnlyProperty();
  }

  /// Shows the moment before the latest step. In a lesson, it takes back the student's latest move
  /// in an open task, or else turns the page.
  public void back() {
    if (lessons.isPlaying() && lessons.takeBackFrom().isEmpty()) {
      lessons.back();
    } else {
      gate.press(this::backNow);
    }
  }

  private void backNow() {
    switch (modes.get()) {
      case WindowMode.InLesson it when !it.isHidden() -> backInLesson();
      case WindowMode.Practising it when !it.isWatching() -> {}
      case WindowMode.Lab _,
          WindowMode.Presenting _,
          WindowMode.InLesson _,
          WindowMode.Practising _,
          WindowMode.Viewing _ -> {
        if (isSecret()) {
          captions.showText(TEXTS.phrase("back.secret"));
        } else if (topic.now().filter(Watching::isAtStart).isEmpty()) {
          captions.clear();
          if (!edits.undoChange()) {
            run.back();
          }
        }
      }
    }
  }

  private boolean isSecret() {
    return presentation.hides(Concealed.SETUP);
  }

  private void backInLesson() {
    var from = lessons.takeBackFrom();
    var steps = timeline.liveRun().steps();
    if (from.isPresent() && !steps.isEmpty() && steps.getLast().begin() >= from.getAsLong()) {
      run.continueFrom(steps.getLast().begin(), same -> same, () -> {});
    } else {
      lessons.back();
    }
  }

  /// Plays the next step. In a lesson, it turns the page, and after a topic's scenes it goes on
  /// with the course.
  public void next() {
    if (topic.isPausing()) {
      return;
    }
    if (lessons.isPlaying()) {
      lessons.next();
    } else if (topic.now().filter(it -> it.forward() == Forward.CONTINUE).isPresent()) {
      topic.pause();
      study.proceed();
    } else {
      gate.press(this::nextNow);
    }
  }

  private void nextNow() {
    switch (modes.get()) {
      case WindowMode.InLesson it when !it.isHidden() -> lessons.next();
      case WindowMode.Practising it when !it.isWatching() -> {}
      case WindowMode.Lab _,
          WindowMode.Presenting _,
          WindowMode.InLesson _,
          WindowMode.Practising _,
          WindowMode.Viewing _ ->
          topic.now().ifPresentOrElse(this::nextInTopic, this::playNext);
    }
  }

  private void playNext() {
    leaveMoment();
    if (run.script().outline().timesOutAtNext()) {
      gate.take(new Step.Timeout());
    } else {
      edits.keepingEdits(() -> run.next(() -> afterLast.play(run::showEnd)));
    }
  }

  /// A student answers each question. A press that was made before the end appeared does nothing.
  private void nextInTopic(Watching now) {
    switch (now.forward()) {
      case NEXT -> {
        if (picks.isAwaited()) {
          onUnanswered.run();
        } else {
          playNext();
        }
      }
      case RETURN -> returnToStory();
      case WAIT, CONTINUE -> {}
    }
  }

  private void leaveMoment() {
    timeline.finishStep();
    captions.clear();
    gate.confirmation().dismiss();
  }

  /// Shows the moment after a chip of the list, unless an earlier press leaves its scene.
  public void goTo(Chip chip) {
    var clicked = timeline.run();
    int taken = clicked.forgotten() + chip.step() + 1;
    gate.press(() -> {
      if (timeline.run().scene().equals(clicked.scene())) {
        boolean isAhead = chip.press() > run.script().outline().pressIndex();
        jump(() -> goTo(chip, clicked.presses().size(), isAhead, taken));
      }
    });
  }

  /// The editor may have added clicked steps to the scene's `listed` presses, before those ahead.
  private void goTo(Chip chip, int listed, boolean isAhead, int taken) {
    var presses = run.script().place().run().presses();
    if (chip.press() < 0) {
      run.goToStep(taken);
    } else {
      int index = chip.press() + (isAhead ? presses.size() - listed : 0);
      run.goToPress(presses.get(Math.clamp(index, 0, presses.size() - 1)));
    }
  }

  /// Shows the start of one of the [SceneList#scenes], unless an earlier press removes it.
  public void goToScene(int index) {
    jump(() -> {
      if (index < run.script().outline().scenes().size()) {
        run.goToScene(index);
      }
    });
  }

  /// Discards what the user has improvised, and shows where they left the story.
  public void returnToStory() {
    jump(run::returnToStory);
  }

  /// See [RunController#giveSceneAlone].
  public void giveSceneAlone() {
    run.giveSceneAlone();
  }

  private void jump(Runnable move) {
    gate.press(() -> {
      if (canJump()) {
        leaveMoment();
        edits.keepingClicks(move);
      }
    });
  }

  private boolean canJump() {
    return presentation.get().canEditStory();
  }

  /// Returns the presenter's notes for this frame; empty outside a story and its detours.
  public Optional<TeacherNotes.StoryPage> storyPage() {
    var sceneList = scenes.get();
    if (!canJump() || !(timeline.run().scene().isStory() || sceneList.isAside())) {
      return Optional.empty();
    }
    var outline = timeline.script().outline();
    var press = outline.press();
    return Optional.of(
        new TeacherNotes.StoryPage(
            sceneList.heading(),
            press.map(Press::note).orElse(""),
            describeNext(outline),
            press.map(Press::question).map(ChoiceText::explained).orElse("")));
  }

  private String describeNext(Outline outline) {
    int taken = list.get().taken();

    var next = outline.nextPress().orElse(null);
    if (outline.timesOutAtNext()) {
      return StepText.of(new Step.Timeout());
    } else if (outline.returnsAtNext()) {
      return TEXTS.get("notes.return");
    } else if (outline.endsSceneAtNext()) {
      return TEXTS.get("notes.end.scene");
    } else if (outline.refusal().isPresent()) {
      return TEXTS.get("notes.skip");
    } else if (next == null) {
      return taken < timeline.script().steps().size() || !timeline.script().upcoming().isEmpty()
          ? list.get().label(taken)
          : afterLast.move(run::showEnd).description().toString();
    }
    return switch (next.kind()) {
      case SCENE ->
          next.text().isEmpty()
              ? TEXTS.get("notes.scene.untitled")
              : TEXTS.get("notes.scene", next.text());
      case SAY ->
          next.onlyMarks() ? TEXTS.get("notes.answer") : TEXTS.get("notes.say", next.text());
      case ASK -> TEXTS.get("notes.ask", next.text());
      case STEP -> {
        int end = next.taken() - timeline.run().forgotten();
        var labels =
            IntStream.range(taken, Math.min(end, list.get().steps().size()))
                .mapToObj(list.get()::label);
        yield Stream.concat(Stream.of(next.text()).filter(it -> !it.isEmpty()), labels)
            .collect(Collectors.joining(" · "));
      }
    };
  }

  /// Updates the lists. They are empty while a lesson asks what has been done.
  public void onFrame(ShownMoment showing) {
    var outline = timeline.script().outline();
    var sceneList = canJump() ? SceneList.of(outline, run.canReturnToStory()) : SceneList.NONE;
    if (!sceneList.equals(scenes.get())) {
      scenes.set(sceneList);
    }
    updateList(showing.snapshot(), outline.pressIndex(), sceneList.isAside());
  }

  private void updateList(ClusterSnapshot now, int press, boolean isAside) {
    var shown = timeline.run();
    var done = timeline.script().steps();
    var plan = shown.scene().steps();
    var upcoming =
        isAside && shown.scene().isStory() && done.size() + shown.forgotten() > shown.planned()
            ? plan.subList(shown.planned(), plan.size())
            : timeline.script().upcoming();
    // The live view may lag behind the journal.
    int taken = shown.stepsBefore(timeline.isLive() ? now.position() : timeline.place().position());
    var inputs =
        List.of(
            shown.scene(),
            done,
            upcoming,
            now.names(),
            taken,
            press,
            now.isManual(),
            isAside,
            isSecret(),
            canJump());
    if (inputs.equals(listed)) {
      return;
    }
    listed = inputs;
    var steps =
        Stream.concat(
                done.stream().map(it -> StepList.named(it.step(), it.name())),
                upcoming.stream().map(it -> StepList.named(it.command(), it.name())))
            .toList();
    var chips = ChipRow.of(shown, press, isAside, steps.size(), done.size(), taken);
    var rounds = RoundNumbers.of(done, planEnd(shown, upcoming), upcoming);
    list.set(
        isSecret()
            ? StepList.empty(now.isManual())
            : new StepList(
                steps, chips, notes(done), rounds, now.names(), taken, now.isManual(), canJump()));
  }

  /// Returns the state from which the `upcoming` steps start, which precedes any improvised step.
  private static ClusterSnapshot planEnd(Run shown, List<Story.Entry> upcoming) {
    int first = shown.planned() - shown.forgotten();
    return upcoming.isEmpty() || !shown.isImprovised() || first < 0
        ? shown.journal().latest()
        : shown.journal().snapshotAt(shown.steps().get(first).begin());
  }

  private static Map<Integer, String> notes(List<TakenStep> steps) {
    var notes = new HashMap<Integer, String>();
    for (int index = 0; index < steps.size(); index++) {
      if (!steps.get(index).note().isEmpty()) {
        notes.put(index, steps.get(index).note());
      }
    }
    return notes;
  }
}
