package hearsay.ui.export.page;

import hearsay.engine.crdt.ActorId;
import hearsay.ui.graph.geometry.Box;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Where a [CardDrawing] has put what messages are compared with, relative to the card.
final class CardSlots {
  private final Map<ActorId, Box> entries = new HashMap<>();
  private Box state;
  private double floor;
  private double ceiling;

  CardSlots(Box card) {
    state = card;
    floor = card.bottom();
  }

  /// @param replica null for what stands for the whole state
  void put(@Nullable ActorId replica, Box box) {
    if (replica == null) {
      state = box;
    } else {
      entries.put(replica, box);
    }
  }

  Box of(@Nullable ActorId replica) {
    return entries.getOrDefault(replica, state);
  }

  void setFloor(double y) {
    floor = y;
  }

  void setCeiling(double y) {
    ceiling = y;
  }

  double ceiling() {
    return ceiling;
  }

  double floor() {
    return floor;
  }
}
