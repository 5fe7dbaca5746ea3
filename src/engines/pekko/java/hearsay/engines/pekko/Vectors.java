package hearsay.engines.pekko;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.PeerAddress;
import java.util.TreeMap;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.GCounter;
import org.apache.pekko.cluster.ddata.PNCounter;
import scala.Product;
import scala.collection.Iterable;
import scala.jdk.javaapi.CollectionConverters;

/// Pekko's counters as ours: who made how many increments and decrements.
final class Vectors {
  private Vectors() {}

  static PeerAddress address(Address address) {
    return new PeerAddress(address.host().get(), (Integer) address.port().get());
  }

  /// A node that starts again has another number, and counts as somebody else.
  static ActorId actor(UniqueAddress node) {
    return new ActorId(address(node.address()).toString(), node.longUid());
  }

  static PnCounter of(PNCounter counter) {
    var entries = new TreeMap<ActorId, Tally>();
    add(entries, counter.increments(), true);
    add(entries, counter.decrements(), false);
    return PnCounter.of(entries);
  }

  private static void add(TreeMap<ActorId, Tally> entries, GCounter totals, boolean isUp) {
    CollectionConverters.asJava(totals.state())
        .forEach((node, total) ->
            entries.merge(
                actor(node),
                isUp ? new Tally(total.toLong(), 0) : new Tally(0, total.toLong()),
                Tally::max));
  }

  /// What a message of the replicator tells of the counter, wherever it stands in it: messages are
  /// made of case classes and maps, and there is one counter.
  static PnCounter within(Object message) {
    return switch (message) {
      case PNCounter counter -> of(counter);
      case Iterable<?> parts -> within(CollectionConverters.asJava(parts));
      case Product parts -> within(() -> CollectionConverters.asJava(parts.productIterator()));
      default -> PnCounter.empty();
    };
  }

  private static PnCounter within(java.lang.Iterable<?> parts) {
    for (var part : parts) {
      var found = within(part);
      if (!found.isEmpty()) {
        return found;
      }
    }
    return PnCounter.empty();
  }
}
