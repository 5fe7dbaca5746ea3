package hearsay.viz.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.ClusterSettings;
import hearsay.crdt.CounterRule;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.lab.Difference;
import hearsay.lab.LabSettings;
import hearsay.lab.LabViewModel;
import hearsay.lab.LabViewModel.Level;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Two real clusters side by side, under the same hand.
class TwinOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, CounterRule.PN, Topology.MESH, 0, 1), Level.EXPLORE);

  @BeforeEach
  void startBesidePart0() {
    lab.run(() -> lab.viewModel().choice().askFor(Difference.of(CounterRule.PART0)));
    lab.click("#restart");
    lab.until(() -> lab.isShown("#twin"));
  }

  private LabViewModel twin() {
    return Objects.requireNonNull(lab.viewModel().twin().shownProperty().get());
  }

  private ClusterSnapshot there() {
    return twin().cluster().journal().latest();
  }

  private static boolean say(ClusterSnapshot cluster, long value) {
    return cluster.running().stream()
        .allMatch(node -> node.state().value().longValueExact() == value);
  }

  @Test
  void whatIsClickedAndCutHereIsClickedAndCutThereAndWhatDiffersIsMarked() {
    assertThat(lab.text("#twinHere")).isEqualTo("PN-counter");
    assertThat(lab.text("#twinThere")).isEqualTo("Part 0");

    lab.run(
        () -> {
          lab.viewModel().links().isolate("n1");
          lab.viewModel().operations().operate("n1", 1);
          lab.viewModel().operations().operate("n2", 1);
        });
    lab.until(() -> there().severedLinks().contains(new Link("n1", "n2")));
    lab.until(() -> there().operations().value().longValueExact() == 2);
    lab.run(() -> twin().links().healAll());

    lab.untilSnapshot(now -> say(now, 2));
    lab.until(() -> say(there(), 1));
    lab.until(() -> lab.viewModel().twin().differingProperty().get().size() == 5);
    assertThat(lab.onFx(() -> lab.stage().getScene().getRoot().lookupAll(".card:differs")))
        .hasSize(10);
  }

  @Test
  void whereThereIsLittleRoomEachSaysItsVerdictAlone() {
    lab.run(() -> lab.stage().setWidth(1_400));
    lab.until(() -> lab.isShown("#detail"));

    lab.run(() -> lab.stage().setWidth(LabSettings.MIN_WIDTH));

    lab.until(() -> !lab.isShown("#detail"));
    assertThat(lab.isShown("#words")).isTrue();
  }

  @Test
  void startingOverStartsBothAndTheOtherCanBeEnded() {
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> say(there(), 1));
    var before = twin();

    lab.run(() -> lab.viewModel().choice().startOver());
    lab.until(() -> lab.viewModel().twin().shownProperty().get() != before);
    assertThat(there().rule()).isEqualTo(CounterRule.PART0);
    lab.until(() -> say(there(), 0));

    lab.run(() -> lab.viewModel().twin().end());
    lab.until(() -> !lab.isShown("#twinHere"));
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.untilSnapshot(now -> say(now, 1));
  }

  @Test
  void whoForksIsToldThatBothEnd() {
    var choice = lab.viewModel().choice();

    lab.run(() -> choice.askForFork(lab.viewModel().snapshotProperty().get(), "0:01"));

    assertThat(lab.onFx(() -> choice.questionProperty().get())).endsWith("Both clusters end");
  }

  @Test
  void aProcessThatIsStoppedEndsBothClustersWithoutTheWindowsThread() {
    var link = new Link("n1", "n2");
    var clusters = lab.onFx(() -> List.of(lab.viewModel().cluster(), twin().cluster()));
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> clusters.stream().allMatch(cluster -> cluster.openSockets(link) > 0));

    lab.viewModel().close();

    assertThat(twin()).isNotNull();
    lab.until(() -> clusters.stream().allMatch(cluster -> cluster.openSockets(link) == 0));
  }

  @Test
  void bothGoBackInTimeTogetherAndStayWhereTheyAre() {
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> say(twin().snapshotProperty().get(), 1));

    lab.run(() -> lab.viewModel().timeline().toStart());

    lab.until(() -> say(twin().snapshotProperty().get(), 0));
    assertThat(lab.isShown("#twin")).isTrue();

    lab.run(() -> lab.viewModel().timeline().backToLive());

    lab.until(() -> twin().timeline().isLive() && say(twin().snapshotProperty().get(), 1));
  }
}
