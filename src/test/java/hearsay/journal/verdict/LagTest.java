package hearsay.journal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.DataType;
import hearsay.engine.crdt.Rule;
import hearsay.journal.RandomStory;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.NodeNames;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.story.Stories;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class LagTest {
  private static String text(Collection<String> nodes) {
    return String.join(" ", NodeNames.sorted(nodes));
  }

  @ParameterizedTest
  @CsvSource({
    "PN, nodes 3; n1+1>m1 m1>n2, n3, ''",
    "PN, nodes 3; n1+1 n1-1, n2 n3, ''",
    "PN, nodes 3; n1+1>m1 m1>n2 m1>n3, '', n1 n2 n3",
    "PN, nodes 3; isolate n3; n1+1>m1 m1>n2, n3, n1 n2 n3",
    "PN, nodes 3; isolate n3; n1+1 n3+1, n1 n2 n3, n3",
    "PN, nodes 3; n1+1>m1 m1>n2; crash n1, n3, ''",
    "PN, nodes 3; isolate n1; n1+1; crash n1, '', n2 n3",
    "VERSIONED, nodes 2; n1+1 n2+1, '', n1 n2",
    "VERSIONED, nodes 3; n1+1 n2+1, n1 n2 n3, ''",
    "VERSIONED, nodes 2; n1+1 n1+1 n2+1, n2, ''",
    "VERSIONED, nodes 2; n1+1 n1+1 n2+1 n1>m1 m1>n2, '', n1 n2",
    "OR_SET, nodes 3; n1+milk n1>m1 m1>n2, n3, ''",
    "LWW, nodes 2; n1+milk n2+eggs n2>m1 m1>n1, '', ''",
    "OPERATIONS_CAUSAL, n1+1>m1 m1>n2 n2-1>m2 m2>n3 m2>n1, n3, ''",
    "OPERATIONS_ARRIVAL, n1+1>m1 n1+1>m2 m1>n2 m1>n2, n2, n1 n2"
  })
  void findsNodesThatAreBehindAndSidesThatAreUpToDate(
      Rule rule, String story, String behind, String onUpToDateSides) throws Exception {
    var snapshot = Stories.record(rule, story).journal().latest();
    var lag = Lag.of(snapshot);

    assertThat(text(lag.behind())).isEqualTo(behind);
    assertThat(text(Lag.onUpToDateSides(snapshot))).isEqualTo(onUpToDateSides);
    for (var node : snapshot.running()) {
      var missing = lag.missing(node);
      assertThat(missing.totals().isEmpty() && missing.numbers().isEmpty())
          .isEqualTo(!lag.isBehind(node.name()));
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = "CUSTOM.*")
  @Tag("long")
  void agreesWithTheVerdictInRandomStories(Rule rule) throws Exception {
    for (int seed = 1; seed <= 3; seed++) {
      var story = randomStory(rule, new Random(seed));
      check(Stories.record(rule, story).journal().read(0, Integer.MAX_VALUE), story);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  @Tag("long")
  void agreesWithTheVerdictUnderRandomFaults(Rule rule) {
    for (long seed = 1; seed <= 10; seed++) {
      check(RandomStory.of(rule, seed, 300).entries(), "seed " + seed);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PN, n1+1>m1 m1>n2 n2-3>m2 m2>n3 n4+2; crash n1; restart n1; n1+1",
    "OR_SET, n1+milk n1>m1 m1>n2 n2-milk n3+eggs; crash n1; n4+bread"
  })
  void shortcutForLargeClustersGivesTheMergeOfAllStates(Rule rule, String story) throws Exception {
    var journal = Stories.record(rule, "nodes " + (Lag.MANY_NODES + 1) + "; " + story).journal();
    var snapshot = ClusterSnapshot.EMPTY;
    for (var entry : journal.read(0, Integer.MAX_VALUE)) {
      snapshot = ClusterFold.apply(snapshot, entry);

      assertThat(Lag.of(snapshot).merged()).isEqualTo(PnOperations.join(snapshot.running()));
    }
  }

  /// Makes updates on three nodes, and lets some of their messages arrive in any order.
  private static String randomStory(Rule rule, Random random) {
    var updates =
        rule.type() == DataType.CART ? List.of("+milk", "+eggs", "+bread") : List.of("+1", "+2");
    var steps = new ArrayList<String>();
    var waiting = new ArrayList<String>();
    for (int message = 1; message <= 4; message++) {
      int author = random.nextInt(3);
      var update = updates.get(random.nextInt(updates.size()));
      steps.add("n%d%s>m%d".formatted(author + 1, update, message));
      waiting.add("m%d>n%d".formatted(message, (author + 1) % 3 + 1));
      waiting.add("m%d>n%d".formatted(message, (author + 2) % 3 + 1));
      while (!waiting.isEmpty() && random.nextInt(4) > 0) {
        steps.add(waiting.remove(random.nextInt(waiting.size())));
      }
    }
    return "nodes 3; " + String.join(" ", steps);
  }

  private static void check(Iterable<JournalEntry> entries, String run) {
    var snapshot = ClusterSnapshot.EMPTY;
    int spreading = 0;
    for (var entry : entries) {
      snapshot = ClusterFold.apply(snapshot, entry);
      var behind = Lag.of(snapshot).behind();
      var verdict = Verdict.of(snapshot);
      var where = run + " at " + entry.position();
      if (verdict instanceof Verdict.Spreading(int upToDate, int nodes)) {
        spreading++;
        assertThat(behind).as(where).hasSize(nodes - upToDate);
      } else if (verdict.isConverged() || verdict instanceof Verdict.AgreeButWrong) {
        assertThat(behind).as(where).isEmpty();
      }
      if (snapshot.rule().type() != DataType.CART) {
        assertThat(behind).as(where).containsAll(changedByAnotherNode(snapshot));
      }
    }
    assertThat(spreading).as(run).isPositive();
  }

  private static List<String> changedByAnotherNode(ClusterSnapshot snapshot) {
    var running = snapshot.running();
    return running.stream()
        .filter(node -> running.stream().anyMatch(it -> node.state().lacks(it.state())))
        .map(node -> node.name())
        .toList();
  }
}
