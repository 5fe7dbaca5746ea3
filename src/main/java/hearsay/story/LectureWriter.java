package hearsay.story;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import java.util.ArrayList;
import java.util.List;

/// Joins the texts of stories, and changes no line of them.
public final class LectureWriter {
  private LectureWriter() {}

  /// Makes each story a scene. They should name their rules; see [Story#ruleAfter].
  ///
  /// @throws StoryException if they are too many
  public static Lecture join(List<Story> stories) throws StoryException {
    var text = "";
    for (var story : stories) {
      var own = story.prose().text();
      if (story.prose().title() != null
          || stories.size() == 1
          || (text.isEmpty() && stories.get(1).prose().title() != null)) {
        text += own;
      } else {
        text =
            text.isEmpty()
                ? story.prose().textBelowHeadings("scene:")
                : insert(text, "\nscene:\n" + own);
      }
    }
    return stories.isEmpty()
        ? new Lecture(List.of())
        : Lecture.parse(text).playedUnder(index -> stories.get(index).rule());
  }

  /// Adds a scene that has a setup and no steps.
  ///
  /// @param first the rule on which the lecture starts
  /// @throws StoryException if a story cannot have that setup, or another scene
  public static Lecture addScene(Lecture lecture, Rule first, ClusterSettings setup)
      throws StoryException {
    var opening =
        Opening.write(
            setup.rule().isCustom() ? null : setup.rule(),
            StoryWriter.isRandom(setup) ? setup.seed() : null,
            setup,
            0);
    return addScene(
        lecture, first, lecture.stories().size(), Story.parse(String.join("\n", opening)));
  }

  /// Adds a story without a `scene:` line at an index of the [Lecture#stories].
  static Lecture addScene(Lecture lecture, Rule first, int index, Story story)
      throws StoryException {
    var stories = new ArrayList<>(lecture.stories());
    stories.replaceAll(it -> it.prose().title() == null ? it.withRule(it.ruleAfter(first)) : it);
    stories.add(index, story);
    return join(stories);
  }

  /// Adds lines before the comments at the end of a text, which introduce the next scene.
  private static String insert(String text, String more) {
    var lines = new ArrayList<>(text.lines().toList());
    long trailing =
        lines.reversed().stream()
            .takeWhile(it -> it.isBlank() || it.strip().startsWith("#"))
            .count();
    lines.addAll(lines.size() - (int) trailing, more.lines().toList());
    return String.join("\n", lines) + "\n";
  }
}
