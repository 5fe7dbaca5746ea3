package hearsay.ui.model.narration;

import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.spread.LatestUpdates;
import hearsay.journal.spread.Spread;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.pulse.ShownMoment;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the bar says about the way of an update is what the journal goes on to show.
class ForwardingPromiseTest {
  private static final long HOP_MILLIS = 1_200;
  private static final Pattern NODE = Pattern.compile("n\\d+");
  private static final String N3_TO_N5 = EVENT.text("list.and", "n3, n4", "n5");

  private static final class Run implements AutoCloseable {
    final MemoryHost host;
    final Cluster cluster;
    final Journal journal;

    Run(int nodes, Rule rule, Topology topology, long seed) throws IOException {
      host = new MemoryHost(seed);
      var settings = new ClusterSettings(nodes, rule, topology, HOP_MILLIS * 1_000_000, seed);
      cluster = Cluster.start(settings.withHost(host));
      journal = cluster.journal();
      pass(10 * HOP_MILLIS);
    }

    void take(Step step, long thenMillis) throws IOException {
      StepRunner.perform(cluster, step);
      pass(thenMillis);
    }

    void pass(long millis) {
      host.scheduler().await(() -> false, Duration.ofMillis(millis));
    }

    /// The line as the window shows it, which may be about a recent delivery.
    String line() {
      var now = journal.latest();
      var moment = new ShownMoment(now, now, List.of(), true, false, now.atNanos(), 0);
      return new StatusFollower(() -> journal).onFrame(moment).line().orElseThrow().text();
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  private static Set<Link> both(String one, String other) {
    return Set.of(new Link(one, other), new Link(other, one));
  }

  /// Returns what the line says until all nodes agree.
  private static List<String> linesUntilAgreed(Run run) {
    var lines = new ArrayList<String>();
    for (int i = 0; i < 300 && !run.journal.latest().isAgreed(); i++) {
      lines.add(run.line());
      run.pass(100);
    }
    return lines.stream().distinct().toList();
  }

  @Test
  void nodeBehindPrunedLinksIsSaidToWaitUntilAntiEntropyBringsTheUpdate() throws IOException {
    try (var run = new Run(5, Rule.PN, Topology.MESH, 1)) {
      run.take(new Step.Operate("n1", 1), 4 * HOP_MILLIS);
      run.take(new Step.Lose(1, both("n1", "n2")), 100);
      run.take(new Step.Operate("n1", 1), 50);

      var lines = linesUntilAgreed(run);

      assertThat(lines).anyMatch(it -> it.endsWith(LAB.text("story.waiting", "n2", 1)));
      assertThat(lines.getLast()).endsWith(LAB.text("story.repairing", "n2"));
    }
  }

  @Test
  void nodeThatGraftsAroundACutIsNotSaidToWait() throws IOException {
    try (var run = new Run(5, Rule.PN, Topology.MESH, 1)) {
      run.take(new Step.Operate("n1", 1), 4 * HOP_MILLIS);
      run.take(new Step.Cut(both("n1", "n2")), 100);
      run.take(new Step.Operate("n1", 1), 50);

      assertThat(linesUntilAgreed(run))
          .isNotEmpty()
          .noneMatch(it -> it.contains(LAB.text("story.waiting", "n2", 1)));
    }
  }

  @Test
  void firstUpdateIsPromisedToGoAroundACut() throws IOException {
    try (var run = new Run(5, Rule.PN, Topology.MESH, 1)) {
      run.take(new Step.Cut(both("n1", "n2")), 100);
      run.take(new Step.Operate("n1", 1), 50);

      assertThat(run.line())
          .isEqualTo(
              LAB.text("story.tells", "n1", N3_TO_N5, 0) + LAB.text("story.will_pass.all", 3));
    }
  }

  @Tag("long")
  @Test
  @Sweep.WholeOnly
  void everyPromiseIsKeptAfterRandomCutsHealsAndUpdates() throws IOException {
    var checked = new HashSet<String>();
    for (long seed : Seeds.from(1, 120).toArray()) {
      var random = new Random(seed * 0x9E3779B97F4A7C15L);
      var rule = random.nextInt(4) == 0 ? Rule.VERSIONED : Rule.PN;
      var topology = List.of(Topology.MESH, Topology.MESH, Topology.RING).get(random.nextInt(3));
      try (var run = new Run(4 + random.nextInt(3), rule, topology, seed)) {
        for (int i = random.nextInt(10); i >= 0; i--) {
          run.take(randomStep(run, random), random.nextLong(random.nextBoolean() ? 2_000 : 9_000));
        }
        run.take(new Step.Operate("n1", 1), 1);
        long begin = run.journal.end();
        run.pass(40 * HOP_MILLIS);
        var end = run.journal.end();
        var spreads = LatestUpdates.before(run.journal, end).spreads();
        for (long at = begin; spreads.size() == 1 && at < Math.min(end, begin + 150); at += 3) {
          check(run.journal, at, spreads.getFirst(), "seed " + seed, checked);
        }
      }
    }
    assertThat(checked).containsExactlyInAnyOrder("will pass", "passing", "waiting", "bringing");
  }

  private static Step randomStep(Run run, Random random) {
    var now = run.journal.latest();
    var links = now.links().keySet().stream().map(it -> List.of(it.from(), it.to()));
    var all = links.sorted((one, other) -> one.toString().compareTo(other.toString())).toList();
    var ends = all.get(random.nextInt(random.nextBoolean() ? 2 : all.size()));
    var pair = both(ends.getFirst(), ends.getLast());
    return switch (random.nextInt(7)) {
      case 0, 1, 2 -> now.cutLinks().containsAll(pair) ? new Step.Heal(pair) : new Step.Cut(pair);
      case 3 -> new Step.Lose(0.4, pair);
      default -> new Step.Operate(random.nextInt(4) == 0 ? ends.getLast() : "n1", 1);
    };
  }

  /// Compares each clause of the line at a position with the rest of the journal.
  private static void check(
      Journal journal, long position, Spread outcome, String seed, Set<String> checked) {
    if (!(StatusFollower.at(journal, position, Optional.empty()).line().orElseThrow()
        instanceof ClusterClaim.Narrated line)) {
      return;
    }
    for (var clause : line.text().split("; ")) {
      var about = clause.contains(", which") ? clause.substring(clause.indexOf(' ')) : clause;
      var kind = Stream.of("will pass", "passing", "waiting", "bringing").filter(about::contains);
      for (var promise : kind.toList()) {
        checked.add(promise);
        assertThat(NODE.matcher(about).results().map(MatchResult::group))
            .as("%s at %d: %s", seed, position, line.text())
            .allMatch(isKept(promise, journal, position, outcome));
      }
    }
  }

  private static Predicate<String> isKept(
      String promise, Journal journal, long position, Spread outcome) {
    var now = journal.snapshotAt(position);
    var receipts = outcome.receipts();
    Predicate<String> lacks =
        node -> !receipts.containsKey(node) || receipts.get(node).position() >= position;
    return switch (promise) {
      case "will pass" ->
          node ->
              receipts.containsKey(node)
                  && JournalPages.forward(journal, position, journal.end())
                      .filter(it -> isSoonAfter(it, receipts.get(node).atNanos()))
                      .flatMap(it -> pushed(it.event()))
                      .anyMatch(it -> it.from().equals(node) && lacks.test(it.to()));
      case "passing" ->
          node ->
              now.flights().values().stream()
                  .anyMatch(it -> it.link().from().equals(node) && lacks.test(it.link().to()));
      case "bringing" ->
          lacks.and(
              node -> now.flights().values().stream().anyMatch(it -> it.link().to().equals(node)));
      default -> lacks.and(node -> neededRepair(node, journal, position, outcome));
    };
  }

  /// Whether the update's path to the node has a message of anti-entropy, or a link that nobody had
  /// yet asked to graft.
  private static boolean neededRepair(String node, Journal journal, long position, Spread outcome) {
    var receipt = outcome.receipts().get(node);
    if (receipt == null || outcome.repaired().contains(node)) {
      return true;
    }
    if (receipt.from() == null || receipt.position() < position) {
      return false;
    }
    var arrival = journal.find(receipt.position()).orElseThrow().event();
    if (arrival instanceof JournalEvent.FrameDelivered it && it.kind() == MessageKind.STATE) {
      return true; // sent unasked to a silent peer
    }
    var link = new Link(receipt.from(), node);
    var isAsked =
        journal.snapshotAt(position).flights().values().stream()
            .anyMatch(it ->
                it.link().equals(link.reversed()) && it.message().kind() == MessageKind.GRAFT);
    var isGrafted =
        JournalPages.forward(journal, position, receipt.position())
            .anyMatch(it ->
                it.event() instanceof JournalEvent.TreeChanged(var from, var to, _, var isEager)
                    && isEager
                    && link.equals(new Link(from, to)));
    return (isGrafted && !isAsked) || neededRepair(link.from(), journal, position, outcome);
  }

  private static boolean isSoonAfter(JournalEntry entry, long nanos) {
    return entry.atNanos() >= nanos && entry.atNanos() <= nanos + Spread.FORWARDING_NANOS;
  }

  private static Stream<Link> pushed(JournalEvent event) {
    var kinds = Set.of(MessageKind.DELTA, MessageKind.PUSH);
    return switch (event) {
      case JournalEvent.FrameSent it when kinds.contains(it.message().kind()) ->
          Stream.of(it.link());
      case JournalEvent.FrameUnsent it when kinds.contains(it.kind()) -> Stream.of(it.link());
      default -> Stream.empty();
    };
  }
}
