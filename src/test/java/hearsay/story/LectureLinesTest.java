package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `title:`, `caption:`, `board:`, `right:` and `wrong:`. In the tables, `~` is a line end.
class LectureLinesTest {
  private static final Texts TEXTS = Texts.of(StoryException.class);
  private static final Path SAMPLE = Path.of("src/test/resources/hearsay/story/choices.story");

  private static Lecture parse(String text) throws StoryException {
    return Lecture.parse(text.replace('~', '\n'));
  }

  private static List<Press> presses(Lecture lecture) {
    return lecture.scenes().stream().flatMap(it -> it.presses().stream()).toList();
  }

  /// Gives the steps taken, the words, the board in brackets, and ? or ! for open or marked
  /// choices.
  private static String describe(Press press) {
    var question = press.question();
    return (press.kind() == Press.Kind.STEP ? "" + press.taken() : press.kind().name())
        + (press.shownText().isEmpty() ? "" : "(" + press.shownText() + ")")
        + (press.board().lines().isEmpty()
            ? ""
            : "[" + String.join("/", press.board().lines()) + "]")
        + (press.board().isAlone() ? "*" : "")
        + (question == null ? "" : question.isRevealed() ? "!" : "?")
        + (press.note().isEmpty() ? "" : "{" + press.note() + "}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          title: T~scene: A~say: b~scene: C => SCENE(T) SAY(b) SCENE(C)
          ~# a~ TITLE : T; n1+1~~n1+1~start over => SCENE(T; n1+1) 1 SCENE
          caption: a~n1+1 n2+1; n3+1~n1+1 => SCENE 3(a) 4
          n1+1; Caption：a~~# b~note: c~n2+1; n3+1; say: d => SCENE 1 3(a){c} SAY(d)
          caption: a~nodes 2; manual off~n1+1~meanwhile n2+1~n1+1 => SCENE 2(a) 3
          caption: a~board: b~n1+1~caption: c~n2+1~board: d~n3+1 => SCENE 1(a)[b] 2(c)[b] 3[d]
          nodes 2~board: a~board:   b  ~say: c~board:~say: d => SCENE[a/  b] SAY(c)[a/  b] SAY(d)
          n1+1~board: a~board:~~# b~BOARD:c # d~n1+1~scene: => SCENE 1 2[a//c # d] SCENE
          n1+1~n1+1~board:\ta\tb => SCENE 1 2 SAY[a   b]
          n1+1~board: a~say: b~board:~scene:~n1+1 => SCENE 1 SAY(b)[a] SCENE 1
          n1+1~board: a~n1+1~board:~start over => SCENE 1 2[a] SCENE
          n1+1~ask: q~board: a => SCENE 1 ASK(q) SAY(q)[a]
          n1+1~ask: q~show diagram vector => SCENE 1 ASK(q) SAY(q)
          n1+1~say: s~show diagram vector => SCENE 1 SAY(s)
          nodes 2~board: a~say: b~board: c~note: d~start over~board: e => SCENE[a] SAY(b)[a]{d} SAY(b)[c] SCENE[e]
          ask: q~wrong: a~right: b~board: c => SCENE* ASK(q)*? SAY(q)[c]*!
          ask: q~wrong: a~right: b~n1+1~board: c => SCENE ASK(q)? 1? SAY[c]!
          board: a~n1+1~start over~n1+1 => SCENE[a] 1[a] SCENE 1
          scene: A~say: b~board: c~say: d~board:~say: e => SCENE(A)* SAY(b)* SAY(d)[c]* SAY(e)*
          scene: A~show diagram~say: b => SCENE(A) SAY(b)
          ask: q~wrong: a~right: b~n1+1~n1+1~say: c~say: d => SCENE ASK(q)? 1? 2? SAY(c)! SAY(d)
          ask: q~note: n~RIGHT : a~~right: b~n1+1~n1+1~ask: r~say: s => SCENE ASK(q)?{n} 1? 2? SAY! ASK(r) SAY(s)
          ask: q~wrong: a~right: b~caption: c~n1+1 n1+1~scene:~say: d => SCENE ASK(q)? 2(c)? SAY! SCENE SAY(d)
          ask: q~wrong: a~right: b~n1+1~note: n~start over~n1+1 => SCENE ASK(q)? 1?{n} SAY! SCENE 1
          ask: q~wrong: a~right: b~n1+1~start over~say: c => SCENE ASK(q)? 1? SAY! SCENE SAY(c)
          manual off; pause; n1+1~ask: q~wrong: a~right: b~play => SCENE 2 ASK(q)? 3? SAY!
          manual off; pause; n1+1~ask: q~wrong: a~right: b~play~say: c => SCENE 2 ASK(q)? 3? SAY(c)!
          manual off; pause; n1+1~ask: q~wrong: a~right: b~play; n1+1~say: c => SCENE 2 ASK(q)? 4? SAY(c)!
          manual off; pause; n1+1~ask: q~play~say: c => SCENE 2 ASK(q) SAY(c)
          manual off~ask: q~wrong: a~right: b~n1+1; pause~say: c => SCENE ASK(q)? 1? SAY(c)!
          manual off; crash n1~ask: q~wrong: a~right: b~pause; restart n1; play~say: c => SCENE 1 ASK(q)? 3? 4? SAY(c)!
          ask: q~wrong: a~right: b~note: n => SCENE ASK(q)?{n} SAY(q)!
          ask: q~wrong: a~right: b~ask: r~n1+1 => SCENE ASK(q)? SAY(q)! ASK(r) 1
          ask: q~wrong: a~right: b~start over~say: c => SCENE ASK(q)? SAY(q)! SCENE SAY(c)
          names Board Title~Board:restart; title : restarts => SCENE 1 2
          names Right Wrong Caption~Right:restart~Wrong:~restart~Caption+1 => SCENE 1 2 3
          nodes 2~split Wrong: n1 | Right: n2 => SCENE 1
          """)
  void textGivesItsPressesAndIsKept(String text, String expected) throws StoryException {
    assertThat(
            presses(parse(text)).stream()
                .map(LectureLinesTest::describe)
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
    assertThat(parse(text).text()).isEqualTo(text.replace('~', '\n'));
  }

  @Test
  void theFirstBarBeginsAnOptionalExplanation() throws StoryException {
    var asked = presses(parse("ask: q~wrong: a; b # c|d | e~right:f~right: g |~n1+1")).get(1);

    assertThat(asked.question().choices())
        .containsExactly(
            new Cue.Choice("a; b # c", false, "d | e"),
            new Cue.Choice("f", true, ""),
            new Cue.Choice("g", true, ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          a || b => a || b => ''
          a || b | Neither is first. => a || b => Neither is first.
          a||b|why => a||b => why
          |R ∩ W| ≥ 1 => |R ∩ W| ≥ 1 => ''
          |R| + |W| > N | Then |R ∩ W| ≥ 1. => |R| + |W| > N => Then |R ∩ W| ≥ 1.
          2 |since |R| is 2 => 2 => since |R| is 2
          2| since a || b => 2 => since a || b
          n1 \\| n2 | one \\| one => n1 | n2 => one | one
          a ｜｜ b ｜ 并发 => a ｜｜ b => 并发
          """)
  void choiceMayHaveBars(String written, String text, String why) throws StoryException {
    var asked = presses(parse("ask: q~right: " + written + "~wrong: z")).get(1);

    assertThat(asked.question().choices().getFirst()).isEqualTo(new Cue.Choice(text, true, why));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          title: a~title: b~n1+1 => 2 => title.first => ''
          scene: a~title: b => 2 => title.first => ''
          nodes 2~title: b => 2 => title.first => ''
          title:~n1+1 => 1 => words.empty => title
          title: a~nodes 2~scene: b => 3 => scenes.preamble => ''
          Title My lecture~n1+1 => 1 => slip.colon => title
          n1+1~caption: a~# b => 2 => caption.steps => ''
          caption: a~say: b~n1+1 => 1 => caption.steps => ''
          caption: a~caption: b~n1+1 => 1 => caption.steps => ''
          scene:~caption: a~scene:~n1+1 => 2 => caption.steps => ''
          caption: a~n1+1; start over => 2 => caption.scene => ''
          manual off; n1+1~caption: a~meanwhile n2+1 => 3 => step.interrupted => 2,n2+1
          n1+1~right: a => 2 => choice.question => right
          ask: q~say: s~wrong: a => 3 => choice.question => wrong
          ask: q~right: a~n1+1~wrong: b => 4 => choice.question => wrong
          n1+1~ask: q~right: a => 2 => choice.count => 2,5
          ask: q~right: a~wrong: b~wrong: c~wrong: d~wrong: e~wrong: f => 7 => choice.count => 2,5
          n1+1~ask: q~wrong: a~wrong: b => 2 => choice.right => ''
          ask: q~right: | why~wrong: b => 2 => choice.empty => right
          """)
  void errorNamesItsLineAndCause(String text, int line, String key, String details) {
    var wrong = assertThrows(StoryException.class, () -> parse(text));

    assertThat(wrong.line()).isEqualTo(line);
    assertThat(wrong).hasMessageEndingWith(TEXTS.get(key, (Object[]) details.split(",", -1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " => ",
      textBlock =
          """
          title: @~n1+1 => 👍 => 80
          caption: @~n1+1 => 👍 => 200
          board: @ => 👍 => 60
          n1+1~@ => board: a~ => 12
          ask: q~wrong: a~right: @ | why => 👍 => 80
          ask: q~wrong: a~right: b | @ => 👍 => 300
          """)
  void limitIsExact(String text, String repeated, int most) throws StoryException {
    assertThat(parse(text.replace("@", repeated.repeat(most))).scenes()).hasSize(1);
    assertThat(
            assertThrows(
                StoryException.class, () -> parse(text.replace("@", repeated.repeat(most + 1)))))
        .hasMessageContaining("" + most);
  }

  @Test
  void aLongAddressAloneOnABoardLineWrapsAfterASlash() throws StoryException {
    var folder = "  https://example.org/" + "a".repeat(30) + "/";
    var line = folder + "𠮷".repeat(60);

    var board = presses(parse("board: " + line)).getFirst().board();

    assertThat(board.lines()).containsExactly(line);
    assertThat(board.rows()).containsExactly(folder, "  " + "𠮷".repeat(58), "  𠮷𠮷");
  }

  @Test
  void aLongAddressMustBeAloneOnItsBoardLineAndHasALimit() throws StoryException {
    var address = "https://example.org/" + "a".repeat(480);

    assertThat(parse("board: " + address).scenes()).hasSize(1);
    assertThat(assertThrows(StoryException.class, () -> parse("board: " + address + "a")))
        .hasMessageContaining(TEXTS.get("words.long", "board", 500, 501));
    assertThat(assertThrows(StoryException.class, () -> parse("board: See " + address)))
        .hasMessageContaining(TEXTS.get("board.address", "board", 60, 504));
  }

  @ParameterizedTest
  @ValueSource(strings = {"# a: b~title: T: U~n1+1", "title: T: U~~scene: A~n1+1"})
  void theTitleStaysOnTopWhenARuleOrASceneIsAdded(String text) throws StoryException {
    var changed = Lecture.parse(parse(text).only().withRule(Rule.VERSIONED).prose().text());
    var longer = LectureWriter.addScene(parse(text), Rule.VERSIONED, ClusterSettings.of(2));

    assertThat(List.of(changed, longer)).map(Lecture::title).containsOnly("T: U");
    assertThat(changed.stories().getFirst().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(longer.scenes()).map(it -> it.steps().size()).containsExactly(1, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r", "\n\n", " \t\n  "})
  void theStoredSampleKeepsItsMeaningWithAnyLineEnds(String end)
      throws IOException, StoryException {
    var lecture = Lecture.parse(Files.readString(SAMPLE).replace("\n", end));
    var rule = "[on a like:    count += 1; version += 1/on a message: keep the higher version]";

    assertThat(presses(lecture))
        .map(it -> describe(it).replace(rule, "[rule]"))
        .containsExactly(
            "SCENE(Counting likes)[1. A count that loses likes/2. A count that cannot]*",
            "SCENE(Two likes at once)[rule]",
            "ASK(Two people like a post at once. What will the servers show?)[rule]?{Confidential:"
                + " let them vote first.}",
            "1(Ana and Ben click at the same moment.)[rule]?",
            "SAY(They agree, but on 1. This is a lost update.)[rule]!",
            "3(Later likes follow each other.)[rule]");
  }
}
