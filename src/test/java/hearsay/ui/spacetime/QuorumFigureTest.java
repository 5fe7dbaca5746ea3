package hearsay.ui.spacetime;

import static hearsay.base.text.Wording.EVENTS;
import static hearsay.base.text.Wording.SPACETIME;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.RowOrder;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.EventLabels;
import hearsay.ui.spacetime.OffscreenDiagramView.DisplayOptions;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.Labelling;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The arrows of requests, and of messages that do not arrive.
class QuorumFigureTest {
  private static final String TWO_READS =
      "nodes 3; consistency write 3 read 2; n1+1; read at n1; m2>n2 m3>n1; read at n3; m5>n2 m6>n3";

  private static DiagramFrame onScreen(Recording session) {
    return OffscreenDiagramView.whole(session, Labelling.NONE, 0, 0);
  }

  private static boolean isStub(DiagramFrame frame, DiagramFrame.ArrowShape arrow) {
    return arrow.x2() - arrow.x1() < 6 * frame.plot().em()
        && Math.abs(arrow.y2() - arrow.y1()) < 0.8 * frame.lanes().pitch();
  }

  @Test
  void arrowsSayWhatTheyAreAndThoseThatDoNotArriveAreStubs() throws Exception {
    var session = Figures.record(Rule.PN, TWO_READS);

    for (var frame : List.of(onScreen(session), Figures.frame(session, EventLabels.STATE, true))) {
      assertThat(Figures.texts(frame))
          .containsOnlyOnce(
              "m1: " + EVENTS.text("arrow.write") + "\n" + SPACETIME.text("arrow.to", "n2, n3"),
              "m2: " + EVENTS.text("arrow.read"),
              "m3: " + EVENTS.text("arrow.reply"),
              "m4: " + EVENTS.text("arrow.read_repair") + "\n" + SPACETIME.text("arrow.to", "n2"));
      assertThat(frame.arrows())
          .filteredOn(it -> !it.outcome().isDelivered())
          .hasSize(5)
          .allMatch(it -> isStub(frame, it) && it.outcome() != Arrow.Outcome.LOST);
      assertThat(frame.hasCrossedBox()).isFalse();
    }
  }

  @Test
  void aStubIsCrossedOutOnlyOnceItsMessageIsLost() throws Exception {
    var session =
        Figures.record(Rule.PN, "nodes 2; consistency write 2 read 1; n1+1; n2=a; cut n1-n2");
    var journal = session.journal();
    var view =
        new OffscreenDiagramView(
            journal,
            RowOrder.DEFAULT,
            List.of(),
            0,
            journal.end(),
            DisplayOptions.DEFAULT,
            false,
            0,
            0);
    var lost = view.frame(journal.end()).arrows().getFirst();

    assertThat(lost.outcome()).isEqualTo(Arrow.Outcome.LOST);
    assertThat(view.frame(lost.arrow().endPosition()).arrows().getFirst().outcome())
        .isEqualTo(Arrow.Outcome.IN_FLIGHT);
  }

  @Test
  void anotherWaitingMessageReachesThePresentOnScreenButIsAStubInPrint() throws Exception {
    var session = Figures.record(Rule.PN, "n1+1>m1 n2+1 n2+1 n2+1 n2+1; keep m1");
    var screen = onScreen(session);
    var print = Figures.frame(session, EventLabels.NONE);

    assertThat(screen.arrows().getFirst().x2()).isGreaterThan(screen.events().getLast().x());
    assertThat(print.arrows()).singleElement().matches(it -> isStub(print, it));
  }
}
