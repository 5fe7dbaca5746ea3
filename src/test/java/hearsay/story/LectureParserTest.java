package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hearsay.engine.crdt.Rule;
import hearsay.journal.spacetime.EventLabels;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables, `~` is a line end.
class LectureParserTest {
  private static Lecture parse(String text) throws StoryException {
    return Lecture.parse(text.replace('~', '\n'));
  }

  private static StoryException refusal(String text) {
    return assertThrows(
        StoryException.class,
        () -> {
          for (var story : parse(text).stories()) {
            story.check(story.ruleAfter(Rule.PN));
          }
        });
  }

  private static Stream<Press> presses(String text) throws StoryException {
    return parse(text).scenes().stream().flatMap(it -> it.presses().stream());
  }

  private static String describe(Press press) {
    return press.kind()
        + (press.isConcealed() ? "?" : "")
        + (press.text().isEmpty() ? "" : "(" + press.text() + ")")
        + (press.note().isEmpty() ? "" : "[" + press.note().replace('\n', '~') + "]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          scene: A~say: b~n1+1~ask: c~note: d~n2+1~say: e | SCENE(A) SAY(b) STEP? ASK?(c)[d] STEP SAY(e)
          scene:~note: a~note: b~scene: C~n1+1 n2+1~note: d | SCENE[a~b] SCENE(C) STEP STEP[d]
          ask: a~say: b | SCENE? ASK?(a) SAY(b)
          n1+1~scene: A~start over~ask: b | SCENE STEP SCENE(A) SCENE?(A) ASK?(b)
          ~# a~SCENE : B~  Say:c~# say: d~n1+1 # e; ask: f~~ | SCENE(B) SAY(c) STEP
          say: a; n1+1 # b; note: c | SCENE SAY(a; n1+1 # b; note: c)
          say: <b>"n1"</b> – {0} $1 x² مرحبا 👍 | SCENE SAY(<b>"n1"</b> – {0} $1 x² مرحبا 👍)
          n1+1; say: a~n1+1；say：好；好 | SCENE STEP SAY(a) STEP SAY(好；好)
          \ufeffsay\u00a0:\u00a0a\u00a0?\u00a0~ | SCENE SAY(a\u00a0?)
          manual off; n1+1~note: a~meanwhile n2+1 | SCENE STEP[a]
          n1+1~note: restart | SCENE STEP[restart]
          names Note Say~Note:restart; say : restarts # a | SCENE STEP STEP
          names Scene Ask~Scene:~restart~Ask:restart Scene~+1 | SCENE STEP STEP STEP
          names Note~Note:restart; note: Restart it later | SCENE STEP[Restart it later]
          names Note~Note+1~scene:~note: restart | SCENE STEP SCENE[restart]
          names Show Graph~Show + 1~show graph~Show > Graph | SCENE STEP STEP
          """)
  void textGivesItsPressesAndIsKept(String text, String expected) throws StoryException {
    assertThat(presses(text).map(LectureParserTest::describe).collect(Collectors.joining(" ")))
        .isEqualTo(expected);
    assertThat(parse(text).text()).isEqualTo(text.replace('~', '\n'));
  }

  @Test
  void showTakesNoPressAndEndsWithItsScene() throws StoryException {
    var both = new Cue.Show(Cue.Stage.BOTH, EventLabels.NONE);
    var vectors = new Cue.Show(Cue.Stage.DIAGRAM, EventLabels.VECTOR);

    assertThat(presses("show both~n1+1~SHOW Diagram vector~say: a~start over~scene:"))
        .map(Press::show)
        .containsExactly(both, both, vectors, vectors, Cue.Show.DEFAULT);
    assertThat(presses("scene:~n1+1")).map(Press::show).containsOnlyNulls();
  }

  @Test
  void sceneStartsFromTheDefaults() throws StoryException {
    var second = parse("rule lww; names P Q; manual off; P+milk~scene:~n1+1").stories().getLast();

    assertThat(second.opening()).isEqualTo(Story.parse("n1+1").opening());
    assertThat(second.ruleAfter(Rule.OR_SET)).isEqualTo(Rule.PN);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          say hello | 0 | slip.colon | say
          n1+1~Scene 2: x~n1+1 | 2 | slip.colon | scene
          n1+1~ask - why? | 2 | slip.colon | ask
          n1+1~question:~~say: a | 2 | slip.keyword | question
          names P Q~Szene 2: x | 2 | slip.keyword | Szene
          scene:~show: graph | 2 | slip.command | show
          scene:~n1+1 say: a | 2 | slip.embedded | say
          scene:~(note: a) | 2 | slip.embedded | note
          note: Let them~  vote first~n1+1 | 2 | slip.wrapped | vote first
          note: Let them~read the value aloud. | 2 | slip.wrapped | read the value aloud.
          note: a~~n1 has 3~scene: | 3 | slip.wrapped | n1 has 3
          say:~Hello | 1 | words.empty | say
          rule pn~n1+1~say: a~rule lww | 4 | story.opening | rule lww
          nodes 3~scene: A | 2 | scenes.preamble |
          """)
  void slipIsExplainedAtItsLine(String text, int line, String key, String quoted) {
    assertThat(refusal(text).each().getFirst())
        .hasMessageEndingWith(StoryException.of(key, quoted).getMessage())
        .extracting(StoryException::line)
        .isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          say: a~crsh n1 | 2 | crash
          say: a~n1-mlik~~scene: | 2 | milk
          say: a~show diagram vectr | 2 | vector
          n1+1>m1~scene:~m1>n2 | 3 | m1>n2
          scene:~nodes 2~n3+1~scene: | 3 | n3+1
          scene:~say: a~nodes 13~scene: | 3 | gossip push
          rule pn~bug early-ack | 2 | log on
          scene:~rule lww~consistency majority | 3 | majority
          consistency majority~gossip push | 2 | gossip push
          rule lww; n1+milk~scene:~n1+milk | 3 | rule or-set
          manual off; n1+1~ask: a~meanwhile n2+1 | 3 | ask:
          """)
  void wrongCommandKeepsItsOwnErrorAndLine(String text, int line, String hint) {
    assertThat(refusal(text))
        .hasMessageContaining(hint)
        .extracting(StoryException::line)
        .isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource({
    "scene:, x, 80, 2",
    "say:, 👍, 200, 2",
    "ask:, e\u0301, 200, 2",
    "note:, 字, 2000, 2",
    "'', scene:~, 49, 51",
    "scene:~, n1+1~, 200, 203",
    "'', say: a~, 600, 602",
    "scene:~, start over~, 48, 2"
  })
  void limitIsExact(String start, String part, int most, int line) throws StoryException {
    var longest = "n1+1~" + start + part.repeat(most);

    assertThat(parse(longest).text()).hasSameSizeAs(longest);
    assertThat(refusal(longest + part).line()).isEqualTo(line);
  }

  @Test
  void storyWithoutSceneLinesMayStartOverMoreOften() throws StoryException {
    assertThat(parse("start over~".repeat(60)).scenes()).hasSize(61);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes 2; RULE operations fifo # a | nodes 2; rule or-set # a
          rule pn；nodes 2 | rule or-set；nodes 2
          say: a; rule pn~# rule pn | rule or-set~say: a; rule pn~# rule pn
          ~# a: b~scene: rule pn~scene:~"rule lww" | ~# a: b~scene: rule pn~rule or-set~scene:~rule or-set
          """)
  void anotherRuleChangesOnlyItsCommand(String text, String changed) throws StoryException {
    var stories = parse(text).stories().stream().map(it -> it.withRule(Rule.OR_SET)).toList();

    assertThat(new Lecture(stories).text()).isEqualTo(changed.replace('~', '\n'));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          note: 4 minutes. Begin here.      | 4
          note: 1 minute                    | 1
          note: 12min, if nobody asks       | 12
          note: 5 Minuten~note: Fragen      | 5
          note: 7 dk.                       | 7
          note: 5 minutes later, n1 crashes |
          note: 3 minorities.               |
          note: 2.5 minutes.                |
          note: 99999999999 minutes.        |
          note: Wait for 4 minutes.         |
          say: Hello~note: 4 minutes.       |
          """)
  void minutesComeFromTheStartOfTheFirstNote(String lines, Integer minutes) throws StoryException {
    assertThat(parse("scene: A~" + lines + "~n1+1").scenes().getFirst().minutes())
        .isEqualTo(minutes == null ? OptionalInt.empty() : OptionalInt.of(minutes));
  }
}
