package hearsay.ui.spacetime;

import static hearsay.base.text.Wording.CLOCKS;
import static hearsay.base.text.Wording.SPACETIME;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.causality.Causality.Relation;
import hearsay.journal.causality.EventDistance;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.importer.RecordingLoader;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.spacetime.layout.DiagramFrame.ArrowShape;
import hearsay.ui.spacetime.layout.Labelling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EventLabelsTest {
  private static final String TEXTBOOK = "n1+1 n1>m1 n3+1 m1>n2 n2>m2 n1+1 m2>n3";

  @TempDir private Path directory;

  private static List<String> labels(Recording session, EventLabels labels) {
    return Figures.eventLabels(Figures.frame(session, labels));
  }

  private Recording trace(String text) throws Exception {
    return RecordingLoader.read(Files.writeString(directory.resolve("run.log"), text), _ -> {});
  }

  @Test
  void aStoryIsLabelledWithLamportTimesOrStates() throws Exception {
    var session = Figures.record(Rule.PN, TEXTBOOK);

    assertThat(labels(session, EventLabels.LAMPORT)).isEqualTo(words("1 2 1 3 4 3 5"));
    assertThat(labels(session, EventLabels.STATE)).isEqualTo(words("1 1 1 1 1 2 2"));
    assertThat(labels(session, EventLabels.NONE)).isEmpty();
    assertThat(Figures.texts(Figures.frame(session, EventLabels.NONE)))
        .containsExactlyInAnyOrderElementsOf(words("n1 n2 n3 +1 +1 +1 m1 m2"));
  }

  private static List<String> words(String text) {
    return List.of(text.split(" "));
  }

  @Test
  void aWaitingBroadcastStartsAtOnePointAndEndsBetweenTheLines() throws Exception {
    var settings = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1).withManual(true);
    try (var cluster = Cluster.start(settings)) {
      cluster.manual().send("n1");
      var journal = cluster.journal().recordedUntil(cluster.journal().end());
      var session = new Recording(journal, List.of(), Map.of(), 0);
      var frame =
          OffscreenDiagramView.whole(session, Labelling.of(EventLabels.LAMPORT, false), 900, 500);

      assertThat(frame.events()).hasSize(1);
      var send = frame.events().getFirst();
      assertThat(frame.arrows()).extracting(ArrowShape::x1).containsExactly(send.x(), send.x());
      for (var arrow : frame.arrows()) {
        int row = frame.lanes().row(arrow.arrow().link().to());
        assertThat(arrow.hasEnd()).isTrue();
        assertThat(arrow.y2()).isBetween(frame.lanes().y(row - 1) + 20, frame.lanes().y(row) - 20);
      }
    }
  }

  @Test
  void aTraceShowsItsTextsAndABroadcastIsOneEvent() throws Exception {
    var session =
        trace(
            """
            {"node":"A","event":"send","to":["B","C"],"id":"1","text":"ask"}
            {"node":"B","event":"receive","from":"A","id":"1","value":7}
            {"node":"B","event":"send","to":["A","C"],"id":"2","text":"answer"}
            {"node":"C","event":"receive","from":"B","id":"2","text":"too early"}
            {"node":"C","event":"receive","from":"A","id":"1"}
            """);
    var frame = Figures.frame(session, EventLabels.LAMPORT);

    assertThat(Figures.eventLabels(frame)).isEqualTo(words("1 2 3 4 5"));
    assertThat(Figures.texts(frame)).contains("ask", "answer", "too early");
    assertThat(labels(session, EventLabels.STATE)).isEqualTo(words("? 7 7 ? ?"));
  }

  @Test
  void aTraceKeepsItsOwnVectorsAlsoAsARecording() throws Exception {
    var session =
        trace("a {\"a\":3}\nask\nb {\"a\":3,\"b\":5}\nanswer\na {\"a\":9,\"b\":5}\ndone\n");
    var file = directory.resolve("run.hearsay");
    RecordingFile.write(file, session, _ -> {});

    assertThat(labels(RecordingLoader.read(file, _ -> {}), EventLabels.VECTOR))
        .containsExactly("(3, 0)", "(3, 5)", "(9, 5)");
  }

  @Test
  void aStoredRecordingOfATraceShowsItsOwnVectors() throws Exception {
    var file = Path.of("src/test/resources/hearsay/released/format-9/vectors.hearsay");

    assertThat(labels(RecordingFile.read(file, _ -> {}), EventLabels.VECTOR))
        .containsExactly("(3, 0)", "(3, 5)", "(9, 5)");
  }

  @Test
  void anAutomaticRunCountsTheDrawnEventsAndSaysThatItHidesOthers() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1).tell("n1", "n2");
    var journal = story.tell("n2", "n1").tell("n2", "n3").spread(1);
    var frame = Figures.frame(new Recording(journal, List.of(), Map.of(), 0), EventLabels.VECTOR);

    assertThat(Figures.eventLabels(frame))
        .containsExactly("(1, 0, 0)", "(1, 1, 0)", "(1, 2, 0)", "(1, 2, 1)");
    assertThat(Figures.texts(frame)).contains(SPACETIME.text("labels.hidden"));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void countingAsTheRunGrowsAndIsTrimmedGivesTheTimesOfCountingItAtOnce(FrameFilter filter) {
    var trimmed = new DiagramLoad(4, 2_048, 5);
    var whole = new DiagramLoad(4, 100_000, 5);
    var reader = new DiagramReader();
    var index = reader.read(trimmed.journal(), 0, 0);
    for (int round = 0; round < 200; round++) {
      trimmed.goOn(37, 37_000_000);
      whole.goOn(37, 37_000_000);
      index = reader.read(trimmed.journal(), Long.MAX_VALUE, 0);
      assertThat(index.clocks(filter)).isPresent();
    }
    var expected = times(DiagramReader.readAll(whole.journal(), whole.journal().end()), filter);

    assertThat(index.begin()).isPositive();
    assertThat(index.clocks(filter).orElseThrow().startsLate()).isFalse();
    assertThat(times(index, filter)).isNotEmpty();
    assertThat(expected).containsAllEntriesOf(times(index, filter));
  }

  @Test
  void clocksSaySoIfTheStartOfTheRunWasDiscardedBeforeTheyCounted() throws Exception {
    var load = new DiagramLoad(4, 2_048, 5);
    load.goOn(5_000, 5_000_000_000L);
    var trimmed = new Recording(load.journal(), List.of(), Map.of(), 0);
    var remark = SPACETIME.text("labels.trimmed");

    assertThat(Figures.texts(Figures.frame(trimmed, EventLabels.LAMPORT)))
        .anyMatch(text -> text.contains(remark));
    assertThat(Figures.texts(Figures.frame(trimmed, EventLabels.STATE)))
        .noneMatch(text -> text.contains(remark));
    assertThat(Figures.texts(Figures.frame(Figures.record(Rule.PN, TEXTBOOK), EventLabels.LAMPORT)))
        .noneMatch(text -> text.contains(remark));
  }

  private static Map<DiagramEvent.Key, String> times(DiagramIndex index, FrameFilter filter) {
    var times = new LinkedHashMap<DiagramEvent.Key, String>();
    var clocks = index.clocks(filter).orElseThrow();
    for (var event : DiagramEvent.between(index, filter, 0, Double.MAX_VALUE)) {
      var time = clocks.of(event.key()).orElseThrow().time();
      times.put(event.key(), time.lamport() + time.vectorText(index.lifetimes().nodes()));
    }
    return times;
  }

  @Test
  void selectedEventsAreExplainedComparedAndHighlighted() throws Exception {
    var journal = Figures.record(Rule.PN, TEXTBOOK).journal();
    var index = DiagramReader.readAll(journal, journal.end());
    var events = DiagramEvent.between(index, FrameFilter.UPDATES, 0, Double.MAX_VALUE);
    long last = events.getLast().position();
    var apart = new Measure.Between(EventDistance.of(journal, events.get(5).position(), last));
    var ordered = new Measure.Between(EventDistance.of(journal, events.get(1).position(), last));

    assertThat(detail(index, EventLabels.VECTOR, last, Measure.NONE))
        .isEqualTo(CLOCKS.text("clock.vector.receive", "(0, 0, 1), (2, 2, 0)", "(2, 2, 1)", "n3"));
    assertThat(detail(index, EventLabels.LAMPORT, last, Measure.NONE))
        .isEqualTo(CLOCKS.text("clock.lamport.receive", "n3"));
    assertThat(detail(index, EventLabels.LAMPORT, last, apart))
        .isEqualTo(SPACETIME.text("clock.concurrent.why", "(3, 0, 0)", "(2, 2, 2)", "3", "5"));
    assertThat(detail(index, EventLabels.VECTOR, last, ordered))
        .isEqualTo(SPACETIME.text("clock.before.why", "(2, 0, 0)", "(2, 2, 2)", "2", "5"));
    var clocks = index.clocks(FrameFilter.UPDATES).orElseThrow();
    var cone = clocks.causality(clocks.at(events.get(3).position()).orElseThrow());
    assertThat(events.stream().map(it -> cone.relation(it.node(), it.position())))
        .containsExactly(
            Relation.PAST,
            Relation.PAST,
            Relation.CONCURRENT,
            Relation.PICKED,
            Relation.FUTURE,
            Relation.CONCURRENT,
            Relation.FUTURE);
  }

  private static String detail(DiagramIndex index, EventLabels labels, long at, Measure measure) {
    return ClockExplanation.of(index, FrameFilter.UPDATES, labels, new Selection.Event(at), measure)
        .orElseThrow()
        .detail();
  }
}
