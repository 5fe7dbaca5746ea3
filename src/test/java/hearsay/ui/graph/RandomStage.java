package hearsay.ui.graph;

import static hearsay.ui.OnFx.onFx;
import static org.awaitility.Awaitility.await;

import atlantafx.base.theme.PrimerLight;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.ui.OnFx;
import hearsay.ui.draw.BundledFonts;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.graph.card.NodeCard;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;

/// A random run of a real cluster, drawn by a [GraphView] in an offscreen scene. The seed decides
/// the setup, the stage and the steps, but not the order in which racing messages arrive.
final class RandomStage implements AutoCloseable {
  /// The run is recorded with a short delay, and played with the usual one.
  private static final long RECORDED_HOP_NANOS = 40_000_000;

  private static final long HOP_NANOS = 1_200_000_000;
  private static final long SLOWDOWN = HOP_NANOS / RECORDED_HOP_NANOS;

  /// A little less than the time for which a message docks.
  private static final long FRAME_NANOS = 270_000_000;

  private static final int STEPS = 5;
  private static final int MAX_HOPS_OF_STEP = 4;

  // The lengths of these lists have no common factor, so consecutive seeds try all combinations.
  private static final List<Integer> COUNTS = List.of(5, 12, 3, 30, 8, 2, 150, 4, 20, 6, 50);
  private static final List<Rule> RULES =
      List.of(
          Rule.PN,
          Rule.PN,
          Rule.VERSIONED,
          Rule.OR_SET,
          Rule.OPERATIONS_CAUSAL,
          Rule.SIBLINGS,
          Rule.LWW);

  /// What windows of 1366×768 and 800×560 leave for the graph, without and with a pane.
  private static final List<Size> SIZES =
      List.of(new Size(1366, 530), new Size(800, 340), new Size(900, 530), new Size(480, 340));

  private static final List<String> NAMES =
      List.of(
          "Frankfurt",
          "Johannesburg",
          "Kuala Lumpur",
          "São Paulo",
          "Mumbai",
          "Amsterdam",
          "Melbourne",
          "Montréal",
          "Singapore",
          "Stockholm",
          "Warszawa",
          "Washington");

  private record Size(int width, int height) {}

  private final long seed;
  private final Random random;
  private final ClusterSettings settings;
  private final Size size;
  private final StageView stage;
  private final List<String> steps = new ArrayList<>();

  /// The journal position at the end of each step.
  private final List<Long> rests = new ArrayList<>();

  private final LabViewModel model;
  private final GraphView view;
  private long nowNanos;

  RandomStage(long seed) throws IOException {
    this.seed = seed;
    random = new Random(new Random(seed).nextLong());
    size = SIZES.get(Math.floorMod(seed, SIZES.size()));
    settings = settings();
    stage = settings.nodes() <= 3 && random.nextBoolean() ? StageView.INSIDE : StageView.GRAPH;
    var recording = new Recording(record(), List.of(), Map.of(), 0);
    FxThread.start();
    model = onFx(() -> LabViewModel.ofRecordingBeside(ClusterSettings.of(1)));
    view = onFx(() -> open(recording));
  }

  private ClusterSettings settings() {
    var rule = RULES.get(Math.floorMod(seed, RULES.size()));
    int wanted = COUNTS.get(Math.floorMod(seed, COUNTS.size()));
    int count = ClusterSettings.nodesRefusal(rule, wanted).isEmpty() ? wanted : 7;
    var plain = new ClusterSettings(count, rule, Topology.MESH, RECORDED_HOP_NANOS, seed);
    var named =
        random.nextBoolean()
            ? plain.withNames(NAMES.subList(0, Math.min(count, NAMES.size())))
            : plain;
    return plain.supportsQuorums() && count <= NAMES.size() && random.nextInt(3) == 0
        ? named.withConsistency(Consistency.MAJORITY)
        : named;
  }

  private Journal record() throws IOException {
    try (var cluster = Cluster.start(settings)) {
      long start = cluster.journal().end();
      for (int step = 0; step < STEPS; step++) {
        takeStep(cluster, step);
        awaitHops(cluster, 1, false);
        awaitHops(cluster, MAX_HOPS_OF_STEP - 1, true);
        rests.add(cluster.journal().end() + 1);
      }
      rests.addFirst(start + 1);
      return slowed(cluster.journal(), start);
    }
  }

