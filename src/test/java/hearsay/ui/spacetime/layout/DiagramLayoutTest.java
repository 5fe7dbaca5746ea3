package hearsay.ui.spacetime.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.RowOrder;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.Axis;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import hearsay.ui.spacetime.DiagramLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagramLayoutTest {
  private static final double WIDTH = 1_280;
  private static final double HEIGHT = 250;

  private static DiagramIndex index(int nodes, int entries, long seed) {
    var load = new DiagramLoad(nodes, 100_000, seed);
    load.goOn(entries, entries * 1_000_000L);
    return DiagramReader.readAll(load.journal(), load.journal().end());
  }

  private static DiagramFrame frame(DiagramIndex index, Viewport viewport, Selection selection) {
    return DiagramLayout.frame(index, wishes(index, viewport, selection, index.end()));
  }

  private static LayoutRequest wishes(
      DiagramIndex index, Viewport viewport, Selection selection, long position) {
    return wishes(index, viewport, LaneOptions.DEFAULT, selection, position);
  }

  private static LayoutRequest wishes(
      DiagramIndex index,
      Viewport viewport,
      LaneOptions lanes,
      Selection selection,
      long position) {
    return new LayoutRequest(
        WIDTH,
        HEIGHT,
        12,
        viewport,
        FrameFilter.UPDATES,
        lanes,
        position,
        index.nanos(position - 1),
        index.wallMillis(position - 1),
        index.wallMillis(0),
        position < index.end(),
        selection,
        SelectionState.Highlight.NONE,
        Measure.NONE,
        List.of(),
        Labelling.NONE);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void everyArrowThatCrossesTheWindowIsDrawnAndNoOther(long seed) {
    var index = index(5, 3_000, seed);
    var viewport = new Viewport(Axis.TIME, 1e9, 0.5e9, false);

    var drawn = frame(index, viewport, Selection.NONE).arrows();

    var crossing = new ArrayList<Arrow>();
    index.arrows(
        0,
        index.end(),
        arrow -> {
          var end = arrow.isInFlight() ? Double.MAX_VALUE : arrow.endNanos();
          if (FrameFilter.UPDATES.isShown(arrow)
              && arrow.sentNanos() <= viewport.to()
              && end >= viewport.from()) {
            crossing.add(arrow);
          }
        });
    assertThat(drawn.stream().map(DiagramFrame.ArrowShape::arrow))
        .as("seed %d", seed)
        .containsExactlyInAnyOrderElementsOf(crossing);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void nothingIsDrawnOutsideThePlot(long seed) {
    var index = index(12, 3_000, seed);

    var frame = frame(index, new Viewport(Axis.TIME, 1e9, 0.3e9, false), Selection.NONE);

    var plot = frame.plot();
    assertThat(frame.arrows()).isNotEmpty();
    for (var arrow : frame.arrows()) {
      assertThat(List.of(arrow.x1(), arrow.x2()))
          .allMatch(x -> x >= plot.left() - 1e-6 && x <= plot.right() + 1e-6);
      assertThat(List.of(arrow.y1(), arrow.y2()))
          .allMatch(y -> y >= plot.top() - 1e-6 && y <= plot.bottom() + 1e-6);
    }
  }

  /// With a line pinned and the others scrolled, so that some arrows lead below it.
  @ParameterizedTest
  @ValueSource(doubles = {0, 90, 1_000})
  void anArrowToOrFromAHiddenLineHasALooseEndAndOneBetweenHiddenLinesIsNotThere(double scroll) {
    var index = index(8, 3_000, 3);
    var order = new RowOrder(List.of(), Set.of("n7"), Set.of("n2", "n5"));
    var viewport = new Viewport(Axis.TIME, 1e9, 0.3e9, false);
    var lanes = new LaneOptions(order, 4, scroll);

    var frame =
        DiagramLayout.frame(index, wishes(index, viewport, lanes, Selection.NONE, index.end()));

    assertThat(frame.lanes().nodes()).containsExactly("n7", "n1", "n3", "n4", "n6", "n8");
    assertThat(frame.lanes().y(0)).isBetween(frame.plot().top(), frame.lanes().scrollAreaTop());
    assertThat(frame.looseEnds()).isNotEmpty();
    for (var shape : frame.arrows()) {
      var link = shape.arrow().link();
      assertThat(order.hidden().contains(link.from()) && order.hidden().contains(link.to()))
          .isFalse();
      assertThat(shape.hasStart()).isIn(false, !order.hidden().contains(link.from()));
      // No line that scrolls is drawn over a pinned one that it has nothing to do with.
      if (!link.from().equals("n7") && !link.to().equals("n7")) {
        assertThat(Math.min(shape.y1(), shape.y2()))
            .isGreaterThanOrEqualTo(frame.lanes().scrollAreaTop() - 1e-6);
      }
    }
  }

  @Test
  void moreArrowsThanPixelsAreCountedInstead() {
    var index = index(5, 20_000, 1);

    var frame = frame(index, new Viewport(Axis.TIME, 0, 25e9, false), Selection.NONE);

    var shown = new ArrayList<Arrow>();
    index.arrows(
        0,
        index.end(),
        arrow -> shown.addAll(FrameFilter.UPDATES.isShown(arrow) ? List.of(arrow) : List.of()));
    assertThat(frame.arrows()).isEmpty();
    assertThat(frame.density()).isNotNull();
    assertThat(frame.density().frames()).isEqualTo(shown.size());
  }

  @Test
  void theFrameSelectedIsDrawnEvenAmongThousands() {
    var index = index(5, 20_000, 1);
    var some = new ArrayList<Arrow>();
    index.arrows(
        9_000,
        9_100,
        arrow -> some.addAll(FrameFilter.UPDATES.isShown(arrow) ? List.of(arrow) : List.of()));
    var arrow = some.getFirst();
    var selection = new Selection.Frame(arrow.key(), arrow.link(), arrow.sentPosition());

    var frame = frame(index, new Viewport(Axis.TIME, 0, 25e9, false), selection);

    assertThat(frame.arrows()).hasSize(1);
    assertThat(frame.arrows().getFirst().isSelected()).isTrue();
  }

  @Test
  void anArrowIsHitOnItsWayAndNothingIsHitFarFromAll() {
    var index = index(5, 300, 1);
    var frame = frame(index, new Viewport(Axis.TIME, 0.2e9, 0.1e9, false), Selection.NONE);
    var arrow = frame.arrows().getFirst();

    var hit = DiagramHits.at(frame, (arrow.x1() + arrow.x2()) / 2, (arrow.y1() + arrow.y2()) / 2);

    assertThat(hit).isNotNull();
    assertThat(DiagramHits.at(frame, frame.plot().right() + 300, -300)).isNull();
    assertThat(DiagramHits.distance(arrow, arrow.x1(), arrow.y1())).isZero();
  }

  @Test
  void aNameIsHitAsANode() {
    var frame = frame(index(5, 100, 1), new Viewport(Axis.TIME, 0, 1e9, false), Selection.NONE);

    var hit = DiagramHits.at(frame, 5, frame.lanes().y(2));

    assertThat(hit).isNotNull();
    assertThat(hit.selection()).isEqualTo(new Selection.Node("n3"));
  }

  @Test
  void wordsAreNotWrittenOverEachOther() {
    var index = index(12, 3_000, 3);

    var words = frame(index, new Viewport(Axis.TIME, 1e9, 0.5e9, false), Selection.NONE).labels();

    for (var one : words) {
      assertThat(words).noneMatch(other -> other != one && other.overlaps(one));
    }
  }

  @Test
  void aWordIsNotWrittenOverTheMarkOfTheLineAbove() {
    var plot = Plot.of(800, 300, 12, 2);
    var above = crash("n1", 120, 100);
    var below = crash("n2", 100, 112);
    var lanes =
        frame(index(5, 100, 1), new Viewport(Axis.TIME, 0, 1e9, false), Selection.NONE).lanes();
    var layout =
        new LabelLayout(
            plot, lanes, new DiagramHighlight(SelectionState.Highlight.NONE), Double.NaN);

    layout.marks(List.of(below, above));

    assertThat(layout.placed(800)).singleElement().matches(word -> word.y() < above.y());
  }

  private static DiagramFrame.MarkShape crash(String node, double x, double y) {
    var mark =
        new NodeMark(0, 0, node, NodeMark.Kind.CRASHED, Tally.ZERO, null, 0, null, null, null);
    return new DiagramFrame.MarkShape(mark, x, y, DiagramFrame.Emphasis.PLAIN, false);
  }

  @Test
  void theLineOfTheMomentShownCrossesNoLabelOfItsOperation() {
    var index = index(5, 3_000, 3);
    var operations = new ArrayList<NodeMark>();
    index.marks(0, index.end(), operations::add);
    operations.removeIf(mark -> mark.kind() != NodeMark.Kind.OPERATION);
    var mark = operations.get(operations.size() / 2);
    var viewport = new Viewport(Axis.TIME, mark.atNanos() - 50e6, 100e6, false);

    var frame =
        DiagramLayout.frame(index, wishes(index, viewport, Selection.NONE, mark.position() + 1));

    var labels = frame.labels().stream().filter(word -> word.text().equals(mark.text())).toList();
    assertThat(labels).isNotEmpty();
    for (var label : labels) {
      assertThat(label.left() < frame.cursorX() && frame.cursorX() < label.left() + label.width())
          .isFalse();
    }
  }

  @Test
  void onlyWhatCanStillTeachItsReceiverFliesAsNews() {
    var load = new DiagramLoad(5, 100_000, 3);
    load.goOn(3_000, 3_000_000_000L);
    var snapshot = load.journal().snapshotAt(load.journal().end());
    var index = DiagramReader.readAll(load.journal(), load.journal().end());

    index.classifyInFlight(snapshot);

    var flying = new ArrayList<Arrow>();
    index.arrows(index.end(), index.end(), flying::add);
    assertThat(flying).isNotEmpty();
    for (var arrow : flying) {
      var flight = snapshot.flights().get(arrow.key());
      assertThat(arrow.outcome() == Arrow.Outcome.IN_FLIGHT)
          .isEqualTo(flight != null && snapshot.wouldChangeReceiver(flight));
    }
  }

  @Test
  void aQuestionThatBringsNewsIsDrawnWhileItFlies() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1);
    story.send("n1", "n2", new Message.Pull((VersionedCounter) story.node("n1").state()));
    story.send("n2", "n1", new Message.Pull(VersionedCounter.ZERO));
    var journal = story.spread(1);
    var index = DiagramReader.readAll(journal, journal.end());

    index.classifyInFlight(journal.latest());

    var flying = new ArrayList<Arrow>();
    index.arrows(index.end(), index.end(), flying::add);
    assertThat(flying)
        .filteredOn(FrameFilter.UPDATES::isShown)
        .extracting(arrow -> arrow.link().from())
        .containsExactly("n1");
  }

  @Test
  void lineOfAForeignNodeHasTheNameThatItTold() {
    var journal = new DiagramLoad(2, 100_000, 3).journal();
    var address = new PeerAddress("127.0.0.1", 7001);
    var node = address.toString();
    var told = StateDigest.of(new ActorId("anna", 7), PnCounter.empty());
    journal.append(
        new JournalEvent.NodeStarted(node, address, new ActorId(node, 0), PnCounter.empty(), true));
    journal.append(
        new JournalEvent.FrameSent(
            new FrameKey(-1, 0, 0), new Link(node, "n1"), new Message.Digest(told), 60));
    var index = DiagramReader.readAll(journal, journal.end());

    index.classifyInFlight(journal.latest());

    var words = frame(index, new Viewport(Axis.ORDER, 0, 100, false), Selection.NONE).labels();
    assertThat(words).extracting(DiagramLabel::text).contains("n1", "anna").doesNotContain(node);
  }

  @Test
  void theSameMomentGivesTheSamePicture() {
    var load = new DiagramLoad(5, 100_000, 9);
    load.goOn(2_000, 2_000_000_000L);
    var first = DiagramReader.readAll(load.journal(), load.journal().end());
    var again = DiagramReader.readAll(load.journal(), load.journal().end());
    var viewport = new Viewport(Axis.ORDER, 500, 100, false);

    var one = frame(first, viewport, Selection.NONE);
    var other = frame(again, viewport, Selection.NONE);

    assertThat(one.labels()).isEqualTo(other.labels());
    assertThat(one.rails()).isEqualTo(other.rails());
    assertThat(one.arrows().stream().map(DiagramFrame.ArrowShape::x2))
        .containsExactlyElementsOf(
            other.arrows().stream().map(DiagramFrame.ArrowShape::x2).toList());
  }

  @Test
  void newsForAForeignNodeIsInkThoughNobodyTellsOfItsArrival() {
    var link = new Link("n1", "127.0.0.1:7001");
    for (var kind : List.of(MessageKind.DELTA, MessageKind.DIGEST)) {
      var arrow = new Arrow(new FrameKey(1, 0, 0), link, kind, 0, 0, 1, true);
      var shape =
          new DiagramFrame.ArrowShape(
              arrow,
              Polyline.of(new Point(0, 0), new Point(9, 9)),
              Arrow.Outcome.UNKNOWN,
              true,
              true,
              DiagramFrame.Emphasis.PLAIN,
              false);

      assertThat(StrokeStyles.isProminent(shape)).isEqualTo(kind == MessageKind.DELTA);
    }
  }

  @Test
  void inTheEvenOrderAPartitionBeginsBetweenTheClicksBeforeAndAfterIt() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1).cut("n1", "n2");
    var journal = story.click("n1", 1).spread(1_000);
    var index = DiagramReader.readAll(journal, journal.end());

    var frame = frame(index, new Viewport(Axis.ORDER, 0, 10, false), Selection.NONE);

    var marks = frame.marks();
    assertThat(frame.bands().getFirst().x1())
        .isStrictlyBetween(marks.get(marks.size() - 2).x(), marks.getLast().x());
  }

  @Test
  void inTheEvenOrderARequestThatTeachesAfterAHealSetsOutBehindThePartition() {
    var story = Story.of(Rule.PN, "n1", "n2").cut("n1", "n2").click("n1", 1);
    story.heal("n1", "n2").heal("n2", "n1");
    var request = new Message.Request(null, null, (PnCounter) story.node("n1").state());
    var journal = story.deliver(story.send("n1", "n2", request)).spread(1_000);
    var index = DiagramReader.readAll(journal, journal.end());

    var frame = frame(index, new Viewport(Axis.ORDER, 0, 10, false), Selection.NONE);

    assertThat(frame.marks().getLast().x()).isLessThan(frame.bands().getLast().x2());
    assertThat(frame.arrows().getFirst().x1()).isGreaterThan(frame.bands().getLast().x2());
  }
}
