package hearsay.ui.shell;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.FrameHeld;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StepTargets;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ComparisonVariant;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Two real clusters side by side, under the same hand.
@Tag("long")
class TwinOnScreenTest {
  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.EXPLORE);

  @BeforeEach
  void startBesidePart0() {
    lab.run(() -> lab.viewModel().choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    lab.until(() -> lab.isShown("#twin"));
  }

  private LabViewModel comparison() {
    return Objects.requireNonNull(lab.viewModel().comparison().shownProperty().get());
  }

  private ClusterSnapshot there() {
    return comparison().cluster().journal().latest();
  }

  private static boolean say(ClusterSnapshot cluster, long value) {
    return cluster.running().stream()
        .allMatch(node -> node.state().asCounter().value().longValueExact() == value);
  }

  @Test
  void whatIsClickedAndCutHereIsClickedAndCutThereAndWhatDiffersIsMarked() {
    assertThat(lab.text("#twinHere")).isEqualTo(LAB.text("rule.pn"));
    assertThat(lab.text("#twinThere")).isEqualTo(LAB.text("rule.versioned"));

    lab.run(() -> {
      lab.viewModel().links().isolate("n1");
      lab.viewModel().operations().operate("n1", 1);
      lab.viewModel().operations().operate("n2", 1);
    });
    lab.until(() -> there().cutLinks().contains(new Link("n1", "n2")));
    lab.until(() -> there().operations().value().longValueExact() == 2);
    lab.run(() -> comparison().links().healAll());

    lab.untilSnapshot(now -> say(now, 2));
    lab.until(() -> say(there(), 1));
    lab.until(() -> lab.viewModel().comparison().differingProperty().get().size() == 5);
    assertThat(lab.onFx(() -> lab.stage().getScene().getRoot().lookupAll(".card:differs")))
        .hasSize(10);
  }

  @Test
  void bothGraphsHaveTheSameRoomThoughOneVerdictTakesMore() {
    lab.run(() -> lab.stage().setWidth(1_281));
    lab.run(() -> comparison().verdict().whyShownProperty().set(true));

    lab.until(() ->
        lab.isShown("#twin #whyPanel")
            && lab.stage().getScene().getRoot().lookupAll("*").stream()
                    .filter(GraphView.class::isInstance)
                    .map(Node::getLayoutBounds)
                    .distinct()
                    .count()
                == 1);
  }

  @Test
  void aLongVerdictMovesNoCard() {
    var graph = lab.onFx(() -> lab.stage().getScene().lookup("#twin .graph"));
    lab.run(() -> comparison().pace().togglePause());
    lab.until(() -> there().isPaused() && graph.getLayoutBounds().getHeight() > 0);
    var before = lab.onFx(graph::getLayoutBounds);

    lab.run(() -> comparison().operations().operate("n1", 1));
    lab.run(() -> comparison().operations().operate("n2", 1));
    lab.until(() -> there().operations().value().longValueExact() == 2);
    lab.run(() -> comparison().pace().togglePause());
    lab.until(() ->
        comparison()
            .verdict()
            .verdictProperty()
            .get()
            .text()
            .matches(VERDICT.pattern("wrong", ANY, ANY)));
    lab.until(() -> !lab.stage().getScene().getRoot().isNeedsLayout());

    assertThat(lab.onFx(graph::getLayoutBounds)).isEqualTo(before);
  }

  @Test
  void arrowsStayAmongTheAnswersToAQuestion() {
    lab.run(() -> lab.viewModel().choice().askToEndComparison());
    lab.until(() -> "keep".equals(lab.stage().getScene().getFocusOwner().getId()));

    lab.robot().type(KeyCode.RIGHT, KeyCode.LEFT, KeyCode.LEFT, KeyCode.ENTER);

    lab.until(() -> !lab.isShown("#twin"));
  }

  @Test
  void theTotalsMakeWayForTheHeadlineWhereThereIsLittleRoom() {
    lab.run(() -> lab.stage().setWidth(1_400));
    lab.run(() -> lab.viewModel().links().isolate("n1"));
    lab.until(() -> !lab.viewModel().isBusy());
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> lab.isShown("#totals"));

    lab.run(() -> lab.stage().setWidth(LabSettings.MIN_WIDTH));
    lab.run(() -> lab.viewModel().appearance().scaleProperty().set(1.5));
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));

    lab.until(() -> !lab.isShown("#totals"));
    assertThat(lab.isShown("#words")).isTrue();
  }

  @Test
  void startingOverStartsBothAndTheOtherCanBeEnded() {
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> say(there(), 1));
    var before = comparison();

    lab.run(() -> lab.viewModel().choice().startOver());
    lab.until(() -> lab.viewModel().comparison().shownProperty().get() != before);
    assertThat(there().rule()).isEqualTo(Rule.VERSIONED);
    lab.until(() -> say(there(), 0));

    lab.run(() -> lab.viewModel().comparison().end());
    lab.until(() -> !lab.isShown("#twinHere"));
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.untilSnapshot(now -> say(now, 1));
  }

  @Test
  void theInspectorTellsOfTheSideOnWhichSomethingWasSelectedLast() {
    lab.run(() -> lab.viewModel().selection().selectedNodeProperty().set("n1"));

    lab.run(() -> comparison().selection().selectedNodeProperty().set("n2"));

    lab.until(() -> lab.isShown("#inspectedSide"));
    assertThat(lab.text("#inspectedSide")).isEqualTo(LAB.text("rule.versioned"));
    lab.until(() -> lab.text("#inspectorPane .inspector-title").equals("n2"));
    assertThat(lab.onFx(() -> lab.viewModel().selection().selectedNodeProperty().get())).isEmpty();

    lab.run(() -> lab.viewModel().selection().selectedNodeProperty().set("n3"));

    lab.until(() -> lab.text("#inspectorPane .inspector-title").equals("n3"));
    assertThat(lab.isShown("#inspectedSide")).isFalse();

    lab.run(() -> comparison().selection().selectedNodeProperty().set("n2"));
    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> !lab.isShown("#inspectedSide"));
  }

  @Test
  void bothGossipOtherwiseAndKeepWhatTheyHold() {
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> say(there(), 1));
    var before = comparison();
    var wanted = new GossipSettings(2, 500, 1);

    lab.run(() -> lab.viewModel().choice().gossip().changeTree(_ -> wanted));

    lab.until(() -> !before.equals(lab.viewModel().comparison().shownProperty().get()));
    assertThat(comparison().cluster().settings().gossip()).isEqualTo(wanted);
    assertThat(there().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(say(there(), 1)).isTrue();
  }

  @Test
  void whatIsClickedAndCutOnEitherSideWhileBothRestartIsDoneOnBoth() {
    var before = comparison();

    lab.run(() -> {
      lab.viewModel().choice().gossip().changeTree(_ -> new GossipSettings(2, 500, 1));
      lab.viewModel().operations().operate("n1", 1);
      before.operations().operate("n1", 2);
      lab.viewModel().links().isolate("n5");
    });

    lab.until(() -> !before.equals(lab.viewModel().comparison().shownProperty().get()));
    var cut = new Link("n5", "n1");
    lab.until(() -> there().operations().value().longValueExact() == 3);
    lab.until(() -> there().cutLinks().contains(cut));
    lab.untilSnapshot(now -> now.operations().value().longValueExact() == 3);
    lab.untilSnapshot(now -> now.cutLinks().contains(cut));
  }

  @Test
  void theSignOfAPauseCoversNoHeading() {
    lab.run(() -> {
      lab.stage().setWidth(800);
      lab.viewModel().appearance().projectorProperty().set(true);
      lab.viewModel().pace().togglePause();
    });

    lab.until(() -> lab.isShown("#paused") && lab.areApart("#paused", "#twinHere .text"));
  }

  @Test
  void healAllIsThereForWhatIsCutInTheOtherAlone() {
    comparison().cluster().linkEditor().sever(Set.of(new Link("n1", "n2")));

    lab.until(() -> !lab.node("#healAll").isDisabled());
    lab.click("#healAll");

    lab.until(() -> there().cutLinks().isEmpty());
  }

  @Test
  void faultsAreOfTheSideOnWhichALinkIsSelectedAndMakeWayWhereTwoHaveNoRoom() {
    lab.fillScreen();
    lab.run(() -> {
      lab.viewModel().appearance().levelProperty().set(DetailLevel.EXPLORE);
      lab.viewModel().panes().rightProperty().set(true);
      comparison()
          .selection()
          .selectionProperty()
          .set(new Selection.Direction(new Link("n2", "n3")));
    });
    lab.until(() -> lab.isShown("#tab-faults"));
    lab.click("#tab-faults");
    lab.until(() -> lab.text("#faultySide").equals(LAB.text("rule.versioned")));

    lab.run(() -> lab.stage().setWidth(800));

    lab.until(() -> !lab.isShown("#rightPane"));
  }

  @Test
  void rewiringIsRefusedWhereTheSidesDifferInTopology() {
    lab.run(() -> lab.viewModel().comparison().end());
    var twin = lab.viewModel().comparison();
    var ring =
        lab.onFx(() ->
            twin.variants().stream()
                .filter(its -> twin.label(its).equals(LAB.text("topology.ring")))
                .findAny());
    lab.run(() -> lab.viewModel().choice().askFor(ring.orElseThrow()));
    lab.until(
        () -> lab.isShown("#twin") && lab.text("#twinThere").equals(LAB.text("topology.ring")));

    lab.run(() -> lab.viewModel().choice().shape().setTopology(Topology.LINE));

    var reason = Texts.of(StepTargets.class).get("sides.setting");
    lab.until(() -> lab.text("#captionText").contains(reason));
    assertThat(lab.text("#twinHere")).isEqualTo(LAB.text("topology.mesh"));
    assertThat(lab.text("#twinThere")).isEqualTo(LAB.text("topology.ring"));
  }

  @Test
  void aFrameThatIsDroppedHereIsDroppedThere() {
    lab.run(() -> lab.viewModel().comparison().end());
    lab.run(() -> lab.viewModel().choice().askFor(ComparisonVariant.of(InjectedBug.SUMS)));
    lab.until(() -> lab.isShown("#twin"));
    var link = new Link("n1", "n2");
    var clusters = lab.onFx(() -> List.of(lab.viewModel().cluster(), comparison().cluster()));
    lab.until(() -> clusters.stream().allMatch(cluster -> cluster.openSockets(link) > 0));
    clusters.forEach(cluster -> cluster.time().pause());
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> clusters.stream().allMatch(cluster -> news(cluster, link).isPresent()));
    var picked = news(clusters.getFirst(), link).orElseThrow();

    var message = clusters.getFirst().journal().latest().flights().get(picked);
    lab.run(() -> lab.viewModel().links().messages().drop(message));

    lab.until(() -> clusters.stream().allMatch(cluster -> news(cluster, link).isEmpty()));
  }

  /// The delta that waits at the end of a link.
  private static Optional<FrameKey> news(Cluster cluster, Link link) {
    var journal = cluster.journal();
    var flying = journal.latest().flights();
    return journal.read(0, Integer.MAX_VALUE).stream()
        .map(JournalEntry::event)
        .flatMap(event -> event instanceof FrameHeld held ? Stream.of(held) : Stream.empty())
        .filter(held -> held.link().equals(link) && held.kind() == MessageKind.DELTA)
        .map(FrameHeld::frame)
        .filter(flying::containsKey)
        .findFirst();
  }

  @Test
  void whoSavesIsToldThatItIsOneSide(@TempDir Path directory) {
    var said = new CompletableFuture<String>();
    var captions = lab.viewModel().captions().currentProperty();

    lab.run(() ->
        lab.viewModel()
            .recordings()
            .save(directory.resolve("two"), file -> said.complete(captions.get().text())));

    lab.until(said::isDone);
    assertThat(said.join()).matches(LAB.pattern("session.left", ANY));
    assertThat(lab.onFx(lab.viewModel().recordings()::pictureTitle)).endsWith(LAB.text("rule.pn"));
  }

  @Test
  void aRumourThatIsTracedThereIsToldOfInTheInspector() {
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> say(there(), 1));
    var journal = comparison().cluster().journal();
    var applied =
        journal.read(0, 10_000).stream()
            .filter(entry -> entry.event() instanceof JournalEvent.OperationsApplied)
            .findFirst()
            .orElseThrow();
    lab.run(() -> lab.viewModel().selection().selectedNodeProperty().set("n3"));

    lab.run(() -> comparison().selection().trace(applied.position()));

    lab.until(() -> lab.isShown(".right-pane .twin-name.other"));
  }

  @Test
  void aProcessThatIsStoppedEndsBothClustersWithoutTheWindowsThread() {
    var link = new Link("n1", "n2");
    var clusters = lab.onFx(() -> List.of(lab.viewModel().cluster(), comparison().cluster()));
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> clusters.stream().allMatch(cluster -> cluster.openSockets(link) > 0));

    lab.viewModel().close();

    assertThat(comparison()).isNotNull();
    lab.until(() -> clusters.stream().allMatch(cluster -> cluster.openSockets(link) == 0));
  }

  @Test
  void bothGoBackInTimeTogetherAndStayWhereTheyAre() {
    lab.run(() -> lab.viewModel().operations().operate("n1", 1));
    lab.until(() -> say(comparison().snapshotProperty().get(), 1));

    lab.run(() -> lab.viewModel().timeline().toStart());

    lab.until(() -> say(comparison().snapshotProperty().get(), 0));
    assertThat(lab.isShown("#twin")).isTrue();

    lab.run(() -> lab.viewModel().timeline().backToLive());

    lab.until(
        () -> comparison().timeline().isLive() && say(comparison().snapshotProperty().get(), 1));
  }
}
