package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import hearsay.journal.text.StepText;
import hearsay.ui.graph.GraphView;
import hearsay.ui.shell.LabWindow;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StepPhrasesTest {
  private static final List<String> STEPS =
      List.of(
          """
          n2+5; n3-2; n1+milk; n2-1>m4; n3>m4; m1>n3; n3>n2; n2=Ödeme; n3:restart
          together n1 +1, n3 -2; read at n2; drop m1 to n3; duplicate m1 to n2; round at n3
          round; cut n1-n3; cut n1->n2, n2-n3; split n1 n3 | n2; split West: n1 | East: n2 n3
          isolate n3; heal n1-n2; heal everything; lose 30 % on n1-n2; lose 5 % everywhere
          crash n2; restart n2; join; join 4; leave n2 n3; topology ring; topology random
          clock n2 30 s fast; clock n2 5 s slow; clock n1 correct; amnesia on; manual off
          consistency majority; consistency eventual; consistency write 2 read linearizable
          gossip tree; gossip push-pull; gossip pull fanout 2; gossip push fanout 3 stop after 2
          crash discovery; restart discovery; erase n3; pause; play; timeout
          hold n2->n1; receive n2->n1; drop n2->n1; duplicate n2->n1\
          """
              .split("; |\n", -1));

  private static Story story(String step, boolean isAutomatic) throws StoryException {
    return Story.parse(
        "nodes 3; names Ann Ayşe Cem\n"
            + (isAutomatic ? "manual off" : "n1+1>m1")
            + "\ncrash n3\n"
            + step);
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "de", "tr"})
  void whatTheWindowCallsAStepIsThatStep(String tag) throws StoryException {
    var language = Language.find(tag).orElseThrow();
    for (var notation : STEPS) {
      boolean isAutomatic = notation.matches("\\w+ n2->n1");
      var expected = story(notation, isAutomatic);
      var step = (Step) expected.sources().getLast().written();
      var words = Language.in(language, () -> StepText.of(step));

      for (var typed : List.of(words, expected.names().in(words) + ".")) {
        assertThat(story(typed, isAutomatic).entries()).as(typed).isEqualTo(expected.entries());
      }
    }
  }

  @Test
  void everyKindOfStepHasBeenTried() throws StoryException {
    var untried = new HashSet<Class<?>>(kinds(Step.class).toList());
    for (var notation : STEPS) {
      untried.remove(
          story(notation, notation.matches("\\w+ n2->n1"))
              .sources()
              .getLast()
              .written()
              .getClass());
    }

    // The first two have the words of others, and the words of the third leave out the faults.
    assertThat(untried)
        .containsOnly(Step.Operate.class, Step.DeliverCopy.class, Step.SetFaults.class);
  }

  private static Stream<Class<?>> kinds(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(StepPhrasesTest::kinds)
        : Stream.of(type);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          nodes 3; heal all ! nodes 3; heal everything
          nodes 3; Heal ! nodes 3; heal everything
          names All Bob; heal All-Bob ! heal n1-n2
          partition n1 | n2 n3 ! split n1 | n2 n3
          Increment n2; decrement N1; Read n2 ! n2+1; n1-1; read at n2
          Cut link n1–n2; heal only n1 -> n2 ! cut n1-n2; heal n1->n2
          nodes 3; Add node; Remove node n2 ! nodes 3; join; leave n2
          manual off; n1+1; meanwhile Apply +2 on n2 ! manual off; n1+1; meanwhile n2+2
          Send the state of n1 as m1 to n2, n3 ! n1>m1; keep m1 to n2 n3
          Rule: Last writer wins; n1+milk ! rule lww; n1+milk
          Gossip: push–pull; nodes 30; n30+1; Next round ! gossip push-pull; nodes 30; n30+1; round
          """)
  void wordsOfMenusAndButtonsAreCommands(String typed, String notation) throws StoryException {
    assertThat(Story.parse(typed))
        .usingRecursiveComparison()
        .comparingOnlyFields("rule", "entries")
        .isEqualTo(Story.parse(notation));
  }

  @ParameterizedTest
  @CsvSource({
    "shell, name.healAll, , heal everything",
    "shell, nodes.more, , join",
    "shell, name.startOver, , start over",
    "graph, menu.crash, n2, crash n2",
    "graph, menu.restart, n2, restart n2",
    "graph, menu.erase, n3, erase n3",
    "graph, menu.isolate, n2, isolate n2",
    "graph, menu.remove, n2, leave n2",
    "graph, link.cut, n1–n3, cut n1-n3",
    "graph, link.heal, n1–n3, heal n1-n3",
    "graph, link.cut.one_way, n3→n1, cut n3->n1",
    "graph, link.heal.one_way, n3→n1, heal n3->n1"
  })
  void labelOfAControlIsItsStepInEveryLanguage(String area, String key, String subject, String step)
      throws StoryException {
    var texts = Texts.of(area.equals("shell") ? LabWindow.class : GraphView.class);
    for (var language : Language.ALL) {
      var label = Language.in(language, () -> texts.get(key, String.valueOf(subject)));

      assertThat(story(label, true).entries()).as(label).isEqualTo(story(step, true).entries());
    }
  }

  @Test
  void lessonsTakeTheSameWords() {
    assertThat(CommandParser.parse("heal all")).isEqualTo(CommandParser.parse("heal everything"));
    assertThat(CommandParser.parse("Partition n1 | n2"))
        .isEqualTo(CommandParser.parse("split n1 | n2"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          heal n2 ! ‘heal all’
          round 3 ! ‘round’
          remove milk ! ‘remove milk at n1’
          Set faults of n1–n2 ! ‘faults n1-n2
          Mute n2 ! ‘cut n1->n2
          Partition halves ! ‘split n1 n2 | n3’
          Partition → Halves ! ‘split n1 n2 | n3’
          Concurrent + ! ‘together
          3 nodes ! ‘nodes 5’
          n1 crashes ! ‘crash n1’
          Receive m7 at n2 ! ‘Receive m7 at n2’
          """)
  void refusalShowsTheWayThatWorks(String typed, String hint) {
    assertThatThrownBy(() -> Story.parse(typed)).hasMessageContaining(hint);
  }

  @Test
  void everyExampleIsValid() throws StoryException {
    for (var example : Usage.EXAMPLES) {
      var before =
          example.contains("m1") ? "n1+1>m1; " : example.contains("->") ? "manual off; " : "";
      before += example.startsWith("erase") ? "crash n1; " : "";

      assertThat(Story.parse(before + example + "; n2+1").entries()).as(example).isNotEmpty();
    }
  }
}