  /// Every other run has a split, which it heals after two further steps.
  private void takeStep(Cluster cluster, int step) throws IOException {
    var nodes = new ArrayList<>(cluster.nodes());
    Collections.shuffle(nodes, random);
    var node = nodes.getFirst();
    if (step == 1 && random.nextBoolean()) {
      int half = 1 + random.nextInt(nodes.size() - 1);
      var sides = List.of(nodes.subList(0, half), nodes.subList(half, nodes.size()));
      cluster.linkEditor().partition(sides.stream().map(Set::copyOf).toList());
      steps.add("split off " + half);
    } else if (step == STEPS - 1 && steps.get(1).startsWith("split")) {
      cluster.linkEditor().healAll();
      steps.add("heal");
    } else if (step > 0 && random.nextInt(5) == 0) {
      cluster.crash(node);
      awaitHops(cluster, 1, false);
      cluster.restart(node);
      steps.add("restart " + node);
    } else if (random.nextInt(4) == 0) {
      for (int click = 0; click < 12; click++) {
        update(cluster, node);
      }
      steps.add("12 clicks on " + node);
    } else {
      var writers = nodes.subList(0, Math.min(nodes.size(), 1 + random.nextInt(3)));
      writers.forEach(it -> update(cluster, it));
      steps.add("click " + writers);
    }
  }

  private void update(Cluster cluster, String node) {
    var item = Item.values()[random.nextInt(Item.values().length)];
    boolean isUp = random.nextInt(5) > 0;
    var update =
        settings.rule().type().isCounter()
            ? Operation.of(isUp ? 1 : -1)
            : isUp ? new Operation.Add(item) : new Operation.Remove(item);
    var _ = cluster.operate(node, update, cluster.nextClockMillis());
  }

  private static void awaitHops(Cluster cluster, int hops, boolean endsAtRest) {
    long until = cluster.nowNanos() + hops * RECORDED_HOP_NANOS;
    await()
        .pollInterval(Duration.ofMillis(5))
        .until(() ->
            cluster.nowNanos() >= until
                || (endsAtRest && Settling.isPlayedOut(cluster.journal().latest())));
  }

  /// Returns the same run on a slower clock, whose rate an added entry sets at `start`.
  private static Journal slowed(Journal journal, long start) {
    var entries = new ArrayList<JournalEntry>();
    for (var entry : journal.read(0, (int) journal.end())) {
      long millis = 1 + entry.atNanos() * SLOWDOWN / 1_000_000;
      if (entry.position() == start) {
        var pace = new JournalEvent.PaceChanged(HOP_NANOS, 1.0 / SLOWDOWN);
        entries.add(new JournalEntry(entries.size(), entry.atNanos(), millis, pace));
      }
      entries.add(new JournalEntry(entries.size(), entry.atNanos(), millis, entry.event()));
    }
    return Journal.recorded(ClusterSnapshot.EMPTY, entries);
  }

  private GraphView open(Recording recording) {
    BundledFonts.install();
    model.recordings().show(recording, "");
    model.appearance().stageProperty().set(stage);
    var graph = new GraphView(model);
    var scene = new Scene(new StackPane(graph), size.width, size.height);
    scene.setUserAgentStylesheet(new PrimerLight().getUserAgentStylesheet());
    for (var sheet : List.of("hearsay.css", "cards.css", "graph.css")) {
      var url = RandomStage.class.getResource("/hearsay/assets/styles/" + sheet);
      scene.getStylesheets().add(Objects.requireNonNull(url).toExternalForm());
    }
    return graph;
  }

  /// Plays the run, and then shows the end of each step at rest. `check` sees each frame on the
  /// JavaFX thread, and may [#advance] it.
  void play(Consumer<RandomStage> check) {
    var timeline = model.timeline();
    FxThread.run(() -> {
      seek(rests.getFirst());
      timeline.play();
    });
    while (onFx(timeline.playingProperty()::get)) {
      FxThread.run(() -> {
        advance(FRAME_NANOS);
        show(check);
      });
    }
    for (long position : rests) {
      FxThread.run(() -> {
        seek(Math.min(position, timeline.journal().end()));
        show(check);
      });
    }
  }

  /// A still picture with a message under way cannot tell whether that is only passing.
  private void show(Consumer<RandomStage> check) {
    if (model.timeline().playingProperty().get() || model.landings().moving().isEmpty()) {
      check.accept(this);
    }
  }

  private void seek(long position) {
    model.timeline().seek(position);
    advance(0);
    advance(0);
  }

  /// Shows the frame that is due after some real time.
  void advance(long nanos) {
    nowNanos += nanos;
    model.pulse(nowNanos);
    // Nodes that one pass adds are styled only in the next.
    for (int pass = 0; pass < 2; pass++) {
      view.getParent().applyCss();
      view.getParent().layout();
    }
  }

  GraphView view() {
    return view;
  }

  ClusterSnapshot snapshot() {
    return model.snapshotProperty().get();
  }

  /// Returns the cards that are controls. Above 100 nodes, most others are only painted.
  List<NodeCard> cards() {
    return view.lookupAll(".card").stream()
        .filter(NodeCard.class::isInstance)
        .map(NodeCard.class::cast)
        .toList();
  }

  @Override
  public String toString() {
    return "seed %d: %d nodes, %s, %s, %s of %d×%d, %s"
        .formatted(
            seed,
            settings.nodes(),
            settings.rule(),
            settings.consistency(),
            stage,
            size.width,
            size.height,
            steps);
  }

  @Override
  public void close() {
    OnFx.close(model);
  }
}
