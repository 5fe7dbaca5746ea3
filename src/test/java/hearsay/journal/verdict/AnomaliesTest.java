package hearsay.journal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cli.RootCommand;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.merge.Recovery;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.story.Stories;
import hearsay.story.StoryException;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.expression.Value;
import hearsay.ui.model.narration.Status;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.narration.manual.ManualClaim;
import hearsay.ui.model.narration.operations.OperationClaim;
import hearsay.verify.rule.DeliveryReport;
import hearsay.verify.rule.ModelState;
import hearsay.verify.rule.ModelStep;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.Subject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Plays random stories, and compares the anomalies that the message bar, lessons and `rule play`
/// report with those of an [AnomalyOracle].
class AnomaliesTest {
  private static final int STORIES = Integer.getInteger("stories", 5);
  private static final int STEPS = 20;
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Texts REPORT = Texts.of(DeliveryReport.class);

  private final Set<String> found = new HashSet<>();

  static List<Rule> rules() {
    return Rule.BUILT_IN;
  }

  @ParameterizedTest
  @MethodSource("rules")
  @Tag("long")
  void messageBarLessonsAndCommandLineAgreeWithTheOracle(Rule rule) throws Exception {
    for (int seed = 0; seed < STORIES; seed++) {
      var steps = randomStory(rule, new Random(seed)).steps();
      var story = steps.stream().map(ModelStep::toString).collect(Collectors.joining(" "));
      try {
        check(rule, steps, "nodes 3; " + story);
      } catch (AssertionError e) {
        throw new AssertionError("seed %d: %s".formatted(seed, story), e);
      }
    }

    var expected =
        Map.of(
            Rule.PN, Set.of("premature"),
            Rule.VERSIONED, Set.of("lost"),
            Rule.LWW, Set.of("vanished"),
            Rule.SIBLINGS, Set.of("revived"),
            Rule.OPERATIONS_ARRIVAL, Set.of("premature", "repeated"),
            Rule.OPERATIONS_FIFO, Set.of("premature"));
    assertThat(found).containsAll(expected.getOrDefault(rule, Set.of()));
    assertThat(found.isEmpty()).isNotEqualTo(expected.containsKey(rule));
  }

  private static ModelStory randomStory(Rule rule, Random random) {
    ModelState<?> now = ModelState.start(Subject.of(rule), NODES.size());
    int messages = 0;
    while (now.story().steps().size() < STEPS) {
      int node = 1 + random.nextInt(NODES.size());
      int choice = random.nextInt(20);
      var step =
          choice < 10 && messages > 0
              ? new ModelStep.Deliver(Math.max(1, messages - random.nextInt(3)), node)
              : choice < 17
                  ? new ModelStep.Apply(
                      node,
                      operation(rule, random),
                      OptionalLong.empty(),
                      OptionalInt.of(messages + 1))
                  : choice < 19
                      ? new ModelStep.Send(node, messages + 1)
                      : new ModelStep.Restart(node);
      try {
        now = now.then(step);
        messages += step.sent().isPresent() ? 1 : 0;
      } catch (StoryException _) {
        // The rule refuses the step, so another is drawn.
      }
    }
    return now.story();
  }

  private static Operation operation(Rule rule, Random random) {
    if (rule.type().isCounter()) {
      return Operation.of(random.nextBoolean() ? -1 : rule.type().hasHistory() ? 10 : 1);
    }
    var item = random.nextBoolean() ? Item.MILK : Item.EGGS;
    return random.nextInt(3) == 0 ? new Operation.Add(item) : new Operation.Remove(item);
  }

  private void check(Rule rule, List<ModelStep> steps, String story) throws Exception {
    var session = Stories.record(rule, story);
    var journal = session.journal();
    var oracle = new AnomalyOracle(rule);
    var before = journal.snapshotAt(0);
    for (int i = 0; i < steps.size(); i++) {
      var step = steps.get(i);
      var now = journal.snapshotAt(session.bookmarks().get(i).position());
      var was = oracle.anomalies(step.node(), items(before, step.node()));
      oracle.accept(step);
      try {
        checkLessons(oracle, new Snapshots(now, Map.of(), journal));
        var is = oracle.anomalies(step.node(), items(now, step.node()));
        checkMessageBar(
            step, was, is, StatusFollower.at(journal, now.position(), Optional.empty()), rule);
      } catch (AssertionError e) {
        throw new AssertionError("step %d, %s".formatted(i + 1, step), e);
      }
      before = now;
    }
    checkCommandLine(oracle, story, journal.latest());
    if (!rule.type().hasHistory() && oracle.isCertain()) {
      checkLostUpdates(oracle, journal);
    }
  }

