package hearsay.ui.export.picture;

import hearsay.story.Press;
import hearsay.story.Story;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.ChoiceText;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.presentation.ShownPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The author's words for a scene, which replace the narration of its animation.
///
/// @param presses those of the scene that may be shown, from the first on
/// @param forgotten how many of the `steps` the journal has discarded
public record Subtitles(List<Press> presses, List<Story.Entry> steps, int forgotten) {
  public static final Subtitles NONE = new Subtitles(List.of(), List.of(), 0);

  /// The time to read one character, in hundredths of a second.
  private static final int CHARACTER_CENTIS = 6;

  /// @param lines the words, and the question below them; empty if the narration is shown
  /// @param shown says what the stage conceals
  record Subtitle(List<String> lines, Presentation shown) {
    static final Subtitle NARRATION = new Subtitle(List.of(), Presentation.PLAIN);

    int centis() {
      return AnimationExport.HOLD_CENTIS + CHARACTER_CENTIS * String.join("", lines).length();
    }
  }

  boolean hasWords() {
    return presses.stream().skip(1).anyMatch(it -> !it.text().isEmpty());
  }

  boolean hasBoard() {
    return presses.stream().anyMatch(it -> !it.board().lines().isEmpty());
  }

  /// Returns the subtitle while a step plays. Words that follow a `play` wait for its result.
  Subtitle during(StepShot shot) {
    int taken = forgotten + shot.number();
    if (!hasWords()) {
      return Subtitle.NARRATION;
    } else if (taken > presses.getLast().taken()) {
      return new Subtitle(List.of(shot.label()), Presentation.PLAIN);
    }
    int index = Press.indexAt(presses, taken, 0);
    boolean isBeforeWords = presses.get(index).hasWords();
    return at(isBeforeWords ? index - 1 : index, shot.label(), isBeforeWords);
  }

  /// Returns one subtitle for each press that rests after some of the journal's steps.
  ///
  /// @param label stands in for a step's caption
  List<Subtitle> after(int taken, String label) {
    return IntStream.range(0, hasWords() ? presses.size() : 0)
        .filter(it -> presses.get(it).taken() == forgotten + taken)
        .mapToObj(it -> at(it, label, /* isOver= */ true))
        .toList();
  }

  private Subtitle at(int index, String label, boolean isOver) {
    var shown = Presentation.of(new WindowMode.Presenting(), ShownPlace.of(presses, steps, index));
    var below = new ArrayList<String>();
    shown
        .question()
        .map(it -> new Press.Question(it.text(), it.choices(), isOver && it.isRevealed()))
        .ifPresent(it -> {
          below.addAll(shown.isAsking() ? List.of() : List.of(it.text()));
          below.addAll(ChoiceText.spoken(it, Press.Kind.ASK));
        });
    var words = shown.words().map(Presentation.Words::text).orElse(label);
    return new Subtitle(List.of(words, String.join("\u2003", below)), shown);
  }
}
