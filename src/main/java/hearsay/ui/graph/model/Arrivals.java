package hearsay.ui.graph.model;

import hearsay.journal.description.Replicas;
import hearsay.journal.description.StateChange;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.HashMap;
import java.util.Map;

/// The cards that light up because a message has just changed their state. The lights are timed by
/// the journal, so that history and exports look like the live view.
public final class Arrivals {
  /// The number of steps in which a light fades. Each step costs a new image of the card.
  public static final int STEPS = 6;

  static final long STEP_MILLIS = 100;

  /// The light of one card.
  ///
  /// @param colour the index of the colour of the node whose update has arrived
  /// @param step how far the light has faded, from 0 to [#STEPS] − 1
  public record Light(int colour, int step) {}

  private record Arrival(int colour, long wallMillis) {}

  private final Map<String, Arrival> latest = new HashMap<>();

  /// Returns the lights of a frame, by node. Call it for every frame.
  ///
  /// @param isStill whether a light stays at its first step until it goes out
  public Map<String, Light> lights(ShownMoment now, boolean isStill) {
    if (now.isJump()) {
      latest.clear();
    }
    if (now.snapshot().nodes().size() <= Replicas.MAX_BAR_NODES) {
      for (var entry : now.fresh()) {
        if (entry.event() instanceof JournalEvent.FrameDelivered it && StateChange.isMadeBy(it)) {
          latest.put(it.link().to(), new Arrival(colour(it), entry.wallMillis()));
        }
      }
    }
    var nowMillis = now.wallNanos() / 1_000_000;
    latest.values().removeIf(it -> nowMillis - it.wallMillis() >= STEPS * STEP_MILLIS);
    var lights = new HashMap<String, Light>();
    latest.forEach(
        (node, arrival) -> {
          var step = isStill ? 0 : Math.max(0, nowMillis - arrival.wallMillis()) / STEP_MILLIS;
          lights.put(node, new Light(arrival.colour(), (int) step));
        });
    return lights;
  }

  /// A state without a history does not name its authors, so its sender stands in for them.
  private static int colour(JournalEvent.FrameDelivered arrival) {
    var news = arrival.after().history().deltaSince(arrival.before().history());
    return Replicas.colour(news.isEmpty() ? arrival.link().from() : news.actorAt(0).name());
  }
}