  private static Set<Item> items(ClusterSnapshot now, int node) {
    return now.node("n" + node)
        .flatMap(it -> ExpectedCart.cartOf(it.state()))
        .map(it -> it.items())
        .orElse(Set.of());
  }

  private void checkLessons(AnomalyOracle oracle, Snapshots run) {
    var all =
        IntStream.rangeClosed(1, NODES.size())
            .mapToObj(node -> oracle.anomalies(node, items(run.now(), node)))
            .toList();
    Map.<String, IntPredicate>of(
            "premature", i -> !all.get(i).premature().isEmpty(),
            "vanished", i -> !all.get(i).lost().isEmpty(),
            "revived", i -> !all.get(i).returned().isEmpty())
        .forEach((function, isAt) -> {
          var holds = IntStream.range(0, NODES.size()).anyMatch(isAt);
          assertThat(Expression.parse(function).holds(run)).as(function).isEqualTo(holds);
          note(function, holds);
        });
    for (int node = 1; node <= NODES.size() && oracle.isCertain(); node++) {
      assertThat(Expression.parse("versions(n" + node + ")").evaluate(run))
          .isEqualTo(new Value.Vector(oracle.version(node)));
    }
  }

  private void note(String anomaly, boolean holds) {
    if (holds) {
      found.add(anomaly);
    }
  }

  /// The bar names what a step has brought about, unless its headline has worse news.
  private void checkMessageBar(
      ModelStep step, AnomalyOracle.Found was, AnomalyOracle.Found is, Status status, Rule rule) {
    var claims = claims(status);
    var isDelivery = step instanceof ModelStep.Deliver;
    var hasWorseNews =
        status.headline().kind().isWrong()
            && !(status.headline() instanceof ManualClaim.Anomaly)
            && !(status.headline() instanceof OperationClaim.Premature);

    var isNewEffect = !was.premature().keySet().containsAll(is.premature().keySet());
    assertThat(has(claims, ManualClaim.EffectBeforeCause.class))
        .isEqualTo(isNewEffect && isDelivery && !rule.isOperationBased());

    var isRepeated = isDelivery && !was.repeated().equals(is.repeated());
    note("repeated", isRepeated);
    if (isDelivery) {
      assertThat(has(claims, OperationClaim.Repeated.class)).isEqualTo(isRepeated);
      assertThat(has(claims, OperationClaim.Premature.class))
          .isEqualTo(!is.premature().isEmpty() && rule.isOperationBased() && !hasWorseNews);
    }

    var isNewlyWrong =
        !was.lost().containsAll(is.lost()) || !was.returned().containsAll(is.returned());
    assertThat(has(claims, ManualClaim.WrongCart.class)).isEqualTo(isNewlyWrong && !hasWorseNews);
    if (status.headline() instanceof ManualClaim.WrongCart(_, var items, var isLost)) {
      assertThat(isLost ? is.lost() : is.returned()).containsAll(items);
    }
  }

  private static List<Claim> claims(Status status) {
    var claims = new ArrayList<>(List.of(status.headline()));
    if (status.line().orElseThrow() instanceof ManualClaim.Account(var parts)) {
      claims.addAll(parts);
    }
    return claims;
  }

  private static boolean has(List<Claim> claims, Class<? extends Claim> type) {
    return claims.stream().anyMatch(type::isInstance);
  }

