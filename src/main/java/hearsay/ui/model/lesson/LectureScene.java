package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.story.BundledLecture;
import hearsay.story.StoryException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A scene of a bundled lecture, as the course panel and the search list it.
///
/// @param index its place in the lecture, counted from 0
/// @param hasConcept false for a title page or a recap, which are not listed
public record LectureScene(
    BundledLecture lecture, int index, String title, int minutes, boolean hasConcept) {
  private static final Texts CONCEPTS = Texts.of(LectureScene.class, "concepts");

  /// Reads the scenes of all lectures, in teaching order. It may block.
  public static List<LectureScene> readAll() throws IOException, StoryException {
    var all = new ArrayList<LectureScene>();
    for (var lecture : BundledLecture.values()) {
      var scenes = lecture.read().scenes();
      for (int index = 0; index < scenes.size(); index++) {
        var scene = scenes.get(index);
        all.add(
            new LectureScene(
                lecture,
                index,
                scene.title(),
                scene.minutes().orElseThrow(),
                !scene.presses().getFirst().board().isAlone()));
      }
    }
    return List.copyOf(all);
  }

  /// The words of the title, as in `who-could-have-known`.
  public String id() {
    return title.toLowerCase(Locale.ROOT).replaceAll("[^a-z ]", "").replace(' ', '-');
  }

  /// What the scene teaches, in the current language. Its title does not give that away.
  public String concept() {
    return CONCEPTS.get(id());
  }
}
