package hearsay.story;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import java.util.ArrayList;
import java.util.stream.Collectors;

/// Changes the rule, the logs and the bug in the text of a scene, and no other line.
public final class SetupLines {
  private SetupLines() {}

  /// Returns a lecture in which one of the [Lecture#scenes] has the setup `after`.
  ///
  /// @param before the setup that the scene has now
  /// @throws StoryException if the result is not valid
  public static Lecture change(
      Lecture lecture, int scene, ClusterSettings before, ClusterSettings after)
      throws StoryException {
    var stories = new ArrayList<>(lecture.stories());
    int index = lecture.scenes().get(scene).story();
    var story = stories.get(index);
    if (after.rule() != before.rule()) {
      story = story.withRule(after.rule());
    }
    var bug = after.bug() == InjectedBug.NONE ? null : after.bug().keyword();
    var prose = story.prose().withSetup("log", after.isLogged() ? "on" : null);
    stories.set(index, story.with(prose.withSetup("bug", bug)));
    return Lecture.parse(new Lecture(stories).text());
  }

  /// Like [#change], but for a new scene below that one. It has the same steps, and none of the
  /// words, which describe another result.
  ///
  /// @param first the rule on which the lecture starts
  public static Lecture repeat(
      Lecture lecture, Rule first, int scene, ClusterSettings before, ClusterSettings after)
      throws StoryException {
    int index = lecture.scenes().get(scene).story();
    var changed = change(lecture, scene, before, after).stories().get(index);
    var commands =
        changed
            .prose()
            .text()
            .lines()
            .filter(it -> !LineSlips.isDecoration(it))
            .map(it -> it.substring(0, Renaming.endOfCommands(it)).replaceFirst("[;；\\h]++$", ""))
            .filter(it -> !it.isBlank())
            .collect(Collectors.joining("\n", "", "\n"));
    return LectureWriter.addScene(
        lecture, first, index + 1, Story.parse(commands).withRule(after.rule()));
  }
}
