package hearsay.journal.spread;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.Answers;
import hearsay.journal.CustomJournal;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

class CustomCounterRumourTest {
  @Test
  void updateIsFollowedWhereTheRuleIgnoresItButNotWhereTheMergeFails() {
    var run = CustomJournal.counter(BigInteger::max, "n1", "n2", "n3", "n4").play("n1-1");
    long position = run.entries().size() - 1;
    var journal = run.play("n1>n2 n2>n3 n2!n4").journal();

    var rumour = Answers.rumour(journal, position, journal.end()).orElseThrow();

    assertThat(run.state("n3").asCounter().value()).isZero();
    assertThat(rumour.receipts()).containsOnlyKeys("n1", "n2", "n3");
  }
}
