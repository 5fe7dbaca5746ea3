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
import hearsay.journal.sides.Seat;
import hearsay.journal.text.SideNames;
import hearsay.run.PlayedStory;
import java.math.BigInteger;
import java.util.List;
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
    assertThat(table(story)).isEmpty();
    story.tell("n3", "n1");
    assertThat(rows(story)).containsExactly("(1) [2] = 3", "[2] (0) = 2", "[2] [2] = 4");
    assertThat(table(story).orElseThrow().text())
        .contains("max(1, 2) = 2", "max(2, 0) = 2", "2 + 2 = 4");
  }

  @Test
  void rowsHaveTheNamesAndIndexesOfTheSidesBeforeTheHeal() {
    var story = Merges.diverged();
    var before = story.snapshot();
    var sides = table(Merges.merged(healAll(story))).orElseThrow().sides();
    assertThat(sides)
        .map(Row::name)
        .isEqualTo(before.groups().stream().map(it -> SideNames.title(before, it)).toList());
    assertThat(sides).map(Row::side).isEqualTo(before.seats().stream().map(Seat::index).toList());
  }

  private static List<Row> sides(String story) {
    return table(PlayedStory.of(story.replaceFirst(";", "; manual off;"))).orElseThrow().sides();
  }

  @Test
  void rowsStandInTheOrderOfTheIslandsAndListTheirNodes() {
    assertThat(sides("nodes 5; split n2 n3 | n1 n4 n5; n1+1; heal all"))
        .map(Row::nodes)
        .containsExactly("n2, n3", "n1, n4, n5");
  }

  @Test
  void aLargeSideHasRangesOfNodesOrElseTheirNumber() {
    assertThat(sides("nodes 9; split n1 n5 n6 n7 n8 n9 | n2 n3 n4; n1+1; heal all"))
        .map(Row::nodes)
        .containsExactly("n1, n5…n9", "n2, n3, n4");
    assertThat(sides("nodes 12; split n1 n3 n5 n7 n9 n11 | n2 n4 n6 n8 n10 n12; n1+1; heal all"))
        .map(Row::nodes)
        .containsOnly(TEXTS.get("nodes", 6));
  }

  @Test
  void aSideOfOneNamedNodeHasTheTitleOfItsIsland() {
    var texts = Texts.of(SideNames.class);
    assertThat(sides("names Ana Ben Cem; split Ana | Ben Cem; Ana+1; heal all"))
        .map(Row::label)
        .containsExactly(texts.get("side", "A") + " (Ana)", texts.get("side", "B") + " (Ben, Cem)");
  }

  @Test
  void sidesThatJoinWhileThePartitionLastsAreNamedByTheirNodes() {
    assertThat(sides("nodes 4; isolate n1; n1+1; cut n2-n3, n2-n4; heal n1-n2"))
        .map(Row::label)
        .containsExactlyInAnyOrder("n1", "n2");
    var ofFive = Merges.heal(isolated(Rule.PN, 1, 1, 1, 1, 1), "n4", "n5");
    assertThat(table(ofFive.tell("n4", "n5")).orElseThrow().sides())
        .map(Row::label)
        .containsExactly("n5", "n4");
  }

  @Test
  void aSideThatHadEverythingIsNoResultUntilTheOtherHasIt() {
    var story = healAll(Story.of(Rule.PN, "n1", "n2").cut("n1", "n2").click("n1", 1));
    assertThat(table(story)).isEmpty();
    assertThat(rows(story.tell("n1", "n2"))).endsWith("[1] = 1");
  }

  @Test
  void theResultNeedsTheStatesOfAllSides() {
    var story = healAll(isolated(Rule.PN, 1, 2, 3)).tell("n1", "n2");
    assertThat(table(story)).isEmpty();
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
  void summedDecrementsFollowTheIncrements() {
    var story =
        PlayedStory.of(
            "nodes 7; manual off; isolate n7; n1-1; n2+1; n3+1; n4+1; n5+1; n6-1; n7+1; wait; heal"
                + " all");
    assertThat(table(story).orElseThrow().columns())
        .map(Column::isSubtracted)
        .isSorted()
        .contains(true);
  }

  @Test
  void theHighestVersionWinsAndTheOtherSidesUpdatesAreLost() {
    var story = Merges.versioned();
    assertThat(rows(story.tell("n1", "n2")))
        .containsExactly(
            "[version 3] <n1 +3> = value 3",
            "(version 1) !n2 +1 lost = value 1",
            "!value 3, should be 4 =");
  }

  @Test
  void aTieHasNoWinnerAndMarksBothWriters() {
    var story = healAll(isolated(Rule.VERSIONED, 1, 1));
    assertThat(rows(story))
        .containsExactly(
            "version 1 <n1 +1> = value 1",
            "version 1 <n2 +1> = value 1",
            "!value 1, should be 2 =");
    assertThat(table(story).orElseThrow().note()).isEqualTo(TEXTS.get("note.tied"));
  }

  @Test
  void aTieWithDifferentValuesHasNoMergedValueAndLeavesNothingToWaitFor() {
    var story = isolated(Rule.VERSIONED, 2, 1).click("n2", -1);
    var before = story.snapshot();
    var merge = Merge.between(before, healAll(story).snapshot()).orElseThrow();
    assertThat(merge.isComplete()).isTrue();
    assertThat(MergeTable.of(merge).note()).isEqualTo(TEXTS.get("note.stuck"));
    assertThat(rows(story)).endsWith("!value should be 2 =");
  }

  @Test
  void theExpectedValueLeavesOutASideThatIsStillCutOff() {
    var story = Merges.heal(isolated(Rule.VERSIONED, 1, 1, 5), "n1", "n2");
    assertThat(rows(story)).endsWith("!value 1, should be 2 =");
  }

  @Test
  void anOlderVersionWithoutUpdatesOfItsOwnLosesNothing() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n2", 1).tell("n2", "n1");
    healAll(story.cut("n1", "n2").click("n1", 1)).tell("n1", "n2");
    assertThat(rows(story)).contains("(version 1) = value 1").endsWith("= value 2");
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
    assertThat(table.result().orElseThrow().value()).isEqualTo(TEXTS.get("value", 2));
    assertThat(table.text()).doesNotContain("\n", "\u001b");
  }

  @Test
  void aRuleFileWhoseNodesReachDifferentResultsHasOnlyANote() {
    assertThat(table(custom(BigInteger::add).play("n1>n2 n2>n1").journal()))
        .contains(MergeTable.ofNote(TEXTS.get("note.different")));
  }

  private static CustomJournal custom(BinaryOperator<BigInteger> merge) {
    var run = CustomJournal.counter(merge, "n1", "n2").cut("n1", "n2").play("n1+1 n2+2");
    Merges.healing().forEach(run::happens);
    return run;
  }

  @Test
  void equalStatesAndFiveSidesHaveNoTable() {
    assertThat(table(healAll(Story.of(Rule.PN, "n1", "n2").cut("n1", "n2")))).isEmpty();
    var versioned = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).tell("n1", "n2");
    assertThat(table(healAll(versioned.cut("n1", "n2")))).isEmpty();
    assertThat(table(Merges.merged(healAll(isolated(Rule.PN, 1, 1, 1, 1, 1))))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"ADDITION", "SUMS", "CLOCK", "SILENCE"})
  void anInjectedBugInReplicationHasNoTable(InjectedBug bug) {
    var story = Story.mistaken(bug, "n1", "n2").cut("n1", "n2").click("n1", 1);
    assertThat(rows(healAll(story).tell("n1", "n2"))).isEmpty();
  }

  @Test
  void aSideNeedsOneNodeThatHasAllItsUpdates() {
    assertThat(rows(Merges.merged(healAll(Merges.diverged().click("n1", 1)))))
        .contains("[3] (0) = 3");
    assertThat(table(Merges.merged(healAll(Merges.diverged().click("n1", 1).click("n2", 1)))))
        .isEmpty();
    var versioned = Story.of(Rule.VERSIONED, "n1", "n2", "n3");
    versioned.partition(Set.of("n1", "n2"), Set.of("n3")).click("n1", 2).click("n2", 1);
    assertThat(table(Merges.merged(healAll(versioned)))).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void anUpdateFromOutsideTheSidesRemovesTheTable(Rule rule) {
    var story = isolated(rule, 1, 2, 3).heal("n3", "n1");
    Merges.step(story, new Step.Heal(Set.of()), () -> {});
    assertThat(table(Merges.heal(story, "n1", "n2").tell("n2", "n1"))).isPresent();
    assertThat(table(story.tell("n3", "n1"))).isEmpty();
  }
}
