package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.Host;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Rule;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.run.FaultStories;
import hearsay.run.RecordedScene;
import hearsay.run.StoryRecorder;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A story ends the same in the window at any pace, in `rule play` and in every export.
class SameEndingTest {
  private static final List<String> STAGES =
      List.of("show graph", "show inside", "show both", "show diagram vector");

  /// Longer than any delay of a log.
  private static final Duration DISCUSSION = Duration.ofSeconds(6);

  @ParameterizedTest
  @CsvSource(
      delimiter = '/',
      textBlock =
          """
          nodes 2; log on; manual off; n1+1; crash n1; crash n2; restart n2 / n1 down, n2 1
          nodes 2; log on; manual off; n1+1; meanwhile crash n2; crash n1; restart n2 / n1 down, n2 0
          nodes 2; manual off; faults n1-n2 latency 50 s; n1+1; cut n1-n2 / n1 1, n2 1
          nodes 2; manual off; n1+4; crash n2; pause; restart n2 / n1 4, n2 0
          nodes 2; manual off; n1+4; crash n2; pause; restart n2; play / n1 4, n2 4
          nodes 2; log on; manual off; n1+4; crash n2; erase n2; pause; restart n2 / n1 4, n2 0
          nodes 2; log on; manual off; n1+4; crash n2; n1+1; pause; restart n2 / n1 5, n2 4
          nodes 1; log on; bug early-ack; n1+1; n1+1; crash n1; restart n1 / n1 0
          nodes 3; manual off; split n1 n2 | n3; n3+5; crash n1; crash n2; join / n1 down, n2 down, n3 5, n4 5
          """)
  void everyWayOfPlayingGivesTheRightEnding(String steps, String ending) throws Exception {
    var endings = endings("scene: Test\n" + steps, MemoryHost::new);
    assertThat(endings).allSatisfy((way, it) -> assertThat(it).as(way).isEqualTo(ending));
  }

  @Test
  void storyWithoutASeedDoesNotTakeThatOfTheStoryBefore() throws Exception {
    var rumour = "scene: Rumour\nnodes 20; %s gossip push stop after 1; manual off\nn1+1";
    try (var presenter = new Presenter(window(new MemoryHost()))) {
      presenter.open(rumour.formatted("seed 7;"));
      presenter.open(rumour.formatted(""));
      presenter.next();

      var base = ClusterSettings.of(1).withHost(new MemoryHost());
      assertThat(ending(presenter.lab.now())).isEqualTo(recorded(rumour.formatted(""), base));
    }
  }

  @RepeatedTest(60)
  @Tag("long")
  @Sweep.Sample(every = 4)
  void messageThatWasSentOutlivesItsSendersCrashOnRealSockets() throws Exception {
    var story = "nodes 2; manual off; n1+1; meanwhile crash n1";
    assertThat(recorded(story, ClusterSettings.of(1))).isEqualTo("n1 down, n2 1");
  }

  @RepeatedTest(10)
  @Tag("long")
  void earlierOfTwoConcurrentUpdatesWinsATieOnRealSockets() throws Exception {
    var story = "rule versioned; nodes 4; manual off; n3+1; n2+1; meanwhile n1-1";
    assertThat(recorded(story, base(story))).isEqualTo("n1 0, n2 2, n3 2, n4 2");
  }

