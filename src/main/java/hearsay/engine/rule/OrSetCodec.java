package hearsay.engine.rule;

import hearsay.engine.crdt.Basis.Dot;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/// Replicas, their version vector, and dots: `n1#a4,n2#b7;2,1;eggs:n2#b7:1`.
final class OrSetCodec implements PayloadCodec<OrSet.State> {
  @Override
  public String encode(OrSet.State state) {
    var dots = new StringJoiner(",");
    for (var dot : state.dots().stream().sorted(OrSet.ORDER).toList()) {
      dots.add(dot.item().keyword() + ":" + PayloadText.of(dot.replica()) + ":" + dot.number());
    }
    var replicas = ReplicaTable.of(List.of(state.seen()));
    return replicas.encode() + ";" + replicas.encode(state.seen()) + ";" + dots;
  }

  @Override
  public OrSet.State decode(String payload) {
    var fields = PayloadText.fields(payload, ";", 3);
    var seen = ReplicaTable.decode(fields.get(0)).vector(fields.get(1));
    var dots = new HashSet<Dot>();
    for (var text : PayloadText.list(fields.get(2), ",")) {
      var parts = PayloadText.fields(text, ":", 3);
      var replica = PayloadText.replica(parts.get(1));
      long number = PayloadText.count(parts.get(2));
      PayloadText.check(seen.includes(replica, number), "a dot is missing from the vector");
      dots.add(new Dot(PayloadText.item(parts.get(0)), replica, number));
    }
    return new OrSet.State(Set.copyOf(dots), seen);
  }
}
