package hearsay.process;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.transport.LossReason;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// What [FewFilesTest] has done in a process of its own; it prints what came of it.
final class FewFilesLab {
  private static final int CROWD = 100;
  private static final long HOP_NANOS = 200_000_000;
  private static final long LOOK_NANOS = 10_000_000;

  private FewFilesLab() {}

  static void main(String[] arguments) throws IOException {
    if (arguments[0].equals("twins")) {
      twins();
      return;
    }
    var settings = new ClusterSettings(CROWD, Rule.VERSIONED, Topology.RING, HOP_NANOS, 1);
    try (var cluster = Cluster.start(settings)) {
      try {
        if (arguments[0].equals("grow")) {
          cluster.addNodes(CROWD * 2);
        } else {
          cluster.setTopology(Topology.MESH);
          flood(cluster);
        }
      } catch (IOException | IllegalArgumentException refused) {
        IO.println(refused.getMessage());
      }
      var now = cluster.journal().latest();
      IO.println("done: " + now.topology() + " of " + now.nodes().size());
    }
  }

  private static void twins() throws IOException {
    try (var lab = new PulsedLab(new ClusterSettings(12, Rule.PN, Topology.MESH, HOP_NANOS, 1))) {
      var choice = lab.model().choice();
      tell(lab, "beside", () -> choice.askFor(lab.model().comparison().variants().getFirst()));
      tell(lab, "twenty", () -> choice.shape().setNodes(20));
      tell(lab, "a thousand", () -> choice.shape().setNodes(1_000));
      tell(lab, "one", () -> choice.shape().setNodes(1));
      tell(
          lab,
          "twelve, twice",
          () -> {
            choice.shape().setNodes(12);
            choice.shape().setNodes(12);
          });
      tell(lab, "start over", choice::startOver);
      tell(
          lab,
          "during a restart",
          () -> {
            choice.gossip().changeTree(same -> same);
            choice.shape().setNodes(13);
          });
      tell(
          lab,
          "a ring of sixty",
          () -> {
            choice.shape().setTopology(Topology.RING);
            choice.shape().setNodes(60);
          });
      tell(lab, "their mesh", () -> choice.shape().setTopology(Topology.MESH));
      IO.println("done");
    }
  }

  private static void tell(PulsedLab lab, String name, Runnable deed) {
    deed.run();
    lab.model().gate().confirmation().confirm();
    lab.pulse();
    var first = lab.model();
    var second = Objects.requireNonNull(first.comparison().shownProperty().get());
    lab.until(() -> !second.isBusy());
    var shapes =
        Stream.of(first, second)
            .map(model -> model.timeline().journal().latest())
            .map(now -> now.topology() + " of " + now.nodes().size());
    IO.println(name + ": " + shapes.toList() + ", refusals: " + first.notices().shown().size());
  }

  /// Each tells all others, until most of that has arrived or anything has not.
  private static void flood(Cluster cluster) {
    long next = cluster.journal().end();
    cluster.operateConcurrently(Map.of("n1", Operation.of(1)));
    for (int delivered = 0; delivered < CROWD * (CROWD - 2); LockSupport.parkNanos(LOOK_NANOS)) {
      for (var entry : cluster.journal().read(next, CROWD * CROWD)) {
        next = entry.position() + 1;
        delivered += entry.event() instanceof JournalEvent.FrameDelivered ? 1 : 0;
        if (entry.event() instanceof JournalEvent.FrameUnsent unsent
            && unsent.reason().equals(LossReason.UNREACHABLE.detail())) {
          IO.println(unsent);
          return;
        }
      }
    }
  }
}
