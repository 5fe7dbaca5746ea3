package hearsay.run;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// The bound on the runs in memory, each of which has a journal. Not thread-safe.
final class KeptRuns {
  /// How many scenes keep their run, including the one shown.
  static final int MAX_SCENES = 4;

  /// How many runs are kept whose later steps an action has replaced, in all scenes together.
  static final int MAX_REPLACED = 8;

  /// The scene shown longest ago comes first.
  private final SequencedMap<Slot, Run> ofScenes = new LinkedHashMap<>();

  /// The runs to which [Run#replaced] may refer, oldest first.
  private final List<Run> replaced = new ArrayList<>();

  Optional<Run> find(Slot slot) {
    return Optional.ofNullable(ofScenes.get(slot));
  }

  void put(Run run) {
    ofScenes.putLast(run.slot, run);
  }

  /// If the run at `place` has itself replaced one there, that original is the one to return to.
  void replace(Run.Place place, Run by) {
    var original = place.run().replaced.getOrDefault(place.taken(), place.run());
    by.replaced.put(place.taken(), original);
    if (!replaced.contains(original)) {
      replaced.add(original);
    }
  }

  /// Returns the runs of the scenes, the two given ones, and all that they refer to.
  Set<Run> all(Run live, Run shown) {
    var found = new LinkedHashSet<Run>();
    var open = new ArrayDeque<>(List.of(live, shown));
    open.addAll(ofScenes.values());
    while (!open.isEmpty()) {
      var run = open.remove();
      if (found.add(run)) {
        open.addAll(run.replaced.values());
      }
    }
    return found;
  }

  /// Frees the runs beyond the limits. A scene keeps its steps instead, or else leaves `slots`.
  void trim(List<Slot> slots, Run live, Run shown) {
    ofScenes.keySet().retainAll(slots);
    while (ofScenes.size() > MAX_SCENES) {
      var oldest =
          ofScenes.values().stream()
              .filter(it -> !it.slot.equals(live.slot) && !it.slot.equals(shown.slot))
              .min(Comparator.comparing(KeptRuns::wouldBeLost))
              .orElseThrow();
      ofScenes.remove(oldest.slot);
      if (!oldest.slot.keepStepsOf(oldest)) {
        slots.remove(oldest.slot);
        oldest.slot.story().hasLostScene |= oldest.taken() > 0;
      }
    }
    var runs = all(live, shown);
    replaced.removeIf(it -> runs.stream().noneMatch(run -> run.replaced.containsValue(it)));
    while (replaced.size() > MAX_REPLACED) {
      // The first one of this scene may be a prepared demo.
      replaced.remove(replaced.getFirst().slot.equals(shown.slot) ? 1 : 0);
    }
    runs.forEach(run -> run.replaced.values().retainAll(replaced));
  }

  /// Whether the user's steps cannot be played again, as in a large cluster. Such runs go last.
  private static boolean wouldBeLost(Run run) {
    return run.title().isEmpty() && run.taken() > 0 && Replay.of(run, run.takenAtExit()).isEmpty();
  }
}
