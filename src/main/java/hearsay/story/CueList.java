package hearsay.story;

import hearsay.journal.event.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Collects the [Cue]s of a story. It joins the lines that belong together, and checks them against
/// the steps.
final class CueList {
  /// The most lines of words and notes in a scene. A board counts once, and so does a question with
  /// its choices.
  private static final int MAX_CUES = 600;

  private static final int MAX_BOARD_LINES = 12;
  private static final int MIN_CHOICES = 2;
  private static final int MAX_CHOICES = 5;

  private static final Cue.Words NO_WORDS = new Cue.Words("", false, List.of());

  /// The story's entries so far.
  private final List<Story.Source> sources;

  private final Mistakes mistakes;
  private final List<Cue> cues = new ArrayList<>();

  CueList(List<Story.Source> sources, Mistakes mistakes) {
    this.sources = sources;
    this.mistakes = mistakes;
  }

  boolean isEmpty() {
    return cues.isEmpty();
  }

  /// Whether words or a caption follow the latest step.
  boolean endsInWords() {
    return lastWords().isPresent();
  }

  private Optional<Cue> lastWords() {
    return cues.reversed().stream()
        .takeWhile(it -> it.after() == sources.size())
        .filter(CueList::takesPress)
        .findFirst();
  }

  private static boolean takesPress(Cue cue) {
    return cue.content() instanceof Cue.Words || cue.content() instanceof Cue.Caption;
  }

  /// Adds a line. [#finish] counts the steps of a caption.
  void add(Cue.Content content, int line) throws StoryException {
    var cue = new Cue(sources.size(), content, line);
    if (takesPress(cue)) {
      refuseOpenCaption();
    }
    if (content instanceof Cue.Board more
        && !cues.isEmpty()
        && cues.getLast() instanceof Cue(int after, Cue.Board board, int first)
        && after == cue.after()) {
      var lines = Stream.concat(board.lines().stream(), more.lines().stream()).toList();
      if (lines.size() > MAX_BOARD_LINES) {
        throw StoryException.of("board.long", MAX_BOARD_LINES);
      }
      cues.set(cues.size() - 1, new Cue(after, new Cue.Board(lines, false), first));
    } else if (cues.size() < MAX_CUES) {
      cues.add(cue);
    } else {
      throw StoryException.of(ErrorKind.FATAL, "words.many", MAX_CUES);
    }
  }

  private void refuseOpenCaption() {
    var caption = lastWords().filter(it -> it.content() instanceof Cue.Caption);
    if (caption.isPresent()) {
      cues.remove(caption.get());
      if (!mistakes.hasBelow(caption.get().line())) { // or that line was meant as its steps
        mistakes.add(StoryException.of("caption.steps").orAtLine(caption.get().line()));
      }
    }
  }

  /// Adds a choice to the question above it.
  void add(Cue.Choice choice, String keyword) throws StoryException {
    var asked = lastWords().orElse(null);
    if (asked == null
        || !(asked.content() instanceof Cue.Words(var text, boolean isQuestion, var earlier))
        || !isQuestion) {
      throw StoryException.of("choice.question", keyword);
    }
    if (earlier.size() == MAX_CHOICES) {
      throw StoryException.of("choice.count", MIN_CHOICES, MAX_CHOICES);
    }
    var choices = Stream.concat(earlier.stream(), Stream.of(choice)).toList();
    cues.set(
        cues.lastIndexOf(asked),
        new Cue(asked.after(), new Cue.Words(text, true, choices), asked.line()));
  }

  /// Returns the cues of the whole story.
  List<Cue> finish(boolean hasSetup) {
    refuseOpenCaption();
    boolean isBoardAlone =
        !hasSetup
            && sources.isEmpty()
            && cues.stream().anyMatch(it -> it.content() instanceof Cue.Board);
    var finished = new ArrayList<Cue>();
    if (isBoardAlone) {
      finished.add(new Cue(0, new Cue.Board(List.of(), true), 0));
    }
    for (var cue : withAddedPresses()) {
      var content =
          switch (cue.content()) {
            case Cue.Board it -> new Cue.Board(withoutMargins(it.lines()), isBoardAlone);
            case Cue.Caption it -> new Cue.Caption(it.text(), stepsOf(cue));
            case Cue.Words it -> checked(it, cue.line());
            case Cue.Content other -> other;
          };
      finished.add(new Cue(cue.after(), content, cue.line()));
    }
    return finished;
  }

  /// Adds a press where none would mark the right choice of a question, or show a scene's last
  /// board. It repeats the words before it, if any.
  private List<Cue> withAddedPresses() {
    var all = new ArrayList<Cue>();
    int first = 0; // the last words, or else the first cue after the last step
    for (int index = 0; index < cues.size(); index++) {
      var cue = cues.get(index);
      all.add(cue);
      if (takesPress(cue) || (index > 0 && cues.get(index - 1).after() < cue.after())) {
        first = index;
      }
      var tail = cues.subList(first, index + 1);
      var said = tail.getFirst().content() instanceof Cue.Words words ? words : NO_WORDS;
      boolean isLast = index + 1 == cues.size() || cues.get(index + 1).after() > cue.after();
      boolean endsScene = isLast && endsScene(cue.after());
      boolean lacksAnswer =
          !said.choices().isEmpty() && (endsScene || (!isLast && isQuestion(cues.get(index + 1))));
      boolean followsPress = !said.text().isEmpty() || !beginsScene(cue.after());
      if (lacksAnswer
          || (endsScene && followsPress && tail.stream().anyMatch(it -> needsPress(it, said)))) {
        var again = new Cue.Words(said.text(), false, List.of());
        all.add(new Cue(cue.after(), again, tail.getFirst().line()));
      }
    }
    return all;
  }

  /// A last `show` applies at once, unless its labels could answer the question before it.
  private static boolean needsPress(Cue cue, Cue.Words before) {
    return cue.content() instanceof Cue.Board board
        ? !withoutMargins(board.lines()).isEmpty()
        : cue.content() instanceof Cue.Show && before.isQuestion();
  }

  private static boolean isQuestion(Cue cue) {
    return cue.content() instanceof Cue.Words words && words.isQuestion();
  }

  private boolean beginsScene(int entries) {
    return entries == 0 || endsScene(entries - 1);
  }

  private boolean endsScene(int entries) {
    return entries == sources.size() || sources.get(entries).written() instanceof Command.StartOver;
  }

  private static List<String> withoutMargins(List<String> lines) {
    var below = lines.stream().dropWhile(String::isEmpty).toList();
    return below.reversed().stream().dropWhile(String::isEmpty).toList().reversed();
  }

  private int stepsOf(Cue caption) {
    int line = sources.get(caption.after()).place().line();
    var steps =
        sources.stream().skip(caption.after()).takeWhile(it -> it.place().line() == line).toList();
    if (steps.stream().anyMatch(it -> it.written() instanceof Command.StartOver)) {
      mistakes.add(StoryException.of("caption.scene").orAtLine(line));
    }
    return steps.size();
  }

  private Cue.Words checked(Cue.Words words, int line) {
    var choices = words.choices();
    if (!choices.isEmpty() && choices.size() < MIN_CHOICES) {
      mistakes.add(StoryException.of("choice.count", MIN_CHOICES, MAX_CHOICES).orAtLine(line));
    }
    if (!choices.isEmpty() && choices.stream().noneMatch(Cue.Choice::isRight)) {
      mistakes.add(StoryException.of("choice.right").orAtLine(line));
    }
    return words;
  }
}
