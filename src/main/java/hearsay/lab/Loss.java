package hearsay.lab;

import hearsay.crdt.Tally;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.text.Texts;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// What only some nodes hold, and would be lost with them.
///
/// @param isBeside whether that is so in the twin only
/// @param isLogged whether a log keeps it wherever it is so
record Loss(Tally held, boolean isBeside, boolean isLogged) {
  private static final Texts TEXTS = Texts.of(Loss.class);

  /// Empty if nothing would be.
  ///
  /// @param clusters the one that is asked first, and its twin
  static Optional<Loss> with(Set<String> nodes, List<ClusterSnapshot> clusters) {
    var losing =
        clusters.stream().filter(its -> !its.heldOnlyBy(nodes).equals(Tally.ZERO)).toList();
    var isLogged = losing.stream().allMatch(its -> its.environment().isLogged());
    return losing.stream()
        .findFirst()
        .map(
            first ->
                new Loss(
                    first.heldOnlyBy(nodes),
                    clusters.getFirst().heldOnlyBy(nodes).equals(Tally.ZERO),
                    isLogged));
  }

  /// "+3"; "+3 on the other side".
  String words() {
    return isBeside ? TEXTS.say("loss.beside", NodeNames.signed(held)) : NodeNames.signed(held);
  }
}
