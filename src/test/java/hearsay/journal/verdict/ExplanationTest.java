package hearsay.journal.verdict;

import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.verdict.Explanation.Missing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Since when somebody lacks something, and when he last heard from those who have it.
class ExplanationTest {
  /// Entries stand a millisecond apart.
  private static long nanosOf(int position) {
    return position * 1_000_000L;
  }

  private static int next(Story story) {
    return story.entries().size();
  }

  private static Missing onlyLack(Story story) {
    var lacks = Explanation.of(story.snapshot()).missing();
    assertThat(lacks).hasSize(1);
    return lacks.getFirst();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aLackBeginsWithTheFirstOperationNotHeardOf(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).tell("n1", "n2");
    int lastHeard = next(story) - 1;
    int first = next(story);

    story.applied("n1", 1).applied("n1", 1);

    var lack = onlyLack(story);
    assertThat(lack.text()).isEqualTo(VERDICT.text("lacks", "n2", 1, "+2", "n1"));
    assertThat(lack.sinceNanos()).isEqualTo(nanosOf(first));
    assertThat(lack.lastReceivedNanos()).isEqualTo(nanosOf(lastHeard));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whoNeverHeardFromAHolderHasNoLastContact(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3").tell("n3", "n2").tell("n3", "n1");

    story.click("n1", 1);

    var lack = onlyLack(story);
    assertThat(lack.nodes()).containsExactly("n2", "n3");
    assertThat(lack.lastReceivedNanos()).isNull();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void anybodyWhoHoldsItCounts(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3").tell("n2", "n3");
    int lastHeard = next(story) - 1;

    story.click("n1", 1).tell("n1", "n2");

    var lack = onlyLack(story);
    assertThat(lack.text()).isEqualTo(VERDICT.text("lacks", "n3", 1, "+1", "n1"));
    assertThat(lack.lastReceivedNanos()).isEqualTo(nanosOf(lastHeard));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aLackOlderThanWhatIsKeptBeganNobodyKnowsWhen(Rule rule) {
    var story = Story.of(rule, "n1", "n2");
    for (int i = 0; i <= OperationLedger.MAX_RECENT; i++) {
      story.applied("n1", 1);
    }

    assertThat(onlyLack(story).sinceNanos()).isNull();
    assertThat(story.snapshot().operations().recent()).hasSize(OperationLedger.MAX_RECENT);
  }

  @Test
  void aLackOfTwoIncarnationsBeganWithTheOlder() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3");
    int first = next(story);
    story.applied("n1", 1).tell("n1", "n3").crash("n1").start("n1").applied("n1", 1);

    var lack =
        Explanation.of(story.snapshot()).missing().stream()
            .filter(candidate -> candidate.nodes().contains("n2"))
            .findFirst()
            .orElseThrow();

    assertThat(lack.text()).isEqualTo(VERDICT.text("lacks", "n2", 1, "+2", "n1"));
    assertThat(lack.sinceNanos()).isEqualTo(nanosOf(first));
  }
}
