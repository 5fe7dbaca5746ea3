package hearsay.ui.graph.layout;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.link.Partitions;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Journal;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.geometry.Box;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SideOrderTest {
  private static final Box WIDE = new Box(0, 0, 1280, 600);
  private static final Box TALL = new Box(0, 0, 500, 900);

  private static Recording play(String steps) throws Exception {
    return StoryRecorder.record(
        Story.parse("nodes 5; " + steps), ClusterSettings.of(1).withHost(new MemoryHost()));
  }

  /// Lists the islands from left to right or top to bottom, each with its letter and cards.
  private static String islands(ClusterSnapshot now, Box stage) {
    return Splits.plan(now, stage).islands().stream()
        .sorted(Comparator.comparingDouble(it -> it.frame().x() + it.frame().y()))
        .map(it -> Group.letter(it.side()) + " " + String.join(" ", NodeNames.sorted(it.cards())))
        .collect(Collectors.joining(" | "));
  }

  @ParameterizedTest
  @CsvSource({
    "split n1 n2 | n3 n4 n5, A n1 n2 | B n3 n4 n5",
    "split West: n2 | East: n1 n3 n4 n5, A n2 | B n1 n3 n4 n5",
    "split n3 | n5 | n2 | n1 n4, A n3 | B n5 | C n2 | D n1 n4",
    "topology line; split n4 n5 | n1 n2 n3, A n4 n5 | B n1 n2 n3",
    "topology star; split n2 n3 | n1 n4 n5, A n2 | B n3 | C n1 n4 n5",
    "split n1 n2 | n3 n4 n5; split n3 n4 n5 | n1 n2, A n3 n4 n5 | B n1 n2",
    "split n1 n2 | n3 n4 n5; split n3 | n1 n2 | n4 n5, A n3 | B n1 n2 | C n4 n5",
    "isolate n5; split n2 n3 | n1 n4 | n5, A n2 n3 | B n1 n4 | C n5",
    "split n2 | n3 | n1 n4 n5; crash n2; crash n3; restart n3; restart n2, A n2 | B n3 | C n1 n4"
        + " n5",
    "split n1 n2 | n3 n4 n5; heal all; isolate n5, A n5 | B n1 n2 n3 n4"
  })
  void sidesHaveTheLettersAndTheOrderOfTheSplit(String steps, String expected, @TempDir Path folder)
      throws Exception {
    var session = play(steps);
    var file = folder.resolve("run.hearsay");
    RecordingFile.write(file, session, _ -> {});

    assertThat(islands(session.journal().latest(), WIDE)).isEqualTo(expected);
    assertThat(islands(RecordingFile.read(file, _ -> {}).journal().latest(), WIDE))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "'cut n1-n4, n1-n5, n2-n4, n2-n5, n3-n4, n3-n5', A n4 n5 | B n1 n2 n3",
    "isolate n1; join, A n2 n3 n4 n5 n6 | B n1",
    "split n1 n3 | n2 n4 n5; isolate n5, A n1 n3 | B n5 | C n2 n4",
    "split n1 n3 | n2 n4 n5; isolate n5; join, A n1 n3 n6 | B n5 | C n2 n4",
    "split n1 n4 n5 | n2 n3; split n1 | n4 n5 | n2 n3, A n1 | B n4 n5 | C n2 n3",
    "isolate n1; split n1 n4 n5 | n2 n3, A n4 n5 | B n2 n3 | C n1",
    "split n1 | n2 | n3 n4 n5; heal n1-n3, B n2 | C n1 n3 n4 n5",
    "split n1 | n2 | n3 n4 n5; heal n1-n3; cut n1-n3, A n1 | B n2 | C n3 n4 n5",
    "split n2 n3 | n1 n4 n5; heal n1-n2; cut n1-n2, A n2 n3 | B n1 n4 n5",
    "topology line; split n1 n2 | n3 n4 n5; heal n2-n3; cut n2-n3, A n1 n2 | B n3 n4 n5",
    "topology line; split n1 n2 | n3 n4 n5; leave n3, A n1 n2 | B n4 n5",
    "topology line; cut n4-n5; cut n1-n2, A n1 | B n2 n3 n4 | C n5",
    "isolate n1; isolate n2; crash n1; restart n1, A n3 n4 n5 | B n2 | C n1"
  })
  void standingSidesKeepTheirOrderAndTheirLettersUntilOneDivides(String steps, String expected)
      throws Exception {
    assertThat(islands(play(steps).journal().latest(), WIDE)).isEqualTo(expected);
  }

  @Test
  void theCardsOfTwoSidesThatJoinKeepTheirCorners() throws Exception {
    var now = play("split n1 n4 n5 | n2 n3; isolate n5; heal n1-n2").journal().latest();

    var plan = Splits.plan(now, WIDE);

    assertThat(plan.box("n1").x()).isEqualTo(plan.box("n4").x()).isLessThan(plan.box("n2").x());
    assertThat(plan.box("n1").y()).isEqualTo(plan.box("n2").y()).isLessThan(plan.box("n4").y());
  }

  @Test
  void firstSideIsAtTheTopOfATallStage() throws Exception {
    assertThat(islands(play("split n3 n4 | n1 n2 n5").journal().latest(), TALL))
        .isEqualTo("A n3 n4 | B n1 n2 n5");
  }

  @Test
  void orderOutlastsTheLossOfTheOldestEvents(@TempDir Path folder) throws Exception {
    var whole = play("split n2 n3 | n1 n4 n5; n1+1").journal();
    long kept = whole.end() - 1;
    var rest = Journal.recorded(whole.snapshotAt(kept), whole.read(kept, 1), whole.originMillis());
    var file = folder.resolve("run.hearsay");
    RecordingFile.write(file, new Recording(rest, List.of(), Map.of(), 0), _ -> {});

    assertThat(islands(RecordingFile.read(file, _ -> {}).journal().latest(), WIDE))
        .isEqualTo("A n2 n3 | B n1 n4 n5");
  }

  @Test
  void diagramHasOneBandInTheOrderOfTheSplit() throws Exception {
    var journal = play("split n4 n5 | n1 n2 n3; n1+1").journal();
    var index = new DiagramIndex(journal.base(), journal::snapshotAt);
    journal.read(0, Integer.MAX_VALUE).forEach(index::add);

    assertThat(index.bands().bands())
        .map(band -> band.shortText(node -> node))
        .containsExactly("n4 n5 | n1 n2 n3");
  }

  @Test
  void pickedSideFollowsTheSidesThatStand() throws Exception {
    var now = play("split n4 n5 | n1 n2 n3").journal().latest();

    assertThat(Partitions.makeSide(Set.of("n1"), now)).hasToString("split n4 n5 | n2 n3 | n1");
  }
}
