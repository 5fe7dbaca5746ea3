package hearsay.ui.model.setup;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.Engine;
import hearsay.cluster.OpenFiles;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.run.StepTargets;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.UpdatesAtRisk;
import hearsay.ui.model.format.ConsistencyText;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The size and topology of the running cluster. A change needs the user's confirmation only if
/// updates would be lost. Application thread only.
public final class ClusterShape {
  private static final Texts TEXTS = Texts.of(ClusterShape.class);
  private static final Texts COMMANDS = Texts.of(CommandGate.class, "commands");

  /// Adding or removing this many nodes stalls the display noticeably.
  private static final int LARGE_RESIZE = 10;

  /// The number of frames until a new caption is visible: one for layout and one for drawing.
  private static final int PULSES_TO_BE_SEEN = 2;

  /// How long a resize waits for its announcement to be drawn. A hidden window draws nothing.
  private static final long MAX_WAIT_MILLIS = 500;

  private final RunController run;
  private final CommandGate gate;
  private final CommandGate sizeGate;
  private final Captions captions;
  private final Notices notices;
  private final IntConsumer startWith;
  private final ReadOnlyObjectWrapper<Topology> topology;
  private final ReadOnlyIntegerWrapper nodes;

  /// A latch that is released when the caption that announces a resize has become visible.
  private CountDownLatch announced = new CountDownLatch(0);

  private Map<String, NodeSnapshot> counted = Map.of();

  /// @param startWith begins a scene with a number of nodes
  ClusterShape(
      RunController run,
      CommandGate gate,
      Captions captions,
      Notices notices,
      IntConsumer startWith) {
    this.startWith = startWith;
    this.run = run;
    this.gate = gate.requiring(Control.EVERYTHING);
    sizeGate = gate.requiring(Control.NODES);
    this.captions = captions;
    this.notices = notices;
    topology = new ReadOnlyObjectWrapper<>(run.settings().topology());
    nodes = new ReadOnlyIntegerWrapper(run.settings().nodes());
  }

  public ReadOnlyObjectProperty<Topology> topologyProperty() {
    return topology.getReadOnlyProperty();
  }

  /// The number of local nodes, including crashed ones.
  public ReadOnlyIntegerProperty nodesProperty() {
    return nodes.getReadOnlyProperty();
  }

  public void setTopology(Topology wanted) {
    gate.press(() -> rewire(wanted));
  }

  private void rewire(Topology wanted) {
    if (wanted == run.setup().topology()) {
      return;
    }
    gate.act(
        TEXTS.get("choice.rewiring"),
        sides -> {
          var cluster = sides.main();
          var before = sides.latest();
          OpenFiles.checkTogether(builtIn(sides), cluster.nodes().size(), _ -> wanted);
          sides.take(new Step.Rewire(wanted));
          var now = sides.latest();
          var words = TEXTS.get("choice.topology", ClusterChoice.name(wanted));
          if (wanted == Topology.RANDOM
              && cluster.nodes().size() <= Topology.SMALL_RANDOM_DEGREE + 1) {
            words = TEXTS.get("choice.few", words, Topology.SMALL_RANDOM_DEGREE + 1);
          }
          return withEffects(words, before, now);
        },
        words -> {
          notices.withdrawRefusal();
          captions.showText(words);
        },
        reason ->
            notices.refuse(
                Notice.warning(
                    TEXTS.phrase("choice.refused", ClusterChoice.name(wanted), reason),
                    TEXTS.phrase("nodes.remedy"))));
  }

  /// Returns the clusters of both sides, or none if either uses a third-party engine.
  private static List<Cluster> builtIn(StepTargets sides) {
    return sides.all().stream().allMatch(Cluster.class::isInstance)
        ? sides.all().stream().map(Engine::asCluster).toList()
        : List.of();
  }

  /// Appends to `change` how it has affected the partition, the link faults and the quorums.
  private static String withEffects(String change, ClusterSnapshot before, ClusterSnapshot now) {
    var text = change;
    if (before.groups().size() > 1) {
      text =
          now.groups().size() > 1
              ? COMMANDS.get("partition.kept", change)
              : TEXTS.get("choice.bridging", change);
    } else if (addsHealthyLinks(before, now)) {
      text = TEXTS.get("links.spared", change);
    }
    return ConsistencyText.withEffect(text, before, now);
  }

  /// Whether fault-free links were added to a cluster that has degraded links.
  private static boolean addsHealthyLinks(ClusterSnapshot before, ClusterSnapshot now) {
    return now.links().values().stream()
            .anyMatch(link ->
                !before.links().containsKey(link.link()) && link.faults().equals(LinkFaults.NONE))
        && before.links().values().stream()
            .anyMatch(link -> !link.faults().withSevered(false).equals(LinkFaults.NONE));
  }

  /// The most nodes that the running rule allows, and that of any comparison cluster.
  public int maxNodes() {
    return gate.snapshots().stream().mapToInt(it -> it.rule().maxNodes()).min().orElseThrow();
  }

  public void addOne() {
    gate.press(this::addIfRoom);
  }

  private void addIfRoom() {
    var max = maxNodes();
    if (ownNodes().size() >= max) {
      captions.showText(TEXTS.phrase("nodes.most", "" + max));
    } else {
      resize(TEXTS.get("nodes.adding"), present -> Math.min(present + 1, max), same -> same);
    }
  }

