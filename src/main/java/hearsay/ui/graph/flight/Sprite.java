package hearsay.ui.graph.flight;

import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Point;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// A figure that moves and fades linearly from key to key. Before the first key and from the last
/// one on, it is not drawn.
///
/// @param figure draws itself around a point
/// @param keys in the order of their times
public record Sprite(BiConsumer<Surface, Point> figure, List<Keyframe> keys) {
  /// A place and an opacity, between which a sprite moves and fades linearly.
  ///
  /// @param time on the scale of a [Motion]
  public record Keyframe(double time, Point at, double opacity) {}

  public Sprite {
    keys = List.copyOf(keys);
  }

  static Optional<Keyframe> at(List<Keyframe> keys, double time) {
    for (int i = 1; i < keys.size(); i++) {
      var from = keys.get(i - 1);
      var to = keys.get(i);
      if (from.time <= time && time < to.time) {
        double part = (time - from.time) / (to.time - from.time);
        return Optional.of(
            new Keyframe(
                time,
                from.at.toward(to.at, part),
                from.opacity + part * (to.opacity - from.opacity)));
      }
    }
    return Optional.empty();
  }

  void paint(Surface surface, double time) {
    at(keys, time)
        .ifPresent(key -> surface.faded(key.opacity, () -> figure.accept(surface, key.at)));
  }
}
