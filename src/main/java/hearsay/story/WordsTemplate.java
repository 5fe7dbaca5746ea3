package hearsay.story;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A lecture's text with new lines for words or a question, which the author has yet to fill in.
///
/// @param caret the position in the text at which the words go
public record WordsTemplate(String text, int caret) {
  /// Adds a `say:` line after a press.
  ///
  /// @throws StoryException if the press shares a line with the next, which cannot be divided
  public static WordsTemplate words(Lecture lecture, Lecture.Position after) throws StoryException {
    return insert(lecture, after, List.of("say: "));
  }

  /// Adds an `ask:` line with three choices after a press. The right one has another letter than in
  /// the question before.
  ///
  /// @throws StoryException as for [#words]
  public static WordsTemplate question(Lecture lecture, Lecture.Position after)
      throws StoryException {
    var lines = new ArrayList<>(List.of("wrong: ", "right: ", "wrong: "));
    var presses = lecture.scenes().stream().flatMap(it -> it.presses().stream());
    Collections.rotate(lines, (int) presses.filter(it -> it.kind() == Press.Kind.ASK).count());
    lines.addFirst("ask: ");
    return insert(lecture, after, lines);
  }

  /// Returns the text in which a line ends after a press, unless the lecture's own text has that.
  ///
  /// @throws StoryException as for [#words]
  public static Optional<String> divided(Lecture lecture, Lecture.Position after)
      throws StoryException {
    var text = insert(lecture, after, List.of()).text();
    return Optional.of(text).filter(it -> it.lines().count() > lecture.text().lines().count());
  }

  /// Whether a line is a choice that has not been filled in. The parser skips such a line.
  public static boolean isEmptyChoice(String line) {
    return line.matches("(?i)\\h*(right|wrong)\\h*[:：]\\h*");
  }

  private static WordsTemplate insert(Lecture lecture, Lecture.Position after, List<String> lines)
      throws StoryException {
    var scenes = lecture.scenes();
    var scene = scenes.get(after.scene());
    int sceneInStory =
        after.scene() - scenes.stream().map(Lecture.Part::story).toList().indexOf(scene.story());
    var presses = scene.presses().subList(0, after.press() + 1);
    int words = (int) presses.stream().filter(Press::hasWords).count();
    var own = new ArrayList<>(lecture.stories().get(scene.story()).prose().text().lines().toList());
    int index =
        new Insertion(presses.getLast().taken(), words, lines, false).addTo(own, sceneInStory);

    var above = new Lecture(lecture.stories().subList(0, scene.story())).text();
    var below = lecture.stories().subList(scene.story() + 1, lecture.stories().size());
    return new WordsTemplate(
        above + String.join("\n", own) + "\n" + new Lecture(below).text(),
        above.length()
            + String.join("\n", own.subList(0, index + Math.min(1, lines.size()))).length());
  }
}
