package hearsay.ui.spacetime;

import static hearsay.base.text.Wording.EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.EventLabels;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramFrame.EventShape;
import hearsay.ui.spacetime.layout.DiagramLabel;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A figure with empty boxes can be filled in by hand, and gives nothing away.
class BlankFigureTest {
  /// Under causal order, n3 buffers m2, releases it and discards its duplicate.
  private static final String OVERTAKEN = "n1+1>m1 m1>n2 n2-1>m2 m2>n3 m1>n3 m2>n3 n3+1>m3 m3>n1";

  private static String svg(DiagramFrame frame) {
    var svg = new SvgSurface(frame.plot().width(), frame.plot().height(), "");
    DiagramPainter.paint(svg, frame, Palette.of(false));
    // The messages of a broadcast are sent, and therefore drawn, in any order.
    return String.join("\n", svg.document().lines().sorted().toList());
  }

  private static List<DiagramLabel> boxes(Recording session, EventLabels kind) {
    return Figures.frame(session, kind, true).labels().stream()
        .filter(DiagramLabel::isOfEvent)
        .toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"STATE", "VERSION", "DETAIL", "BOXES"})
  void theQuestionIsTheSameWhateverTheBufferDoes(EventLabels kind) throws Exception {
    var causal = Figures.frame(Figures.record(Rule.OPERATIONS_CAUSAL, OVERTAKEN), kind, true);
    var unordered = Figures.frame(Figures.record(Rule.OPERATIONS_ARRIVAL, OVERTAKEN), kind, true);

    assertThat(svg(causal)).isEqualTo(svg(unordered)).doesNotContain(", 0");
  }

  @Test
  void anIgnoredMessageLooksLikeAnyOther() throws Exception {
    var story = "n1+1>m1 n2+1 n2+1 m1>n2";

    assertThat(svg(Figures.frame(Figures.record(Rule.VERSIONED, story), EventLabels.STATE, true)))
        .isEqualTo(svg(Figures.frame(Figures.record(Rule.PN, story), EventLabels.STATE, true)));
  }

  @Test
  void onlyClocksHaveABoxForADeliveryFromTheBuffer() throws Exception {
    var session = Figures.record(Rule.OPERATIONS_CAUSAL, OVERTAKEN);

    assertThat(boxes(session, EventLabels.DETAIL)).hasSize(8);
    assertThat(boxes(session, EventLabels.LAMPORT)).hasSize(9);
    assertThat(svg(Figures.frame(session, EventLabels.LAMPORT, true)))
        .doesNotContain(EVENTS.text("mark.buffered", "m2"), EVENTS.text("mark.discarded"));
  }

  @ParameterizedTest
  @EnumSource(names = {"STATE", "LAMPORT", "VECTOR", "VERSION", "DETAIL"})
  void boxesAreAlikeAndSevenMillimetresHighWhereTheSolutionHasItsLabels(EventLabels kind)
      throws Exception {
    var session = Figures.record(Rule.SIBLINGS, "n1+milk n1>n2 n1+bread n2+eggs n1>n3 n2>n3");
    var question = Figures.frame(session, kind, true);
    var boxes = boxes(session, kind);

    assertThat(boxes).hasSize(9).allMatch(it -> it.width() == boxes.getFirst().width());
    assertThat(boxes).allMatch(it -> it.height() * 150 / question.plot().width() >= 7);
    assertThat(question.events().stream().map(EventShape::x))
        .isEqualTo(Figures.frame(session, kind).events().stream().map(EventShape::x).toList());
  }

  @Test
  void anArrowHasItsAmountOnlyWhereThatDecidesTheAnswer() throws Exception {
    var session = Figures.record(Rule.OPERATIONS_FIFO, "n1+7>m1 m1>n2");

    assertThat(Figures.texts(Figures.frame(session, EventLabels.STATE, true))).contains("m1: +7");
    assertThat(Figures.texts(Figures.frame(session, EventLabels.VERSION, true))).contains("m1");
  }

  @Test
  void aWriteHasItsTimestampOnlyWhereThatDecidesTheAnswer() throws Exception {
    var story = "n1+milk@20 n2+eggs@10 n2>n1";
    var session = Figures.record(Rule.LWW, story);

    assertThat(svg(Figures.frame(session, EventLabels.STATE, true)))
        .contains("0:00.020", "0:00.010");
    assertThat(svg(Figures.frame(session, EventLabels.VECTOR, true))).doesNotContain("0:00");
    assertThat(svg(Figures.frame(Figures.record(Rule.OR_SET, story), EventLabels.STATE, true)))
        .doesNotContain("0:00");
  }

  @Test
  void aBoxDoesNotTellThatAnItemIsLost() throws Exception {
    var story = "n1+milk n2+eggs n1>n2";

    assertThat(boxes(Figures.record(Rule.LWW, story), EventLabels.STATE).getFirst().width())
        .isEqualTo(boxes(Figures.record(Rule.OR_SET, story), EventLabels.STATE).getFirst().width());
  }

  @Test
  void aBoxSuitsItsLabel() throws Exception {
    var session = Figures.record(Rule.PN, OVERTAKEN);

    assertThat(boxes(session, EventLabels.LAMPORT).getFirst().width())
        .isLessThan(0.6 * boxes(session, EventLabels.VECTOR).getFirst().width());
  }
}
