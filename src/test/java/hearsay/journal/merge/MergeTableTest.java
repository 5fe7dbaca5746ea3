package hearsay.journal.merge;

import static hearsay.journal.merge.Merges.healAll;
import static hearsay.journal.merge.Merges.isolated;
import static hearsay.journal.merge.Merges.rows;
import static hearsay.journal.merge.Merges.table;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.CustomJournal;
import hearsay.journal.Story;
import hearsay.journal.event.Step;
import hearsay.journal.merge.MergeTable.Cell;
import hearsay.journal.merge.MergeTable.Column;
import hearsay.journal.merge.MergeTable.Fate;
import hearsay.journal.merge.MergeTable.Row;
import hearsay.journal.text.SideNames;
import hearsay.run.PlayedStory;
import java.math.BigInteger;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MergeTableTest {
  private static final Texts TEXTS = Texts.of(MergeTable.class);

  @Test
  void theMaximumAppearsOnlyWhenANodeHasMerged() {
    var story = healAll(Merges.diverged());
    assertThat(rows(story)).containsExactly("2 0 = 2", "1 2 = 3", "_ _ =");
    assertThat(table(story).orElseThrow().text()).doesNotContain("max(", "4");
    story.tell("n3", "n1");
    assertThat(rows(story)).containsExactly("[2] (0) = 2", "(1) [2] = 3", "[2] [2] = 4");
    assertThat(table(story).orElseThrow().text())
        .contains("max(2, 1) = 2", "max(0, 2) = 2", "2 + 2 = 4");
  }

  @Test
  void rowsHaveTheNamesAndIndexesOfTheSidesBeforeTheHeal() {
    var story = Merges.diverged();
    var before = story.snapshot();
    var sides = table(healAll(story)).orElseThrow().sides();
    assertThat(sides)
        .map(Row::name)
        .isEqualTo(before.groups().stream().map(it -> SideNames.title(before, it)).toList());
    assertThat(sides).map(Row::side).containsExactly(0, 1);
  }

  @Test
  void aSideOfOneNamedNodeHasItsName() {
    var journal = PlayedStory.of("names Ana Ben Cem; split Ana | Ben Cem; Ana+1; heal all");

    assertThat(new MergeHistory(journal).at(journal.latest()).table().orElseThrow().sides())
        .map(Row::name)
        .containsExactlyInAnyOrder("Ana", Texts.of(SideNames.class).get("side", "B"));
  }

  @Test
  void aSideThatHadEverythingIsNoResultUntilTheOtherHasIt() {
    var story = healAll(Story.of(Rule.PN, "n1", "n2").cut("n1", "n2").click("n1", 1));
    assertThat(rows(story)).endsWith("_ =");
    assertThat(rows(story.tell("n1", "n2"))).endsWith("[1] = 1");
  }

  @Test
  void cellsOfSeveralSidesArriveOneByOne() {
    var story = healAll(isolated(Rule.PN, 1, 2, 3)).tell("n1", "n2");
    assertThat(rows(story)).hasSize(4).endsWith("[1] [2] _ =");
    assertThat(rows(story.tell("n2", "n3"))).endsWith("[1] [2] [3] = 6");
  }

  @Test
  void decrementsHaveTheirOwnColumnAndEqualCountsHaveNoWinner() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 3).tell("n1", "n2").cut("n1", "n2");
    healAll(story.click("n1", -1)).tell("n1", "n2");
    assertThat(rows(story)).containsExactly("3 [1] = 2", "3 (0) = 3", "[3] [1] = 2");
    var table = table(story).orElseThrow();
    assertThat(table.columns()).map(Column::isSubtracted).containsExactly(false, true);
    assertThat(table.text()).contains("3 − 1 = 2");
  }

  @Test
  void entriesInWhichOneSideLeadsShareAColumnIfThereAreTooMany() {
    var story = Merges.manyEntries().tell("n1", "n7");
    assertThat(rows(story))
        .containsExactlyInAnyOrder("[21] (0) (0) = 21", "(0) [45] [1] = 44", "[21] [45] [1] = 65");
    assertThat(table(story).orElseThrow().columns())
        .map(Column::label)
        .containsExactly(TEXTS.get("entries", 6), TEXTS.get("entries", 5), "n12");
  }

  @Test
  void theHighestVersionWinsAndTheOtherSidesUpdatesAreLost() {
    var story = Merges.versioned();
    assertThat(rows(story)).containsExactly("version 3 = value 3", "version 1 = value 1", "=");
    assertThat(rows(story.tell("n1", "n2")))
        .containsExactly(
            "[version 3] = value 3", "(version 1) !+1 lost = value 1", "[version 3] = value 3");
  }

  @Test
  void anOlderVersionWithoutUpdatesOfItsOwnLosesNothing() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n2", 1).tell("n2", "n1");
    healAll(story.cut("n1", "n2").click("n1", 1)).tell("n1", "n2");
    assertThat(rows(story)).contains("(version 1) = value 1");
  }

  @Test
  void cartsShowWhichOfTheirPartsTheResultKeeps() {
    assertThat(rows(table(Merges.cart(Rule.OR_SET).play("n1>n2").journal())))
        .containsExactly(
            "seen (n1:2) = empty",
            "(milk n1·1) [eggs n2·1] seen (n1:1 n2:1) = milk, eggs",
            "[eggs n2·1] seen (n1:2 n2:1) = eggs");
    assertThat(rows(table(Merges.cart(Rule.SIBLINGS).play("n1>n2").journal())))
        .endsWith("[empty (n1:2)] [milk, eggs (n1:1 n2:1)] = milk, eggs");
    var lastWriter = table(Merges.cart(Rule.LWW).play("n2>n1").journal()).orElseThrow();
    assertThat(lastWriter.sides())
        .flatMap(Row::cells)
        .map(Cell::fate)
        .containsExactly(Fate.DROPPED, Fate.KEPT);
  }

  @Test
  void aRuleFileShowsWhatItsNodesReachedEvenIfThatIsWrong() {
    var table = table(custom(BigInteger::max).play("n1>n2 n2>n1").journal()).orElseThrow();
    assertThat(table.sides())
        .map(Row::value)
        .containsExactly(TEXTS.get("value", 1), TEXTS.get("value", 2));
    assertThat(table.result().value()).isEqualTo(TEXTS.get("value", 2));
    assertThat(table.text()).doesNotContain("\n", "\u001b");
  }

  @Test
  void aRuleFileWhoseNodesReachDifferentResultsHasNoTable() {
    assertThat(table(custom(BigInteger::add).play("n1>n2 n2>n1").journal())).isEmpty();
  }

  private static CustomJournal custom(BinaryOperator<BigInteger> merge) {
    var run = CustomJournal.counter(merge, "n1", "n2").cut("n1", "n2").play("n1+1 n2+2");
    Merges.healing().forEach(run::happens);
    return run;
  }

  @Test
  void equalStatesTiedVersionsAndFiveSidesHaveNoTable() {
    assertThat(table(healAll(Story.of(Rule.PN, "n1", "n2").cut("n1", "n2")))).isEmpty();
    assertThat(table(healAll(isolated(Rule.VERSIONED, 2, 1).click("n2", -1)))).isEmpty();
    assertThat(table(healAll(isolated(Rule.VERSIONED, 2, 1, 1).click("n2", -1)))).isEmpty();
    assertThat(table(healAll(isolated(Rule.PN, 1, 1, 1, 1, 1)))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"ADDITION", "SUMS", "CLOCK", "SILENCE"})
  void anInjectedBugInReplicationHasNoTable(InjectedBug bug) {
    var story = Story.mistaken(bug, "n1", "n2").cut("n1", "n2").click("n1", 1);
    assertThat(table(healAll(story))).isEmpty();
  }

  @Test
  void aSideNeedsOneNodeThatHasAllItsUpdates() {
    assertThat(rows(healAll(Merges.diverged().click("n1", 1)))).startsWith("3 0 = 3");
    assertThat(table(healAll(Merges.diverged().click("n1", 1).click("n2", 1)))).isEmpty();
    var versioned = Story.of(Rule.VERSIONED, "n1", "n2", "n3");
    versioned.partition(Set.of("n1", "n2"), Set.of("n3")).click("n1", 2).click("n2", 1);
    assertThat(table(healAll(versioned))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void anUpdateFromOutsideTheSidesRemovesTheTable(Rule rule) {
    var story = isolated(rule, 1, 2, 3).heal("n3", "n1");
    Merges.step(story, new Step.Heal(Set.of()), () -> {});
    assertThat(table(Merges.heal(story, "n1", "n2"))).isPresent();
    assertThat(table(story.tell("n3", "n1"))).isEmpty();
  }
}
