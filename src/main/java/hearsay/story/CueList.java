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
    return lastWords(cues, sources.size());
  }

  private static Optional<Cue> lastWords(List<Cue> cues, int entries) {
    return cues.reversed().stream()
        .takeWhile(it -> it.after() == entries)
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

  /// Adds a press where no `say:` would mark the right choice of a question, or show a scene's last
  /// board.
  private List<Cue> withAddedPresses() {
    var all = new ArrayList<Cue>();
    int next = 0;
    for (int entries = 0; entries <= sources.size(); entries++) {
      for (; next < cues.size() && cues.get(next).after() == entries; next++) {
        if (isQuestion(cues.get(next)) && awaitsAnswer(all)) {
          all.add(addedPress(all, entries));
        }
        all.add(cues.get(next));
      }
      if (endsScene(entries) && (awaitsAnswer(all) || hasUnshownEnd(all, entries))) {
        all.add(addedPress(all, entries));
      }
    }
    return all;
  }

  private static boolean awaitsAnswer(List<Cue> earlier) {
    return earlier.reversed().stream()
        .map(Cue::content)
        .filter(Cue.Words.class::isInstance)
        .limit(1)
        .anyMatch(it -> !((Cue.Words) it).choices().isEmpty());
  }

  /// It repeats the words after the last step, if any, and has the line of the press before it.
  private Cue addedPress(List<Cue> earlier, int entries) {
    var last = lastWords(earlier, entries);
    int line = last.map(Cue::line).orElseGet(() -> sources.get(entries - 1).place().line());
    return new Cue(entries, new Cue.Words(wordsOf(last).text(), false, List.of()), line);
  }

  private boolean hasUnshownEnd(List<Cue> earlier, int entries) {
    var last = lastWords(earlier, entries);
    return (last.isPresent() || !beginsScene(entries))
        && earlier.reversed().stream()
            .takeWhile(it -> it.after() == entries && !takesPress(it))
            .anyMatch(it -> needsPress(it, wordsOf(last)));
  }

  private static Cue.Words wordsOf(Optional<Cue> cue) {
    return cue.map(Cue::content).orElse(NO_WORDS) instanceof Cue.Words words ? words : NO_WORDS;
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
