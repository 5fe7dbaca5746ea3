package hearsay.story;

import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;

/// A lecture's text with new lines for words or a question, which the author has yet to fill in.
///
/// @param caret the position in the text at which the words go
/// @param base the text without the new lines. It has more lines than the lecture's own if one had
///   to be divided for them.
public record WordsTemplate(String text, int caret, String base) {
  private static final String PLAY = new Step.Play().toString();

  /// The lines of a whole lecture, of which those from `first` to before `end` are new.
  private record Lines(List<String> all, int first, int end) {
    WordsTemplate template() {
      var base = new ArrayList<>(all);
      base.subList(first, end).clear();
      return new WordsTemplate(join(all), join(all.subList(0, first + 1)).length() - 1, join(base));
    }
  }

  /// Adds a `say:` line after a press. If that press answers a question with a restart, the node's
  /// repair waits for the words, so that they mark the answer while the node shows what it restarts
  /// with.
  ///
  /// @param hasGossip see [#question]
  /// @throws StoryException if the press shares a line with the next, which cannot be divided
  public static WordsTemplate words(Lecture lecture, Lecture.Position after, boolean hasGossip)
      throws StoryException {
    var scene = lecture.scenes().get(after.scene());
    var presses = scene.presses().subList(0, after.press() + 1);
    boolean isAnswer =
        isRestart(scene, presses.getLast())
            && presses.reversed().stream()
                .filter(Press::hasWords)
                .limit(1)
                .anyMatch(it -> it.kind() == Press.Kind.ASK);
    var held = hasGossip && isAnswer ? firstStepToHold(scene, after.press()) : OptionalInt.empty();
    return held.isEmpty()
        ? insertAfter(lecture, after, List.of("say: ")).template()
        : holding(lecture, after, held.getAsInt(), List.of("say: ", PLAY));
  }

  private static boolean isRestart(Lecture.Part scene, Press press) {
    return press.kind() == Press.Kind.STEP
        && scene.steps().get(press.taken() - 1).command() instanceof Step.Restart;
  }

  /// Adds an `ask:` line with three choices after a press. The right choice changes its place with
  /// each question that the lecture has, and with the number of steps before it.
  ///
  /// @param hasGossip whether the steps before the question set messages going that change a node.
  ///   The question then holds them, unless that could change the story's result.
  /// @throws StoryException as for [#words]
  public static WordsTemplate question(Lecture lecture, Lecture.Position after, boolean hasGossip)
      throws StoryException {
    var lines = new ArrayList<>(List.of("wrong: ", "right: ", "wrong: "));
    var presses = lecture.scenes().stream().flatMap(it -> it.presses().stream());
    var scene = lecture.scenes().get(after.scene());
    int questions = (int) presses.filter(it -> it.kind() == Press.Kind.ASK).count();
    Collections.rotate(lines, questions + scene.presses().get(after.press()).taken());
    lines.addFirst("ask: ");
    var held = hasGossip ? firstStepToHold(scene, after.press()) : OptionalInt.empty();
    if (held.isEmpty()) {
      return insertAfter(lecture, after, lines).template();
    }
    lines.add(PLAY);
    return holding(lecture, after, held.getAsInt(), lines);
  }

  /// Adds lines after a press, and `pause` after the scene's first `steps` steps.
  private static WordsTemplate holding(
      Lecture lecture, Lecture.Position after, int steps, List<String> lines)
      throws StoryException {
    var scene = lecture.scenes().get(after.scene());
    long words =
        scene.presses().stream().filter(it -> it.hasWords() && it.taken() <= steps).count();
    var pause = new Insertion(steps, (int) words, List.of(new Step.Pause().toString()), false);
    var paused = insert(lecture, after.scene(), pause);
    var template = insertAfter(Lecture.parse(join(paused.all())), after, lines).template();
    var base = new ArrayList<>(template.base().lines().toList());
    base.remove(paused.first());
    return new WordsTemplate(template.text(), template.caret(), join(base));
  }

  /// Whether a line is a choice that has not been filled in. The parser skips such a line.
  public static boolean isEmptyChoice(String line) {
    return line.matches("(?i)\\h*(right|wrong)\\h*[:：]\\h*");
  }

  /// Returns the index of the step before which to pause, for a question after a press. Only steps
  /// that follow each other at once can be held: a pause would keep any others from waiting for the
  /// gossip between them. An earlier question about them has already let their messages go, and one
  /// above them needs their messages for its answer, unless it is about a restart.
  private static OptionalInt firstStepToHold(Lecture.Part scene, int after) {
    var presses = scene.presses();
    int taken = presses.get(after).taken();
    int press = after;
    while (presses.get(press).kind() == Press.Kind.SAY) {
      press--;
    }
    if (presses.get(press).kind() != Press.Kind.STEP
        || presses.get(press).taken() < taken
        || (presses.get(press).question() != null && !isRestart(scene, presses.get(press)))
        || Story.isHeldAfter(scene.steps(), taken)) {
      return OptionalInt.empty();
    }
    var steps =
        scene.steps().subList(presses.get(press - 1).taken(), taken).stream()
            .dropWhile(it -> it.command() instanceof Step.OnTime)
            .toList();
    boolean canHold =
        !steps.isEmpty()
            && steps.stream().skip(1).allMatch(Story.Entry::isConcurrent)
            && !steps.getFirst().isConcurrent()
            && !steps.getFirst().holdsTime()
            && steps.stream()
                .map(Story.Entry::command)
                .noneMatch(it -> it instanceof Step.OnTime || it instanceof Step.Intercept);
    return canHold ? OptionalInt.of(taken - steps.size()) : OptionalInt.empty();
  }

  /// What follows a question comes after its `play`, so that the messages answer it.
  private static Lines insertAfter(Lecture lecture, Lecture.Position after, List<String> lines)
      throws StoryException {
    var scene = lecture.scenes().get(after.scene());
    var presses = scene.presses();
    var press = presses.get(after.press());
    var rest = scene.steps().subList(press.taken(), scene.steps().size());
    boolean isBeforePlay =
        press.kind() == Press.Kind.ASK
            && !rest.isEmpty()
            && Story.firstGroup(rest).stream().allMatch(it -> it.command() instanceof Step.Play)
            && presses.get(after.press() + 1).taken() > press.taken();
    int words = (int) presses.stream().limit(after.press() + 1L).filter(Press::hasWords).count();
    int steps = press.taken() + (isBeforePlay ? 1 : 0);
    return insert(lecture, after.scene(), new Insertion(steps, words, lines, false));
  }

  private static Lines insert(Lecture lecture, int scene, Insertion insertion)
      throws StoryException {
    var owners = lecture.scenes().stream().map(Lecture.Part::story).toList();
    int story = owners.get(scene);
    var stories = lecture.stories();
    var own = new ArrayList<>(stories.get(story).prose().text().lines().toList());
    int index = insertion.addTo(own, scene - owners.indexOf(story));

    var all = new ArrayList<>(new Lecture(stories.subList(0, story)).text().lines().toList());
    int first = all.size() + index;
    all.addAll(own);
    all.addAll(new Lecture(stories.subList(story + 1, stories.size())).text().lines().toList());
    return new Lines(all, first, first + insertion.lines().size());
  }

  private static String join(List<String> lines) {
    return String.join("\n", lines) + "\n";
  }
}
