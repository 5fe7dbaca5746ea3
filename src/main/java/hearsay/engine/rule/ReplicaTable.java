package hearsay.engine.rule;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The replicas of a payload. They are named once, so that a version vector is a list of numbers.
record ReplicaTable(List<ActorId> replicas) {
  /// Returns the sorted replicas that occur in any of the vectors.
  static ReplicaTable of(List<VersionVector> vectors) {
    var all = vectors.stream().reduce(VersionVector.EMPTY, VersionVector::merge).entries();
    return new ReplicaTable(IntStream.range(0, all.size()).mapToObj(all::actorAt).toList());
  }

  static ReplicaTable decode(String text) {
    return new ReplicaTable(
        PayloadText.list(text, ",").stream().map(PayloadText::replica).toList());
  }

  String encode() {
    var text = new StringJoiner(",");
    replicas.forEach(replica -> text.add(PayloadText.of(replica)));
    return text.toString();
  }

  String encode(VersionVector vector) {
    var text = new StringJoiner(",");
    replicas.forEach(replica -> text.add(Long.toString(vector.get(replica))));
    return text.toString();
  }

  /// Parses a vector that includes at least one update.
  VersionVector vector(String text) {
    var counts = PayloadText.fields(text, ",", replicas.size());
    var entries = new TreeMap<ActorId, Tally>();
    for (int i = 0; i < counts.size(); i++) {
      entries.put(replicas.get(i), new Tally(PayloadText.number(counts.get(i), 0, Tally.MAX), 0));
    }
    var vector = PnCounter.of(entries);
    PayloadText.check(!vector.isEmpty(), "a version vector is empty");
    return new VersionVector(vector);
  }
}
