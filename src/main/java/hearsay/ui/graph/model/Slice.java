package hearsay.ui.graph.model;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StateHash;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Description.Kind;
import hearsay.journal.description.Description.Row;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// One slice of the pie that tells states apart where their entries do not fit. Each entry on which
/// the running nodes differ has an equal share of the pie, in the same place on every node. The
/// share is empty on the nodes with the fewest of the entry's updates, and full on those with the
/// most.
///
/// @param colour the index of a node colour, or [Cell#NEUTRAL]
/// @param from the start, as a fraction of the pie
public record Slice(int colour, double from, double to) {
  /// If more entries differ, neighbouring entries share a slice.
  static final int MAX_SLICES = 12;

  /// If a comparison would take more entries than this, a single slice shows the version.
  private static final int MAX_COMPARED = 50_000;

  /// Returns the slices of each state that a running node has; no states if the nodes agree.
  static Map<StateHash, List<Slice>> of(ClusterSnapshot snapshot) {
    var distinct = new HashMap<StateHash, ReplicaState>();
    for (var node : snapshot.nodes().values()) {
      if (node.isRunning()) {
        distinct.putIfAbsent(node.state().hash(), node.state());
      }
    }
    if (distinct.size() < 2) {
      return Map.of();
    }
    var states = List.copyOf(distinct.values());
    var shares = shares(states);
    int count = Math.min(MAX_SLICES, shares.size());
    var pies = new HashMap<StateHash, List<Slice>>();
    for (var state = 0; state < states.size(); state++) {
      var pie = new ArrayList<Slice>();
      for (var i = 0; i < count; i++) {
        var joint = shares.subList(i * shares.size() / count, (i + 1) * shares.size() / count);
        var filled = 0.0;
        for (var share : joint) {
          filled += share.filled(state);
        }
        if (filled > 0) {
          var to = (i + filled / joint.size()) / count;
          pie.add(new Slice(joint.getFirst().colour, (double) i / count, to));
        }
      }
      pies.put(states.get(state).hash(), List.copyOf(pie));
    }
    return Collections.unmodifiableMap(pies);
  }

  /// Lays the slices of a pie out in a bar.
  static Row progress(List<Slice> slices) {
    var cells = new ArrayList<Cell>();
    var end = 0.0;
    for (var slice : slices) {
      cells.add(new Cell("", "", Cell.EMPTY, slice.from() - end));
      cells.add(new Cell("", "", slice.colour(), slice.to() - slice.from()));
      end = slice.to();
    }
    cells.add(new Cell("", "", Cell.EMPTY, 1 - end));
    return new Row(Kind.PROGRESS, "", "", cells);
  }

  private static List<Share> shares(List<ReplicaState> states) {
    int largest = states.stream().mapToInt(it -> it.history().size()).max().orElse(0);
    var shares = new ArrayList<Share>();
    if (largest == 0 || (long) states.size() * Math.max(largest, states.size()) > MAX_COMPARED) {
      var versions = states.stream().mapToDouble(it -> it.version().doubleValue()).toArray();
      shares.add(new Share(Cell.NEUTRAL, versions));
    } else {
      var updates = new HashMap<ActorId, double[]>();
      for (var i = 0; i < states.size(); i++) {
        var state = states.get(i).history();
        for (var entry = 0; entry < state.size(); entry++) {
          updates.computeIfAbsent(state.actorAt(entry), _ -> new double[states.size()])[i] =
              (double) state.incrementsAt(entry) + state.decrementsAt(entry);
        }
      }
      new TreeMap<>(updates)
          .forEach((actor, counts) -> shares.add(new Share(Replicas.colour(actor.name()), counts)));
    }
    shares.removeIf(share -> share.most == share.fewest);
    return shares;
  }

  /// The number of updates that each state has in one entry.
  private static final class Share {
    final int colour;
    final double fewest;
    final double most;
    private final double[] updates;

    Share(int colour, double[] updates) {
      var range = Arrays.stream(updates).summaryStatistics();
      this.colour = colour;
      this.updates = updates;
      fewest = range.getMin();
      most = range.getMax();
    }

    double filled(int state) {
      return (updates[state] - fewest) / (most - fewest);
    }
  }
}
