package hearsay.ui.model.steps;

import hearsay.run.Run;
import hearsay.story.Press;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Orders the [Chip]s of a scene. Improvised steps stand where they interrupted the story.
final class ChipRow {
  private final Run run;
  private final int shownPress;
  private final int listed;
  private final int taken;
  private final List<Chip> chips = new ArrayList<>();
  private int nextStep;

  private ChipRow(Run run, int shownPress, int listed, int taken) {
    this.run = run;
    this.shownPress = shownPress;
    this.listed = listed;
    this.taken = taken;
  }

  /// Returns the chips for `listed` steps, of which `done` are in the journal and `taken` lie
  /// before the moment shown.
  static List<Chip> of(Run run, int shownPress, boolean isAside, int listed, int done, int taken) {
    var row = new ChipRow(run, shownPress, listed, taken);
    if (run.scene().isStory()) {
      row.addStory(done);
    } else {
      row.addFromJournal(isAside ? Chip.Kind.IMPROVISED : Chip.Kind.STEP, done);
      row.addPlanned(done + run.forgotten(), 1, run.presses().size());
    }
    return row.upToNextQuestion();
  }

  private void addStory(int done) {
    var presses = run.presses();
    int resumed = presses.size();
    if (run.isImprovised()) {
      int reached = (int) presses.stream().filter(it -> it.taken() <= run.planned()).count();
      resumed =
          taken + run.forgotten() > run.planned() ? Math.min(shownPress + 1, reached) : reached;
    }
    addPlanned(run.forgotten(), 1, resumed);
    // The user may have interrupted a press of several concurrent steps.
    addFromJournal(Chip.Kind.STEP, Math.min(done, run.planned() - run.forgotten()));
    addFromJournal(Chip.Kind.IMPROVISED, done);
    addPlanned(run.planned(), resumed, presses.size());
  }

  /// Adds a range of presses, without what precedes the scene's step `firstStep`.
  private void addPlanned(int firstStep, int from, int to) {
    int step = firstStep;
    for (int index = from; index < to; index++) {
      var press = run.presses().get(index);
      for (; step < press.taken() && nextStep < listed; step++) {
        addStep(Chip.Kind.STEP, index);
      }
      if (press.hasWords() && press.taken() == step) {
        var said = press.onlyMarks() ? Chip.Kind.ANSWER : Chip.Kind.SAY;
        var kind = press.kind() == Press.Kind.ASK ? Chip.Kind.ASK : said;
        chips.add(new Chip(kind, -1, index, index <= shownPress && nextStep <= taken));
      }
    }
  }

  private void addFromJournal(Chip.Kind kind, int end) {
    while (nextStep < end) {
      addStep(kind, -1);
    }
  }

  private void addStep(Chip.Kind kind, int press) {
    chips.add(new Chip(kind, nextStep, press, nextStep < taken));
    nextStep++;
  }

  /// Later steps could answer a question, if only by their number.
  private List<Chip> upToNextQuestion() {
    long before =
        chips.stream()
            .takeWhile(it -> it.kind() != Chip.Kind.ASK || it.press() < shownPress)
            .count();
    return IntStream.range(0, chips.size())
        .filter(it -> it <= before || chips.get(it).kind() == Chip.Kind.IMPROVISED)
        .mapToObj(chips::get)
        .toList();
  }
}