  static LongStream seeds() {
    return Seeds.from(1, Long.getLong("sequences", 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("long")
  @Sweep.Sample(every = 4)
  void randomStoryEndsTheSameOnEveryStage(long seed) throws Exception {
    var endings = new LinkedHashMap<String, String>();
    for (var stage : STAGES) {
      endings(FaultStories.of(seed, stage), () -> new MemoryHost(seed))
          .forEach((way, ending) -> endings.put(stage + ", " + way, ending));
    }
    assertAgree(endings, seed);
  }

  static LongStream fewSeeds() {
    return Seeds.from(1, Long.getLong("sequences", 2));
  }

  @ParameterizedTest
  @MethodSource("fewSeeds")
  @Tag("long")
  void randomStoryEndsTheSameOnRealSockets(long seed) throws Exception {
    var story = FaultStories.of(seed, STAGES.get((int) (seed % 2)));
    var endings = headless(story, () -> Host.SYSTEM);
    endings.put("window", presented(story, window(Host.SYSTEM).withHopNanos(0), Duration.ZERO));
    endings.put("memory", recorded(story, base(story).withHost(new MemoryHost())));
    assertAgree(endings, seed);
  }

  private static void assertAgree(Map<String, String> endings, long seed) {
    var ways =
        endings.keySet().stream().collect(Collectors.groupingBy(endings::get, Collectors.toList()));
    assertThat(ways).as("seed %d:%n%s", seed, FaultStories.of(seed, "")).hasSize(1);
  }

  private static Map<String, String> endings(String story, Supplier<Host> hosts) throws Exception {
    var endings = headless(story, hosts);
    endings.put("quick presses", presented(story, window(hosts.get()), Duration.ZERO));
    endings.put("slow presses", presented(story, window(hosts.get()), DISCUSSION));
    endings.put("jump to the end", jumped(story, window(hosts.get())));
    return endings;
  }

  private static Map<String, String> headless(String story, Supplier<Host> hosts)
      throws IOException, StoryException {
    var endings = new LinkedHashMap<String, String>();
    var base = base(story);
    endings.put("rule play", recorded(story, base.withHost(hosts.get())));
    var watchable = StoryRecorder.WATCHABLE.withRule(base.rule());
    endings.put("picture", recorded(story, watchable.withHost(hosts.get())));
    var lecture = Lecture.parse(story);
    var paged = watchable.withHost(hosts.get());
    var page = RecordedScene.of(lecture, lecture.scenes(), _ -> paged).getFirst();
    endings.put("page", ending(page.journal().snapshotAt(page.positions().getLast())));
    return endings;
  }

  private static ClusterSettings base(String story) throws StoryException {
    return ClusterSettings.of(1).withRule(Story.parse(story).ruleAfter(Rule.PN));
  }

  private static ClusterSettings window(Host host) {
    return ClusterSettings.of(5)
        .withHopNanos(Pace.LECTURE_HOP_NANOS)
        .withSomeDiscovery()
        .withHost(host);
  }

  private static String recorded(String story, ClusterSettings base)
      throws IOException, StoryException {
    return ending(StoryRecorder.record(Story.parse(story), base).journal().latest());
  }

  private static String presented(String story, ClusterSettings window, Duration pause)
      throws IOException, StoryException {
    try (var presenter = new Presenter(window)) {
      presenter.open(story);
      int presses = Lecture.parse(story).scenes().getFirst().presses().size();
      for (int press = 1; press < presses; press++) {
        presenter.model.steps().next();
        presenter.lab.pulse();
        window.host().scheduler().sleep(pause);
      }
      return settled(presenter);
    }
  }

  private static String jumped(String story, ClusterSettings window) throws IOException {
    try (var presenter = new Presenter(window)) {
      presenter.open(story);
      presenter.model.steps().goTo(presenter.list().chips().getLast());
      return settled(presenter);
    }
  }

  /// Without the message delay, the last step's gossip does not keep the test waiting.
  private static String settled(Presenter presenter) {
    presenter.lab.pulse();
    presenter.model.pace().setHopNanos(0);
    presenter.act(_ -> {});
    return ending(presenter.lab.now());
  }

  private static String ending(ClusterSnapshot end) {
    var nodes = end.nodes().values().stream().map(it -> it.name() + " " + value(it));
    var reads =
        end.nodes().keySet().stream()
            .flatMap(it -> end.requests().lastRead(it).stream())
            .map(it ->
                "read at " + it.node() + " " + (it.state() == null ? null : it.state().value()));
    return Stream.concat(nodes, reads).sorted().collect(Collectors.joining(", "));
  }

  private static Object value(NodeSnapshot node) {
    return switch (node.state()) {
      case ReplicaState _ when !node.isRunning() -> "down";
      case CounterState counter -> counter.value();
      case CartState cart -> cart.items();
    };
  }
}
