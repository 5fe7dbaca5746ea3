package hearsay.ui.model;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.run.StepTargets;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A ring of four beside a star around n1: each has links that the other has not.
class TwinTest {
  private static final Texts COMMANDS = Texts.of(StepTargets.class);
  private static final Link OF_BOTH = new Link("n1", "n2");
  private static final Link OF_RING = new Link("n2", "n3");
  private static final Link OF_STAR = new Link("n1", "n3");

  private PulsedLab lab;
  private LabViewModel ring;
  private LabViewModel star;

  @BeforeEach
  void start() throws IOException {
    lab = new PulsedLab(new ClusterSettings(4, Rule.PN, Topology.RING, 0, 1));
    ring = lab.model();
    ring.choice().askFor(ComparisonVariant.of(Topology.STAR));
    lab.until(() -> ring.comparison().shownProperty().get() != null);
    star = Objects.requireNonNull(ring.comparison().shownProperty().get());
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  void aMistakeThatNeedsALogGivesBothSidesOne() {
    ring.choice().askFor(ComparisonVariant.of(InjectedBug.EARLY_ACK));

    lab.until(() -> ring.comparison().shownProperty().get() != star && !ring.isBusy());

    assertThat(ring.cluster().settings().isLogged()).isTrue();
    assertThat(ring.cluster().settings().bug()).isEqualTo(InjectedBug.NONE);
  }

  @Test
  void aTwinEndsWhenTheFirstStartsOverAsItsLike() {
    ring.choice().askFor(ComparisonVariant.of(Rule.VERSIONED));
    lab.until(() -> ring.comparison().shownProperty().get() != star && !ring.isBusy());

    ring.choice().askFor(Rule.VERSIONED);
    assertThat(ring.gate().confirmation().questionProperty().get())
        .isEqualTo(LAB.text("choice.alone"));
    ring.gate().confirmation().confirm();

    lab.until(() -> ring.choice().ruleProperty().get() == Rule.VERSIONED && !ring.isBusy());
    assertThat(ring.comparison().shownProperty().get()).isNull();
  }

  @Test
  void aRunningTwinEndsOnlyIfSomebodySaysSo() {
    ring.choice().askToEndComparison();
    assertThat(ring.comparison().shownProperty().get()).isNotNull();

    ring.gate().confirmation().confirm();

    assertThat(ring.comparison().shownProperty().get()).isNull();
  }

  @Test
  @Tag("long")
  void aTwinThatHasEndedLeavesItsJournalToTheCollector() {
    var journal = new WeakReference<>(star.cluster().journal());
    star = null;

    ring.comparison().end();

    lab.until(() -> {
      System.gc();
      return journal.refersTo(null);
    });
  }

  @Test
  void afterRewiringTheOldTopologyIsOfferedAndNotThePresentOne() {
    ring.comparison().end();
    ring.choice().shape().setTopology(Topology.MESH);
    lab.until(() -> !ring.isBusy());

    assertThat(ring.comparison().variants())
        .map(ring.comparison()::label)
        .contains(LAB.text("topology.ring"))
        .doesNotContain(LAB.text("topology.mesh"));
  }

  @Test
  @Tag("long")
  void aStepLastsAsLongInBothSoThatTheStarIsSeenToBeFaster() {
    ring.pace().setHopNanos(5_000_000_000L);
    ring.pace().togglePause();
    settle();
    ring.operations().operate("n1", 1);
    lab.until(() -> heldNews(ring) == 2 && heldNews(star) == 3);

    ring.pace().step();
    settle();
    lab.until(() -> of(ring).isPaused() && of(star).isPaused());

    assertThat(Verdict.of(of(ring))).isEqualTo(new Verdict.Spreading(3, 4));
    assertThat(Verdict.of(of(star))).isInstanceOf(Verdict.Converged.class);
  }

  @Test
  void aPauseAtTheEndOfOneSidesStepLeavesBothAlike() {
    star.cluster().asCluster().time().pause();

    ring.pace().togglePause();
    settle();

    assertThat(of(ring).isPaused()).isEqualTo(of(star).isPaused());
  }

  private static long heldNews(LabViewModel side) {
    return side.cluster().journal().read(0, 100_000).stream()
        .filter(entry ->
            entry.event() instanceof JournalEvent.FrameHeld held
                && held.kind() == MessageKind.DELTA)
        .count();
  }

  @Test
  void theSameHalvesAreApartInBoth() {
    ring.links().apply(ring.partitions().halves().cut());
    settle();

    assertThat(of(ring).cutLinks()).isEqualTo(bothWays(OF_RING, new Link("n1", "n4")));
    assertThat(of(star).cutLinks()).isEqualTo(bothWays(OF_STAR, new Link("n1", "n4")));
  }

  @Test
  void aPartitionIsPreviewedOnTheLinksThatTheOtherHas() {
    lab.pulse();

    ring.comparison().preview(ring.partitions().halves().cut());
    assertThat(star.links().previewProperty().get())
        .isEqualTo(bothWays(OF_STAR, new Link("n1", "n4")));

    ring.comparison().preview(null);
    assertThat(star.links().previewProperty().get()).isEmpty();
  }

  @Test
  void rewiringWaitsForTheEndOfTheComparisonAndKeepsThePartition() {
    ring.links().isolate("n3");

    ring.choice().shape().setTopology(Topology.MESH);
    settle();

    assertThat(ring.notices().shown().getFirst().text()).contains(COMMANDS.get("sides.setting"));
    assertThat(of(ring).topology()).isEqualTo(Topology.RING.text());
    assertThat(of(star).topology()).isEqualTo(Topology.STAR.text());

    ring.comparison().end();
    ring.choice().shape().setTopology(Topology.MESH);
    lab.pulse();

    assertThat(lab.caption().text())
        .isEqualTo(
            Texts.of(CommandGate.class, "commands")
                .get("partition.kept", LAB.text("choice.topology", LAB.text("topology.mesh"))));
  }

  @Test
  void whatIsArmedOnEitherSideIsFiredTogether() {
    star.operations().arm("n2", 1);
    ring.operations().arm("n4", 1);

    ring.operations().fireArmed();

    lab.until(() -> lab.value("n1") == 2);
    assertThat(star.operations().armed()).isEmpty();
  }

  @Test
  void faultsOfAllLinksReachThoseThatOnlyTheOtherHas() {
    var lossy = new LinkFaults(false, 0, 0, 0.5, 0, 0);

    ring.links().applyFaults((_, _) -> lossy, "Lossy");
    settle();

    assertThat(star.cluster().faults(OF_STAR)).isEqualTo(lossy);
  }

  @Test
  void aCutThatOnlyOneSideCouldMakeIsRefusedAndIsNoStep() {
    ring.links().toggle(OF_BOTH);
    ring.links().toggleDirection(OF_RING);
    star.links().toggle(OF_STAR);
    settle();

    assertThat(lab.caption().text()).isEqualTo(COMMANDS.get("sides.link", "n2–n3"));
    assertThat(star.captions().currentProperty().get().text())
        .isEqualTo(COMMANDS.get("sides.link", "n1–n3"));
    assertThat(of(ring).cutLinks()).isEqualTo(Set.of(OF_BOTH, OF_BOTH.reversed()));
    assertThat(of(star).cutLinks()).isEqualTo(Set.of(OF_BOTH, OF_BOTH.reversed()));

    ring.steps().back();
    settle();

    assertThat(lab.now().cutLinks()).isEmpty();
    assertThat(star.snapshotProperty().get().cutLinks()).isEmpty();
  }

  @Test
  void whatOnlyTheOtherWouldLoseWithANodeIsNamedToo() {
    star.links().toggle(OF_BOTH);
    ring.operations().operate("n2", 1);
    lab.until(() -> lab.value("n1") == 1 && of(star).operations().value().signum() > 0);

    assertThat(ring.nodes().heldOnlyBy("n2"))
        .isEqualTo(LAB.text("held.alone", LAB.text("loss.beside", "+1"), "n2"));
  }

  @Test
  void whatOnlyTheOtherCannotDoIsSaid() {
    star.cluster().removeNode("n4");

    ring.nodes().crash("n4");

    lab.until(() -> lab.caption().text().contains("n4"));
  }

  @Test
  @Tag("long")
  void inThePastBothShowTheSameTimeThoughNothingHappenedInOneThen() {
    var times = new long[2];
    ring.pulses().add(shown -> times[0] = shown.wallNanos());
    star.pulses().add(shown -> times[1] = shown.wallNanos());
    var from = of(ring).position();
    lab.until(() -> of(ring).position() > from + 100);

    for (var position = from + 100; position > from + 1; position--) {
      ring.timeline().seek(position);
      lab.pulse();

      assertThat(times[1]).as("at %d", position).isEqualTo(times[0]);
    }
  }

  private void settle() {
    lab.until(() -> !ring.isBusy() && !star.isBusy());
  }

  private static ClusterSnapshot of(LabViewModel side) {
    return side.cluster().journal().latest();
  }

  private static Set<Link> bothWays(Link one, Link other) {
    return Set.of(one, one.reversed(), other, other.reversed());
  }

  @Test
  void aTwinThatDiffersInItsLogMakesTheSameMistake() {
    var adding = ClusterSettings.of(3).withBug(InjectedBug.ADDITION);
    var log =
        ComparisonVariant.offers(adding, 3).stream()
            .filter(offer -> offer.text(adding).equals(LAB.text("difference.log")))
            .findFirst()
            .orElseThrow();

    assertThat(log.mainSettings(adding)).isEqualTo(adding);
    assertThat(log.change().apply(adding)).isEqualTo(adding.withLog(true));
  }

  @Test
  void aMergeThatDropsStatesRunsWithoutALogAndIsOfferedNoTwinWithOne() {
    var sums = ClusterSettings.of(3).withLog(true).withBug(InjectedBug.SUMS);

    assertThat(sums.isLogged()).isFalse();
    assertThat(ComparisonVariant.offers(sums, 3))
        .map(offer -> offer.text(sums))
        .noneMatch(words ->
            words.equals(LAB.text("difference.log"))
                || words.equals(LAB.text("difference.no_log")));
  }

  @Test
  void nobodyIsAskedToStartOverForALogThatTheTwinsMistakeForbids() {
    ring.choice().askFor(ComparisonVariant.of(InjectedBug.AMNESIA));
    lab.until(() -> ring.comparison().shownProperty().get() != star && !ring.isBusy());

    ring.choice().askForLog(true);

    assertThat(ring.gate().confirmation().questionProperty().get()).isEmpty();
    assertThat(lab.caption().text()).containsPattern(LAB.pattern("choice.log.twin", ANY, 1));
  }

  @Test
  void aNodeThatCameAndWentLeavesBothAsApartAsTheyWere() {
    ring.links().apply(ring.partitions().halves().cut());
    settle();
    var cut = of(ring).cutLinks();

    ring.choice().shape().addOne();
    lab.until(() -> ring.choice().shape().nodesProperty().get() == 5 && !ring.isBusy());
    ring.choice().shape().setNodes(4);
    lab.until(() -> ring.choice().shape().nodesProperty().get() == 4 && !ring.isBusy());

    assertThat(of(ring).cutLinks()).isEqualTo(cut);
  }
}
