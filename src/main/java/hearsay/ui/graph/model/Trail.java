package hearsay.ui.graph.model;

import hearsay.engine.crdt.PnCounter;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Replicas;

/// The colour of an update on its way.
public final class Trail {
  private Trail() {}

  /// Returns the colour of an update that `offered` has and `held` lacks. It is neutral if there is
  /// none, as between states that keep no history.
  public static int colour(PnCounter held, PnCounter offered) {
    var news = offered.deltaSince(held);
    return news.isEmpty() ? Cell.NEUTRAL : Replicas.colour(news.actorAt(0).name());
  }
}
