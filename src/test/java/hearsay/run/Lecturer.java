package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/// Drives a controller in memory, and fails if anything is refused.
public final class Lecturer implements AutoCloseable {
  static final String EXAMPLE =
      """
      # Week 1
      scene: A lost update
      rule versioned; nodes 3; manual off
      say: Three servers count likes.
      n1+1 # the first like
      ask: What will they show?
      note: Most say 3.
      together n1 +1, n2 +1
      say: They agree, but on 2.

      # The repair
      scene: One entry per node
      rule pn; nodes 3; manual off
      together n1 +1, n2 +1
      """;

  public final ClusterSettings base = ClusterSettings.of(3).withHost(new MemoryHost());
  public final RunController run = RunController.headless(base);

  public Lecturer() {
    run.setListener(
        new RunListener() {
          @Override
          public void failed(Failure what, Throwable cause) {
            throw new AssertionError(cause);
          }
        });
  }

  private static <T> Callback<T> strictly() {
    return new Callback<>(
        _ -> {},
        cause -> {
          throw new AssertionError(cause);
        });
  }

  public void open(String text) throws StoryException {
    run.open(Lecture.parse(text), it -> base.withRule(it.ruleAfter(Rule.PN)), strictly());
  }

  void revise(String text) throws StoryException {
    run.revise(Lecture.parse(text), it -> base.withRule(it.ruleAfter(Rule.PN)), strictly());
  }

  public void begin(ClusterSettings setup) {
    run.begin(Scene.of(setup), strictly());
  }

  void take(Step step) {
    run.act("", sides -> sides.take(step), strictly());
    settle();
  }

  /// Returns false at the end.
  public boolean next() {
    var hasMoved = new AtomicBoolean(true);
    run.next(() -> hasMoved.set(false));
    settle();
    return hasMoved.get();
  }

  void next(int times) {
    IntStream.range(0, times).forEach(_ -> assertThat(next()).isTrue());
  }

  private void settle() {
    if (!GossipWait.awaitHeld(cluster())) {
      new GossipWait(0).settle(cluster());
    }
  }

  /// Pauses as the window's button does.
  void pause() {
    cluster().time().pause();
  }

  void play() {
    cluster().time().resume();
    settle();
  }

  private Cluster cluster() {
    return run.engines().getFirst().asCluster();
  }

  public Outline outline() {
    return run.script().outline();
  }

  List<Long> values() {
    var now = run.script().place().snapshot();
    return NodeNames.sorted(now.nodes().keySet()).stream()
        .map(it -> ((CounterState) now.node(it).orElseThrow().state()).value().longValue())
        .toList();
  }

  /// The scene, the kind and text of the press, and the values.
  String shown() {
    return outline().index()
        + " "
        + outline().press().map(it -> (it.kind() + " " + it.text()).strip()).orElse("improvised")
        + " "
        + values();
  }

  /// Presses *Next* to the end, and returns what was shown first and after each press.
  List<String> playAll() {
    var seen = new ArrayList<>(List.of(shown()));
    while (next()) {
      seen.add(shown());
    }
    return seen;
  }

  @Override
  public void close() {
    run.close();
  }
}
