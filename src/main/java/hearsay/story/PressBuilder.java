package hearsay.story;

import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Divides the steps and cues of one scene into [Press]es.
final class PressBuilder {
  /// A press that later cues may still change.
  private static final class Draft {
    final Press.Kind kind;
    final String text;
    final int taken;
    final int said;
    final List<String> notes = new ArrayList<>();
    Cue.@Nullable Show show;
    Cue.Board board = Cue.Board.NONE;
    Press.@Nullable Question question;
    boolean isConcealed;
    String lectureTitle = "";

    Draft(Press.Kind kind, String text, int taken, int said) {
      this.kind = kind;
      this.text = text;
      this.taken = taken;
      this.said = said;
    }

    Press press() {
      var note = String.join("\n", notes);
      return new Press(
          kind, text, taken, said, note, show, isConcealed, board, question, lectureTitle);
    }
  }

  private final List<Story.Entry> steps;
  private final List<Draft> drafts = new ArrayList<>();
  private Cue.@Nullable Show show;
  private Cue.Board board = Cue.Board.NONE;

  /// The question whose right choice the next `say:` marks. [CueList] ensures that one follows.
  private Press.@Nullable Question open;

  /// Whether the last press is that of a caption, and its steps are still to be read.
  private boolean isBeforeSteps;

  PressBuilder(String title, List<Story.Entry> steps) {
    this.steps = steps;
    add(new Draft(Press.Kind.SCENE, title, 0, 0));
  }

  List<Press> build(List<Cue> cues) {
    int read = 0;
    for (var cue : cues) {
      isBeforeSteps &= cue.after() == read;
      read = cue.after();
      addStepsUpTo(read);
      add(cue);
      if (isBeforeSteps || drafts.size() == 1) {
        setStage(drafts.getLast());
      }
    }
    addStepsUpTo(steps.size());
    if (drafts.getLast().taken < steps.size()) { // a last `play` has no later press to go with
      add(new Draft(Press.Kind.STEP, "", steps.size(), 0));
    }
    drafts.getLast().show = show;
    return drafts.stream().map(Draft::press).toList();
  }

  private void add(Cue cue) {
    var last = drafts.getLast();
    switch (cue.content()) {
      case Cue.Title(var text) -> last.lectureTitle = text;
      case Cue.Note(var text) -> last.notes.add(text);
      case Cue.Show next -> show = next;
      case Cue.Board next -> board = next;
      case Cue.Caption(var text, int count) -> {
        int end = cue.after() + count;
        if (end > last.taken) { // a comparison may have left out all its steps
          add(new Draft(Press.Kind.STEP, text, endOfGroup(end - 1), 0));
          isBeforeSteps = true;
        }
      }
      case Cue.Words words -> add(words, Math.max(last.taken, cue.after()));
    }
  }

  private void add(Cue.Words words, int taken) {
    var untaken = steps.subList(drafts.getLast().taken, taken);
    if (open != null && untaken.stream().anyMatch(it -> it.command() instanceof Step.Play)) {
      add(new Draft(Press.Kind.STEP, "", taken, 0)); // its messages land before the mark
    }
    var last = drafts.getLast();
    var kind = words.isQuestion() ? Press.Kind.ASK : Press.Kind.SAY;
    var marked = open == null ? null : new Press.Question(open.text(), open.choices(), true);
    open =
        words.choices().isEmpty() ? null : new Press.Question(words.text(), words.choices(), false);
    add(new Draft(kind, words.text(), taken, taken == last.taken ? last.said + 1 : 1));
    drafts.getLast().question = words.isQuestion() ? open : marked;
    drafts.forEach(it -> it.isConcealed |= words.isQuestion() && it.taken == last.taken);
  }

  private void add(Draft draft) {
    setStage(draft);
    draft.question = open;
    drafts.add(draft);
  }

  private void setStage(Draft draft) {
    draft.show = show;
    draft.board = board;
  }

  /// `pause` and `play` are left to the press that follows them.
  private void addStepsUpTo(int count) {
    for (int step = drafts.getLast().taken; step < count; ) {
      var group = steps.subList(step, endOfGroup(step));
      step += group.size();
      if (!group.stream().allMatch(it -> it.command() instanceof Step.OnTime)) {
        add(new Draft(Press.Kind.STEP, "", step, 0));
      }
    }
  }

  private int endOfGroup(int step) {
    return step + Story.firstGroup(steps.subList(step, steps.size())).size();
  }
}
