package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// In the table, `/` is a line end, and a position is a scene and a press, counted from 0.
class PositionMatchTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          typo in the title | title: Lkes/n1+1/say: a | 0 2 | title: Likes/n1+1/say: a | 0 2
          typo and a later line | title: Lkes/n1+1/say: a | 0 2 | title: Likes/n1+1/say: a/say: b | 0 2
          many later lines | scene: A/n1+1 | 0 1 | scene: A/n1+1/say: a/say: b/say: c/scene: B | 0 1
          later lines deleted | scene: A/n1+1/say: a/say: b/say: c | 0 1 | scene: A/n1+1 | 0 1
          lecture over clicks | n1+1/heal all | 0 2 | title: T/say: a/n1+1/say: b/heal all | 0 0
          same steps | title: W1/n1+1/say: a/n2+1/say: b | 0 4 | title: W2/n1+1/say: c/n2+1/say: d | 0 0
          same first step | n1+1/n2+1/n3+1/n4+1 | 0 4 | n1+1/say: a/say: b/n1+2/say: c | 0 0
          new first scene | scene: A/n1+1/say: a | 0 2 | scene: B/say: b/say: c/scene: A/n1+1/say: a | 0 0
          new question | n1+1/n1+2/say: a | 0 3 | n1+1/ask: q/n1+2/say: a | 0 2
          new question in an earlier scene | scene: A/n1+1/scene: B/n2+1 | 1 1 | scene: A/ask: q/n1+1/scene: B/n2+1 | 0 1
          question moved up | n1+1/n1+2/n1+3/ask: q | 0 3 | n1+1/ask: q/n1+2/n1+3 | 0 2
          question repeated | ask: q/n1+1/n1+2 | 0 3 | ask: q/n1+1/ask: q/n1+2 | 0 3
          passed question reworded | n1+1/ask: q/n1+2 | 0 3 | n1+1/ask: r/n1+2 | 0 3
          open question stays open | ask: q/right: a/wrong: b/n1+1/say: c | 0 2 | ask: q/right: a/wrong: b/n1+2/say: c | 0 2
          open question is answered | ask: q/right: a/wrong: b/n1+1/say: c | 0 2 | ask: q/right: a/wrong: b/say: c/n1+1 | 0 1
          words are deleted | ask: q/right: a/wrong: b/n1+1/say: c | 0 2 | ask: q/right: a/wrong: b/n1+1 | 0 2
          words replace the added press | ask: q/right: a/wrong: b/n1+1 | 0 3 | ask: q/right: a/wrong: b/n1+1/say: c | 0 3
          step before the added press | ask: q/right: a/wrong: b/n1+1 | 0 2 | ask: q/right: a/wrong: b/n1+1/n1+2 | 0 2
          """)
  void editLeadsToItsPlace(String kind, String before, String from, String after, String to)
      throws StoryException {
    assertThat(parse(after).find(parse(before), position(from))).as(kind).isEqualTo(position(to));
  }

  @ParameterizedTest
  @EnumSource(BundledLecture.class)
  void anotherLectureStartsAtItsTitleFromEveryScene(BundledLecture shown) throws Exception {
    var before = shown.read();
    var all = BundledLecture.values();
    var pasted = all[(shown.ordinal() + 1) % all.length].read();
    var scenes = before.scenes();

    assertThat(IntStream.range(0, scenes.size()))
        .map(it -> new Lecture.Position(it, scenes.get(it).presses().size() - 1))
        .map(it -> pasted.find(before, it))
        .containsOnly(new Lecture.Position(0, 0));
  }

  private static Lecture parse(String text) throws StoryException {
    return Lecture.parse(text.replace('/', '\n'));
  }

  private static Lecture.Position position(String text) {
    var numbers = text.split(" ", -1);
    return new Lecture.Position(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
  }
}
