package hearsay.story;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one press of *Next* does and shows in a scene.
///
/// @param text the scene's title or the words, as written; empty for a step
/// @param taken how many of the scene's steps have been played after this press
/// @param said how many presses of words have followed the last of those steps
/// @param note the presenter's notes, one on each line; empty if there are none
/// @param show the stage and its labels, or null if the story leaves them to the user
/// @param isConcealed whether a question is open or follows before the next step, so that totals
///   and predictions would answer it
public record Press(
    Kind kind,
    String text,
    int taken,
    int said,
    String note,
    Cue.@Nullable Show show,
    boolean isConcealed) {
  public enum Kind {
    /// Enters the scene.
    SCENE,
    /// Plays a step, and those that are concurrent with it.
    STEP,
    SAY,
    ASK
  }

  /// Returns the presses of a scene. The first one enters it.
  public static List<Press> of(String title, List<Story.Entry> steps, List<Cue> cues) {
    var presses = new ArrayList<>(List.of(new Press(Kind.SCENE, title, 0, 0, "", null, false)));
    var left = new ArrayDeque<>(cues);
    Cue.Show show = null;
    while (!left.isEmpty() || presses.getLast().taken < steps.size()) {
      var last = presses.getLast();
      if (left.isEmpty() || left.element().after() > last.taken) {
        int group = Story.firstGroup(steps.subList(last.taken, steps.size())).size();
        presses.add(new Press(Kind.STEP, "", last.taken + group, 0, "", show, false));
        continue;
      }
      switch (left.remove().content()) {
        case Cue.Words(var text, boolean isQuestion) -> {
          presses.add(
              new Press(
                  isQuestion ? Kind.ASK : Kind.SAY,
                  text,
                  last.taken,
                  last.said + 1,
                  "",
                  show,
                  false));
          presses.replaceAll(it -> isQuestion && it.taken == last.taken ? it.concealed() : it);
        }
        case Cue.Note(var text) -> presses.add(presses.removeLast().withNote(text));
        case Cue.Show next -> {
          show = next;
          if (last.kind == Kind.SCENE) {
            presses.set(0, last.showing(next));
          }
        }
      }
    }
    presses.add(presses.removeLast().showing(show));
    return List.copyOf(presses);
  }

  /// Returns the index of the press that leads to a place, or over it. Past the end, it is the
  /// last.
  public static int indexAt(List<Press> presses, int taken, int said) {
    long earlier =
        presses.stream()
            .takeWhile(it -> it.taken < taken || (it.taken == taken && it.said < said))
            .count();
    return (int) Math.min(earlier, presses.size() - 1);
  }

  public boolean hasWords() {
    return said > 0;
  }

  private Press concealed() {
    return new Press(kind, text, taken, said, note, show, true);
  }

  private Press withNote(String more) {
    return new Press(
        kind, text, taken, said, note.isEmpty() ? more : note + "\n" + more, show, isConcealed);
  }

  private Press showing(Cue.@Nullable Show next) {
    return new Press(kind, text, taken, said, note, next, isConcealed);
  }
}
