package hearsay.verify.rule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.fuzz.FuzzedReader;
import hearsay.story.Cue;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.Stories;
import hearsay.story.StoryException;
import java.util.List;

/// Reads a lecture and plays its last story on the OR-Set, which must then show the expected cart.
public final class FuzzedStories implements FuzzedReader {
  @Override
  public boolean accepts(byte[] bytes) {
    try {
      var text = new String(bytes, UTF_8);
      var lecture = Lecture.parse(text);
      checkText(lecture, text);
      var story = ModelStory.of(lecture.stories().getLast()).orElse(ModelStory.EMPTY);
      if (story.steps().isEmpty()) {
        return true;
      }
      assertThat(Stories.model(story.toString())).isEqualTo(story);
      var end = ModelState.play(Subject.of(Rule.OR_SET), story);
      assertThat(end.shown(1)).isEqualTo(end.expected(1));
      return true;
    } catch (StoryException _) {
      return false;
    }
  }

  private static void checkText(Lecture lecture, String text) {
    assertThat(lecture.text()).isEqualTo(text.replaceAll("\\R", "\n"));
    for (var scene : lecture.scenes()) {
      assertThat(scene.presses().getLast().taken()).isEqualTo(scene.steps().size());
      assertThat(scene.presses().stream().filter(Press::hasWords).count())
          .isEqualTo(scene.cues().stream().filter(it -> it.content() instanceof Cue.Words).count());
    }
  }

  @Override
  public List<byte[]> examples() {
    return List.of(
        "scene: A\nsay: b; #c\nn1+1; start over\nscene:\nask: d?\nn1+milk\nnote: e".getBytes(UTF_8),
        "names Note Show\nshow both vector\nNote:restart; note: a\nShow+eggs".getBytes(UTF_8),
        "n1+milk n1>n2 n1-milk n2+eggs n2>n1".getBytes(UTF_8),
        "A+milk@-5>m1 n1:restart n1>m2 m1>B m1>B n1 <-> n2".getBytes(UTF_8),
        "rule or-set\nmanual off; n1+milk; meanwhile faults n1-n2 loss 5 % # x".getBytes(UTF_8),
        "“N3 + Bread, n3→n12; n12−bread”".getBytes(UTF_8));
  }
}
