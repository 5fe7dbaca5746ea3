package hearsay.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class QuorumCheckerTest {
  private final QuorumChecker checker = new QuorumChecker(3, new InvariantChecker(true));

  private static void assertViolates(Invariant expected, Runnable check) {
    assertThatThrownBy(check::run)
        .isInstanceOfSatisfying(
            InvariantChecker.ViolationException.class,
            found -> assertThat(found.invariant).isEqualTo(expected));
  }

  @Test
  void aConfirmedWriteMayBeLostOnlyWithItsWholeQuorum() {
    checker.writeConfirmed(checker.tick(), 1, 2);
    checker.stateLost("n1");
    assertViolates(Invariant.QUORUM_WRITE, () -> checker.checkConverged(0));

    checker.stateLost("n2");
    checker.checkConverged(0);
  }

  @Test
  void aReadMayBeStaleOnlyIfNoIntactReplicaIsInBothQuorums() {
    checker.writeConfirmed(checker.tick(), 1, 2);
    assertThat(checker.checkRead(checker.tick(), 0, 1, false)).isTrue();
    assertViolates(Invariant.QUORUM_READ, () -> checker.checkRead(checker.tick(), 0, 2, false));

    checker.stateLost("n1");
    assertThat(checker.checkRead(checker.tick(), 0, 2, false)).isTrue();
  }

  @Test
  void onlyLinearizableReadsMustNotGoBackwards() {
    checker.writeStarted(checker.tick(), 1);
    checker.checkRead(checker.tick(), 1, 2, true);

    assertThat(checker.checkRead(checker.tick(), 0, 2, false)).isFalse();
    assertViolates(Invariant.LINEARIZABILITY, () -> checker.checkRead(checker.tick(), 0, 2, true));
  }
}
