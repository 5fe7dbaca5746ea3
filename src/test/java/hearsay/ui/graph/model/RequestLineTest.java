package hearsay.ui.graph.model;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.clock.Pace;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.JournalEvent;
import hearsay.story.Stories;
import hearsay.ui.graph.model.CardModel.LineKind;
import hearsay.ui.model.narration.Badge;
import hearsay.ui.model.narration.StatusFollower;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the line below a card that tells of a request.
class RequestLineTest {
  private static final PnCounter ONE = PnCounter.of(new ActorId("n3", 1), new Tally(1, 0));

  private long nowNanos;
  private final Journal journal = new Journal(() -> nowNanos);

  @BeforeEach
  void startInManualMode() throws Exception {
    var story = Stories.record(Rule.PN, "nodes 3").journal();
    story.read(0, Integer.MAX_VALUE).forEach(entry -> journal.append(entry.event()));
  }

  @Test
  void readThatReturnsAnOlderValueThanAnEarlierReadIsAWarning() {
    start(1, "n1");
    end(1, "n1", ONE);
    start(2, "n2");
    end(2, "n2", PnCounter.empty());

    assertThat(CardLine.of(badge("n1")).kind()).isEqualTo(LineKind.EARLIER);
    assertThat(CardLine.of(badge("n2")).kind()).isEqualTo(LineKind.WARNING);
  }

  @ParameterizedTest
  @CsvSource({"read at n2, false", "n2+1, true"})
  void readStaysProminentBesideFurtherReads(String next, boolean isFaded) throws Exception {
    var run =
        Stories.record(
                Rule.PN, "nodes 3; consistency majority; manual off; n3+1; read at n1; " + next)
            .journal();

    assertThat(StatusFollower.at(run, run.end(), Optional.empty()).badges().get("n1").isFaded())
        .isEqualTo(isFaded);
  }

  @Test
  void overlappingReadsMayReturnValuesInAnyOrder() {
    start(1, "n1");
    start(2, "n2");
    end(1, "n1", ONE);
    end(2, "n2", PnCounter.empty());

    assertThat(CardLine.of(badge("n2")).kind()).isEqualTo(LineKind.CONFIRMED);
  }

  @Test
  void timeRunsOutOnlyOutsideManualMode() {
    long quarter = new Pace(journal.latest().hopNanos()).requestTimeoutNanos() / 4;
    start(1, "n1");
    assertThat(timeLeft()).isZero();
    nowNanos += 9 * quarter;

    journal.append(new JournalEvent.DeliveryChanged(false));
    assertThat(timeLeft()).isEqualTo(1);
    nowNanos += quarter;
    assertThat(timeLeft()).isEqualTo(0.75);

    journal.append(new JournalEvent.DeliveryChanged(true));
    nowNanos += 9 * quarter;
    journal.append(new JournalEvent.DeliveryChanged(false));
    nowNanos += quarter;
    assertThat(timeLeft()).isEqualTo(0.5);
  }

  private double timeLeft() {
    return badge("n1").timeLeft(journal.latest(), nowNanos);
  }

  private Badge badge(String node) {
    return requireNonNull(
        StatusFollower.at(journal, journal.end(), Optional.empty()).badges().get(node));
  }

  private void start(long id, String node) {
    journal.append(new JournalEvent.RequestStarted(read(id, node, Status.WAITING, null)));
  }

  private void end(long id, String node, PnCounter result) {
    journal.append(new JournalEvent.RequestEnded(read(id, node, Status.CONFIRMED, result)));
  }

  private static ClientRequest read(
      long id, String node, Status status, @Nullable PnCounter state) {
    return new ClientRequest(id, node, new ClientRequest.Read(), status, 1, 2, state);
  }
}
