package hearsay.run;

import hearsay.journal.verdict.Settling;
import hearsay.story.Cue;
import hearsay.story.Press;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The scenes of the story shown, and where the presenter is in them. It is valid until the
/// [Script] changes.
public final class Outline {
  private final Script script;
  private final Run.Place place;
  private final List<Slot> listed = new ArrayList<>();
  private int index;

  /// The story's scene that the user has left for the one shown, if any.
  private @Nullable Slot left;

  Outline(Script script, List<Slot> slots, Slot current) {
    this.script = script;
    place = script.place();
    Slot planned = null;
    boolean isDetour = false;
    boolean isListed = false;
    for (var slot : slots) {
      var source = slot.scene().source();
      boolean isRepeat =
          source != null
              && planned != null
              && planned.story().equals(slot.story())
              && source.equals(planned.scene().source());
      isDetour =
          source == null && planned != null && (slot.isDetour() || (isDetour && !slot.isPlanned()));
      planned = source != null ? slot : isDetour ? planned : null;
      boolean isOwn = isDetour && planned != null && !planned.story().equals(slot.story());
      boolean isBlank = !slot.equals(current) && script.isBlank(slot);
      if (slot.story().equals(current.story()) && !isRepeat && !isBlank && (!isDetour || isOwn)) {
        if (slot.isVariation() && isListed && !listed.getLast().equals(current)) {
          listed.removeLast(); // it is the same scene
        }
        listed.add(slot);
      }
      isListed = listed.contains(slot);
      if (slot.equals(current)) {
        index = Math.max(0, listed.size() - 1);
        left = isDetour && !isOwn ? planned : null;
      }
    }
  }

  /// The scenes, without blank ones and detours. There is at least one.
  public List<Scene> scenes() {
    return listed.stream().map(it -> it.scene()).toList();
  }

  /// The index of the scene shown, or of the one from which a detour began.
  public int index() {
    return index;
  }

  /// Whether any scene after this one asks a question.
  public boolean hasLaterQuestion() {
    return scenes().stream()
        .skip(index + 1L)
        .flatMap(it -> it.cues().stream())
        .anyMatch(it -> it.content() instanceof Cue.Words words && words.isQuestion());
  }

  /// Whether any scene has a `say:` or an `ask:`.
  public boolean hasWords() {
    return scenes().stream()
        .flatMap(it -> it.cues().stream())
        .anyMatch(it -> it.content() instanceof Cue.Words);
  }

  /// Whether the place shown is in a story with words, or in a detour from one.
  boolean isInLecture() {
    return (left != null || place.run().scene().isStory())
        && scenes().stream().flatMap(it -> it.cues().stream()).anyMatch(Cue::hasWords);
  }

  /// The presses of the story's scene whose steps the scene shown repeats, from the one at which
  /// the user left it; empty if it repeats none.
  public List<Press> repeatedPresses() {
    if (left == null || !(place.run().slot.beganWithSteps() || place.run().slot.isVariation())) {
      return List.of();
    }
    var presses = script.runOf(left).map(Run::presses).orElseGet(left.scene()::presses);
    return presses.subList(pressesSoFar().size() - 1, presses.size());
  }

  Slot slot(int scene) {
    return listed.get(scene);
  }

  Optional<Slot> left() {
    return Optional.ofNullable(left);
  }

  /// Whether the user has left an unfinished story, to which [RunController#returnToStory] leads.
  public boolean isAside() {
    return script.showsScene()
        && (left != null
            || (place.run().scene().isStory()
                && place.run().isImprovised()
                && script.hasPlanLeft()));
  }

  /// Whether *Next* will discard what the user has improvised, and show where they left the story.
  public boolean returnsAtNext() {
    return isAside() && !script.hasMore(place) && !timesOutAtNext();
  }

  /// Whether *Next* will let a request of the user's time out, which can get no quorum.
  public boolean timesOutAtNext() {
    var run = place.run();
    return script.isLive()
        && press().isEmpty()
        && run.unplayed().isEmpty()
        && Settling.isHopeless(run.journal().latest());
  }

  /// Whether *Next* will show the end of a scene that is given alone, before the one that follows.
  public boolean endsSceneAtNext() {
    var source = place.run().scene().source();
    return source != null
        && source.equals(script.story().givenAlone)
        && nextScene().filter(Slot::isPlanned).isPresent()
        && !script.unwrittenPress().equals(Optional.of(UnwrittenPress.End.OF_SCENE));
  }

  private Optional<Slot> nextScene() {
    int taken = place.taken();
    return script.next(taken).filter(_ -> script.said() == script.wordsAfter(taken));
  }

  /// Why the step that would come next has been refused, if it has. *Next* then skips it.
  public Optional<String> refusal() {
    var run = place.run();
    int taken = place.taken();
    return run.refusal()
        .filter(_ -> taken == run.planned() && !run.isImprovised() && script.next(taken).isEmpty())
        .filter(_ -> script.said() == script.wordsAfter(taken));
  }

  /// The press that is shown; empty outside a story, and after an improvised step.
  public Optional<Press> press() {
    var run = place.run();
    return run.scene().isStory() && place.taken() <= run.planned()
        ? Optional.of(run.presses().get(pressIndex()))
        : Optional.empty();
  }

  /// The index in [Run#presses] of the press that is shown, or after which the user improvised.
  public int pressIndex() {
    var run = place.run();
    int taken = Math.min(place.taken(), run.planned());
    return Press.indexAt(run.presses(), taken, run.said(taken));
  }

  /// The story's presses up to the one that is shown, or after which the user improvised, even if
  /// that has led to another cluster.
  public List<Press> pressesSoFar() {
    if (left == null) {
      return place.run().presses().subList(0, pressIndex() + 1);
    }
    var run = script.runOf(left);
    var presses = run.map(Run::presses).orElseGet(left.scene()::presses);
    int taken =
        run.map(it -> Math.min(it.planned(), it.takenAtExit())).orElse(left.replay().planned());
    return presses.subList(0, Press.indexAt(presses, taken, left.said(taken)) + 1);
  }

  /// What *Next* will do, if a story has planned it. That may be to enter the next scene.
  public Optional<Press> nextPress() {
    int taken = place.taken();
    return nextScene()
        .map(it -> it.scene().presses().getFirst())
        .or(() ->
            press()
                .flatMap(shown ->
                    place.run().presses().stream()
                        .skip(pressIndex() + (shown.taken() > taken ? 0L : 1L))
                        .findFirst()));
  }
}
