package hearsay.ui.graph.model;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Tally;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.Link;
import java.util.List;

/// The paths along which updates have spread since the latest step began. A large cluster draws
/// them instead of its idle links.
///
/// @param origins the nodes that have made an update
/// @param hops the last message that has changed each node, those nearest to an origin first
public record Trail(List<Origin> origins, List<Hop> hops) {
  public static final Trail NONE = new Trail(List.of(), List.of());

  /// A node that has made updates.
  ///
  /// @param amount what a counter's node has added and subtracted; zero for a cart
  /// @param colour the index of a node colour, or [Cell#NEUTRAL]
  public record Origin(String node, Tally amount, int colour) {}

  /// A message that has changed its receiver.
  ///
  /// @param depth 1 for the first message of a chain, 2 for the next, and so on
  /// @param colour the index of a node colour, or [Cell#NEUTRAL]
  public record Hop(Link link, int depth, int colour) {}

  public Trail {
    origins = List.copyOf(origins);
    hops = List.copyOf(hops);
  }

  /// Returns the colour of an update that `offered` has and `held` lacks. It is neutral if there is
  /// none, as between states that keep no history.
  public static int colour(PnCounter held, PnCounter offered) {
    var news = offered.deltaSince(held);
    return news.isEmpty() ? Cell.NEUTRAL : Replicas.colour(news.actorAt(0).name());
  }
}