  private static void checkCommandLine(AnomalyOracle oracle, String story, ClusterSnapshot end) {
    var text = new StringWriter();
    var out = new PrintWriter(text, true);
    assertThat(RootCommand.execute(out, out, "rule", "play", end.rule().keyword(), story)).isZero();
    var blocks = text.toString().split("(?m)^(?=n\\d)", -1);
    for (int node = 1; node <= NODES.size(); node++) {
      var lines = blocks[node - 1].lines().map(String::strip).toList();
      var anomalies = oracle.anomalies(node, items(end, node));
      if (!end.rule().type().isCounter()) {
        assertThat(lines.getFirst().endsWith(")"))
            .as("has an expected cart: %s", lines)
            .isEqualTo(!anomalies.lost().isEmpty() || !anomalies.returned().isEmpty());
      }
      var name = "n" + node;
      var expected = reportLines(anomalies);
      end.broadcasts()
          .map(live -> new DeliveryReport(live).details(name))
          .ifPresent(
              live -> assertThat(anomalyLines(live)).containsExactlyInAnyOrderElementsOf(expected));
      if (end.rule().isOperationBased()) {
        assertThat(anomalyLines(lines)).containsExactlyInAnyOrderElementsOf(expected);
      }
    }
  }

  private static List<String> reportLines(AnomalyOracle.Found anomalies) {
    var lines = new ArrayList<String>();
    anomalies
        .repeated()
        .forEach((name, times) -> lines.add(REPORT.get("delivery.repeated", name, times)));
    anomalies
        .premature()
        .forEach((name, causes) ->
            lines.add(REPORT.get("delivery.premature", name, String.join(", ", causes))));
    return lines;
  }

  private static List<String> anomalyLines(List<String> lines) {
    var starts =
        Stream.of("delivery.repeated", "delivery.premature")
            .map(key -> REPORT.get(key).split("\\{", 2)[0])
            .toList();
    return lines.stream().filter(line -> starts.stream().anyMatch(line::startsWith)).toList();
  }

  private void checkLostUpdates(AnomalyOracle oracle, Journal journal) {
    var end = journal.latest();
    var named = Convergence.of(end, Recovery.NONE).total().lost().values().stream();

    assertThat(named.mapToLong(it -> it.increments() + it.decrements()).sum())
        .isEqualTo(oracle.countLost());
    assertThat(Expression.parse("lost = " + oracle.countLost()).holds(new Snapshots(end, Map.of())))
        .isTrue();
    note("lost", oracle.countLost() > 0);
  }

  @Test
  void messageBarAndLessonsAgreeOnReadsThatGoBackInTime() throws Exception {
    var settings = new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1).withManual(true);
    for (int seed = 0; seed < STORIES; seed++) {
      try (var cluster = Cluster.start(settings.withConsistency(Consistency.MAJORITY))) {
        checkReads(cluster, new Random(seed));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }

    assertThat(found).contains("regressed", "masked");
  }

  /// Alternates undelivered writes with reads that each ask one other node.
  private void checkReads(Cluster cluster, Random random) {
    var journal = cluster.journal();
    var reads = new ArrayList<ClientRequest>();
    var hasRegressed = false;
    for (int round = 0; round < 5; round++) {
      var update = Operation.of(List.of(1, 2, -1).get(random.nextInt(3)));
      cluster
          .manual()
          .play(new Step.Update(NODES.get(random.nextInt(3)), update, 0L, null, List.of()));
      int reader = random.nextInt(3);
      var link = new Link(NODES.get(reader), NODES.get((reader + 1 + random.nextInt(2)) % 3));
      var _ = cluster.read(link.from());
      for (var way : List.of(link, link.reversed())) {
        var waiting = journal.latest().waiting().stream().filter(it -> it.link().equals(way));
        cluster.manual().deliver(waiting.toList().getLast().frame());
      }
      var now = journal.latest();
      var read = now.requests().lastRead(link.from()).orElseThrow();
      var isOlder = reads.stream().anyMatch(earlier -> AnomalyOracle.isOlder(read, earlier));
      hasRegressed |= isOlder;
      note("regressed", isOlder);
      note("masked", !isOlder && reads.stream().anyMatch(it -> Anomalies.lacksUpdates(read, it)));
      reads.add(read);

      assertThat(
              has(
                  claims(StatusFollower.at(journal, now.position(), Optional.empty())),
                  ManualClaim.NewThenOld.class))
          .isEqualTo(isOlder);
      assertThat(Expression.parse("regressed").holds(new Snapshots(now, Map.of(), journal)))
          .isEqualTo(hasRegressed);
    }
  }
}
