package hearsay.journal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.Update;
import hearsay.journal.CartJournal;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CartVerdictTest {
  private static final Texts TEXTS = Texts.of(Verdict.class, "cart");

  @ParameterizedTest
  @CsvSource({
    "LWW,      n1+milk n2+eggs,               eggs,      milk, ''",
    "SIBLINGS, n1+milk n2+eggs,               eggs milk, '',   ''",
    "LWW,      n1+milk n1>n2 n1-milk n2+eggs, eggs milk, '',   milk",
    "SIBLINGS, n1+milk n1>n2 n1-milk n2+eggs, eggs milk, '',   milk",
    "OR_SET,   n1+milk n1>n2 n1-milk n2+eggs, eggs,      '',   ''",
    "LWW,      n1+milk n1>n2 n2+milk n1-milk, '',        milk, ''",
    "OR_SET,   n1+milk n1>n2 n2+milk n1-milk, milk,      '',   ''",
    "LWW,      n1+milk n1-milk n1+milk,       milk,      '',   ''",
    "OR_SET,   n1+milk n1>n2 n1-milk n2-milk, '',        '',   ''"
  })
  void agreedCartIsComparedWithTheExpectedOne(
      Rule rule, String steps, String shown, String lost, String cameBack) {
    var verdict = new CartJournal(rule, "n1", "n2").play(steps + " n1>n2 n2>n1").verdict();

    boolean isExpected = lost.isEmpty() && cameBack.isEmpty();
    assertThat(verdict)
        .isEqualTo(
            isExpected
                ? new Verdict.CartConverged(2, items(shown))
                : new Verdict.CartAnomaly(items(shown), items(lost), items(cameBack), Set.of()));
    assertThat(verdict.isConverged()).isEqualTo(isExpected);
  }

  @Test
  void anomalyTextNamesTheItems() {
    var milk = Item.MILK.label().text();
    var eggs = Item.EGGS.label().text();

    assertThat(new Verdict.CartAnomaly(Set.of(), items("eggs"), Set.of(), Set.of()).text())
        .isEqualTo(TEXTS.get("lost", eggs, 2));
    assertThat(new Verdict.CartAnomaly(items("milk"), Set.of(), items("milk"), Set.of()).text())
        .isEqualTo(TEXTS.get("back", "", 1, milk, 1));
    assertThat(
            new Verdict.CartAnomaly(items("milk"), items("eggs"), items("milk"), Set.of()).text())
        .isEqualTo(TEXTS.get("both", eggs, 2, milk, 1));
  }

  @Test
  void slowClockLosesAWriteWithoutAPartition() {
    var run =
        new CartJournal(Rule.LWW, "n1", "n2")
            .happens(new JournalEvent.ClockChanged("n2", -10_000))
            .play("n1+milk n1>n2 n2+eggs n2>n1");

    assertThat(run.verdict())
        .isEqualTo(new Verdict.CartAnomaly(items("milk"), items("eggs"), Set.of(), Set.of()));
  }

  @Test
  void equalCartsAreStillSpreadingWhileAnUpdateIsUnseen() {
    var run = new CartJournal(Rule.OR_SET, "n1", "n2").play("n1+milk n1-milk");

    assertThat(run.verdict()).isEqualTo(new Verdict.Spreading(1, 2));
    assertThat(Explanation.of(run.snapshot()).missing())
        .singleElement()
        .extracting(Explanation.Missing::text)
        .isEqualTo(
            TEXTS.get(
                "unseen",
                "n2",
                1,
                "n1",
                CartNames.operations(
                    run.snapshot()
                        .cartLedger()
                        .between(PnCounter.empty(), run.state("n1").history()))));
    assertThat(run.cut("n1", "n2").verdict()).isInstanceOf(Verdict.Partitioned.class);
  }

  @Test
  void updateLostInACrashIsNotBlamedOnTheRule() {
    var run = new CartJournal(Rule.OR_SET, "n1", "n2").play("n1+milk n1>n2 n1-milk");

    run.crash("n1").restart("n1").play("n1+eggs n1>n2 n2>n1");

    assertThat(run.verdict())
        .isInstanceOfSatisfying(
            Verdict.CartLostWithCrash.class,
            verdict -> {
              assertThat(verdict.items()).isEqualTo(items("milk eggs"));
              assertThat(verdict.updates())
                  .extracting(Update::operation)
                  .containsExactly(new Operation.Remove(Item.MILK));
            });
    assertThat(run.snapshot().nodes().get("n1").lost()).isEqualTo(new Tally(1, 0));
  }

  @Test
  void updateInFlightSurvivesTheCrashOfItsNode() {
    var run = new CartJournal(Rule.OR_SET, "n1", "n2").play("n1+milk");
    var frame = run.send("n1", "n2");

    assertThat(run.crash("n1").verdict()).isEqualTo(new Verdict.Spreading(0, 1));
    assertThat(run.deliver(frame).verdict()).isEqualTo(new Verdict.CartConverged(1, items("milk")));
  }

  @Test
  void sameUpdatesWithDifferentStatesHaveDiverged() {
    var run = new CartJournal(Rule.OR_SET, "n1", "n2").play("n1+milk n1>n2");
    var right = run.state("n2");
    var wrong = new CartState(Rule.OR_SET, right.history(), "other", right.view());
    var node = run.snapshot().nodes().get("n2");

    run.happens(new JournalEvent.NodeStarted("n2", node.address(), node.actor(), wrong, false));

    assertThat(run.verdict()).isEqualTo(new Verdict.CartDiverged());
  }

  @Test
  void forkKeepsTheUpdatesThatTheVerdictNeeds() {
    var run = new CartJournal(Rule.SIBLINGS, "n1", "n2").play("n1+milk n1>n2 n1-milk");

    run.fork().play("n2+eggs n1>n2 n2>n1");

    assertThat(run.verdict())
        .isEqualTo(new Verdict.CartAnomaly(items("eggs milk"), Set.of(), items("milk"), Set.of()));
  }

  private static Set<Item> items(String names) {
    return Item.setOf(
        Stream.of(names.split(" ", -1)).flatMap(name -> Item.parse(name).stream()).toList());
  }
}
