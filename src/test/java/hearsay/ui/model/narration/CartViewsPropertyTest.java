package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.rule.CartRules;
import hearsay.journal.Journal;
import hearsay.journal.description.Description;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Plays the message bar's random stories, and checks that the cards, the count of nodes that are
/// up to date and the diagram say only what each node really did.
class CartViewsPropertyTest {
  private static final int RUNS = Integer.getInteger("schedules", 60);
  private static final int FEW_RUNS = 6;

  private final Set<String> seen = new HashSet<>();

  @Test
  @Tag("long")
  void everyViewIsRightInManyRuns() {
    checkDiscarded(RUNS);
    checkUpToDate(RUNS);
    checkArrows(RUNS);

    assertThat(seen).contains("discarded", "all", "some", "history only");
  }

  @Test
  @Tag("long")
  void cardSaysThatItsNodeDiscardedOnlyAWriteThatItMade() {
    checkDiscarded(FEW_RUNS);
  }

  private void checkDiscarded(int runs) {
    for (int seed = 0; seed < runs; seed++) {
      var journal = story(Rule.LWW, seed);
      var written = new HashMap<String, List<Long>>();
      var now = ClusterSnapshot.EMPTY;
      for (var entry : journal.read(0, (int) journal.end())) {
        now = ClusterFold.apply(now, entry);
        if (entry.event() instanceof JournalEvent.OperationsApplied it && it.update() != null) {
          written.computeIfAbsent(it.node(), _ -> new ArrayList<>()).add(it.update().timeMillis());
        }
        checkCards(now, written, seed);
      }
    }
  }

  private void checkCards(ClusterSnapshot now, Map<String, List<Long>> written, int seed) {
    var replicas = Replicas.of(now);
    for (var node : now.running()) {
      var cart = (CartState) node.state();
      var rows = Description.of(node, replicas).rows(Description.Kind.WARNING);
      for (var warning : rows) {
        seen.add("discarded");
        long winner = ((Basis.Timestamp) cart.view().basis()).timeMillis();
        assertThat(written.getOrDefault(node.name(), List.of()))
            .as("seed %d: %s says %s", seed, node.name(), warning.label())
            .anyMatch(time ->
                time == winner
                    || (time < winner && warning.label().contains(CartNames.time(time))));
      }
    }
  }

  @Test
  void nodesCountAsUpToDateOnlyIfMergingAllStatesWouldNotChangeThem() {
    checkUpToDate(FEW_RUNS);
  }

  private void checkUpToDate(int runs) {
    for (int seed = 0; seed < runs; seed++) {
      var rule = Rule.CARTS.get(seed % Rule.CARTS.size());
      var journal = story(rule, seed);
      var now = ClusterSnapshot.EMPTY;
      for (var entry : journal.read(0, (int) journal.end())) {
        now = ClusterFold.apply(now, entry);
        if (Verdict.of(now) instanceof Verdict.Spreading(int upToDate, int nodes)) {
          var payloads =
              now.running().stream().map(it -> ((CartState) it.state()).payload()).toList();
          var merged = payloads.stream().reduce(CartRules.of(rule)::merge).orElseThrow();
          int unchanged = (int) payloads.stream().filter(merged::equals).count();
          // With updates that only a message has, or that no node has all of, no count is given.
          assertThat(upToDate).as("seed %d, after %s", seed, entry).isIn(0, unchanged);
          seen.add(upToDate == nodes ? "all" : "some");
        }
      }
    }
  }

  @Test
  void arrowChangesItsReceiverOnlyIfTheRuleDid() {
    checkArrows(FEW_RUNS);
  }

  private void checkArrows(int runs) {
    for (int seed = 0; seed < runs; seed++) {
      var journal = story(Rule.CARTS.get(seed % Rule.CARTS.size()), seed);
      var index = DiagramReader.readAll(journal, Long.MAX_VALUE);
      var arrows = new ArrayList<Arrow>();
      index.arrows(0, index.end(), arrows::add);
      for (var arrow : arrows.stream().filter(it -> it.outcome().isDelivered()).toList()) {
        var sent = (JournalEvent.FrameSent) journal.entry(arrow.sentPosition()).event();
        var delivery = (JournalEvent.FrameDelivered) journal.entry(arrow.endPosition()).event();
        var before = (CartState) delivery.before();
        var after = (CartState) delivery.after();
        assertThat(arrow.outcome() == Arrow.Outcome.CHANGED)
            .as("seed %d: %s", seed, delivery)
            .isEqualTo(!before.payload().equals(after.payload()));
        if (((Message.Whole) sent.message()).state().payload().equals(before.payload())) {
          assertThat(arrow.outcome()).as("seed %d", seed).isEqualTo(Arrow.Outcome.REDUNDANT);
          seen.add(before.equals(after) ? "nothing" : "history only");
        }
      }
    }
  }

  private static Journal story(Rule rule, int seed) {
    return new CartStatusPropertyTest.RandomStory(rule, new Random(seed)).play();
  }
}
