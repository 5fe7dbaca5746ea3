package hearsay.verify.rule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.fuzz.FuzzedReader;
import java.util.List;

/// Reads a story and plays it on the OR-Set, which must then show the expected cart.
public final class FuzzedStories implements FuzzedReader {
  @Override
  public boolean accepts(byte[] bytes) {
    try {
      var story = StoryParser.parse(new String(bytes, UTF_8));
      assertThat(StoryParser.parse(story.toString())).isEqualTo(story);
      var end = Situation.play(Subject.of(Rule.OR_SET), story);
      assertThat(end.shown(1)).isEqualTo(end.expected(1));
      return true;
    } catch (StoryException _) {
      return false;
    }
  }

  @Override
  public List<byte[]> examples() {
    return List.of(
        "n1+milk n1>n2 n1-milk n2+eggs n2>n1".getBytes(UTF_8),
        "A+milk@-5>m1 n1:restart n1>m2 m1>B m1>B n1 <-> n2".getBytes(UTF_8),
        "“N3 + Bread, n3→n12; n12−bread”".getBytes(UTF_8));
  }
}