  /// Sets the node count, from 1 to [#maxNodes]. Before the first step, that is a new setup. Later,
  /// nodes join, or the newest ones leave.
  public void setNodes(int wanted) {
    require(wanted >= 1 && wanted <= maxNodes(), "the node count must suit the data type");
    gate.press(() -> {
      if (isBeforeFirstStep()) {
        startWith.accept(wanted);
      } else {
        confirmIfLossy(wanted, () -> change(wanted));
      }
    });
  }

  /// Whether new nodes would lose nothing that the running ones have.
  private boolean isBeforeFirstStep() {
    var place = run.script().place();
    return place.taken() == 0
        && place.run().title().isEmpty()
        && place.run().scene().kind() != Scene.Kind.LESSON
        && run.abilities().isBuiltIn()
        && !run.latest().hasSeenExternal();
  }

  private void confirmIfLossy(int wanted, Runnable change) {
    var leaving = NodeNames.sorted(ownNodes()).stream().skip(wanted).collect(Collectors.toSet());
    var held =
        leaving.isEmpty()
            ? Optional.<UpdatesAtRisk>empty()
            : UpdatesAtRisk.find(leaving, gate.snapshots());
    if (held.isEmpty()) {
      change.run();
    } else if (sizeGate.isOpen()) {
      gate.confirmation()
          .ask(
              () ->
                  TEXTS.get(
                      "nodes.losing",
                      gate.latest().names().in(NodeNames.namesOrCount(leaving, TEXTS.get("nodes"))),
                      held.get().text()),
              () -> TEXTS.get("nodes.losing.yes"),
              change);
    }
  }

  private List<String> ownNodes() {
    return gate.latest().nodes().values().stream()
        .filter(node -> !node.isExternal())
        .map(NodeSnapshot::name)
        .toList();
  }

  private void change(int wanted) {
    var words = TEXTS.get("nodes.changing", wanted);
    if (Math.abs(wanted - nodes.get()) >= LARGE_RESIZE && announced.getCount() == 0) {
      // Announce it first, because the window will be too busy during the change.
      captions.showText(words);
      announced = new CountDownLatch(PULSES_TO_BE_SEEN);
    }
    resize(words, present -> wanted, its -> its.grownTo(wanted));
  }

  /// Resizes the cluster to the node count that the user typed. If the text is invalid, this method
  /// shows a caption and returns false.
  public boolean setNodes(String written) {
    var text = written.strip();
    var wanted = text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
    if (wanted < 1 || wanted > maxNodes()) {
      captions.showText(TEXTS.phrase("nodes.count", "" + maxNodes()));
      return false;
    }
    setNodes(wanted);
    return true;
  }

  private void resize(String words, IntUnaryOperator size, UnaryOperator<Topology> linked) {
    var seen = announced;
    sizeGate.act(
        words,
        sides -> {
          var _ = seen.await(MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
          var wanted = size.applyAsInt(sides.main().nodes().size());
          var before = sides.latest();
          var ours = builtIn(sides);
          if (!ours.isEmpty()) {
            OpenFiles.checkTogether(ours, wanted, each -> linked.apply(each.topology()));
            for (var each : ours) {
              if (linked.apply(each.topology()) != each.topology()) {
                sides.take(new Step.Rewire(linked.apply(each.topology())));
              }
            }
          }
          return resized(sides, wanted, before);
        },
        said -> {
          notices.withdrawRefusal();
          captions.showText(said);
        },
        reason -> {
          captions.withdraw(words);
          notices.refuse(
              Notice.warning(TEXTS.phrase("nodes.failed", reason), TEXTS.phrase("nodes.remedy")));
        });
  }

  /// Resizes a cluster on the command thread. Returns the text for a caption, or an empty string if
  /// there is nothing to say.
  private static String resized(StepTargets sides, int wanted, ClusterSnapshot before)
      throws IOException {
    var cluster = sides.main();
    var names = cluster.nodes();
    if (wanted > names.size()) {
      sides.take(new Step.Join(wanted - names.size()));
      var joined = cluster.nodes().subList(names.size(), wanted);
      var now = cluster.journal().latest();
      // The bar explains a node that has not found its peers.
      return joined.stream().anyMatch(now::awaitsPeers)
          ? ""
          : withEffects(TEXTS.get("nodes.joined", joined.size(), joined.getFirst()), before, now);
    }
    if (wanted < names.size()) {
      var removed = names.subList(wanted, names.size()).reversed();
      sides.take(new Step.Leave(removed));
      var words = TEXTS.get("nodes.removed", removed.size(), removed.getFirst());
      return ConsistencyText.withEffect(words, before, cluster.journal().latest());
    }
    return "";
  }

  @SuppressWarnings("ReferenceEquality") // snapshots share the map while it is unchanged
  void onFrame(ClusterSnapshot snapshot) {
    announced.countDown();
    if (!snapshot.topology().equals(topology.get().text())) {
      Topology.find(snapshot.topology()).ifPresent(topology::set);
    }
    if (snapshot.nodes() != counted) {
      counted = snapshot.nodes();
      nodes.set((int) counted.values().stream().filter(node -> !node.isExternal()).count());
    }
  }
}
