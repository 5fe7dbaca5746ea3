package hearsay.engine.rule;

import java.util.HashSet;
import java.util.Set;
import java.util.StringJoiner;

/// Replicas, then each sibling's items and version vector: `n1#a4,n2#b7;:2,0|milk,eggs:1,1`.
final class SiblingsCodec implements PayloadCodec<Set<Siblings.Version>> {
  @Override
  public String encode(Set<Siblings.Version> siblings) {
    var replicas = ReplicaTable.of(siblings.stream().map(Siblings.Version::vector).toList());
    var versions = new StringJoiner("|");
    for (var sibling : siblings.stream().sorted(Siblings.ORDER).toList()) {
      versions.add(PayloadText.of(sibling.items()) + ":" + replicas.encode(sibling.vector()));
    }
    return replicas.encode() + ";" + versions;
  }

  @Override
  public Set<Siblings.Version> decode(String payload) {
    var fields = PayloadText.fields(payload, ";", 2);
    var replicas = ReplicaTable.decode(fields.get(0));
    var siblings = new HashSet<Siblings.Version>();
    for (var text : PayloadText.list(fields.get(1), "|")) {
      var parts = PayloadText.fields(text, ":", 2);
      var vector = replicas.vector(parts.get(1));
      for (var other : siblings) {
        PayloadText.check(
            !vector.dominates(other.vector()) && !other.vector().dominates(vector),
            "one sibling dominates another");
      }
      siblings.add(new Siblings.Version(PayloadText.items(parts.get(0)), vector));
    }
    return Set.copyOf(siblings);
  }
}
