package hearsay.ui.export.page;

import hearsay.ui.graph.flight.Motion;
import hearsay.ui.graph.flight.Sprite;
import hearsay.ui.graph.geometry.Point;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The [Motion]s of a page. A motion is a list of sprites, each of which is the index of a picture
/// and of a path. A path has four numbers for each key: the time in thousandths, x, y, and the
/// opacity in percent.
final class PageSprites {
  private final PagePictures pictures;
  private final Pool<List<Long>> paths = new Pool<>();
  private final Pool<List<Integer>> motions = new Pool<>();

  PageSprites(PagePictures pictures) {
    this.pictures = pictures;
  }

  /// Returns the index of what a motion shows between two of its times.
  int add(Motion motion, double from, double until) {
    return motions.indexOf(
        motion.sprites().stream()
            .filter(it -> it.keys().getLast().time() > from && it.keys().getFirst().time() < until)
            .flatMap(it ->
                Stream.of(
                    pictures.add(surface -> it.figure().accept(surface, new Point(0, 0))),
                    paths.indexOf(path(it.keys(), from, until))))
            .toList());
  }

  /// Leaves out the keys that have no effect between two times.
  private static List<Long> path(List<Sprite.Keyframe> keys, double from, double until) {
    int first = (int) keys.stream().skip(1).filter(it -> it.time() <= from).count();
    int last = (int) keys.stream().filter(it -> it.time() < until).count();
    return keys.subList(first, Math.min(keys.size(), last + 1)).stream()
        .flatMap(it -> Stream.of(1000 * it.time(), it.at().x(), it.at().y(), 100 * it.opacity()))
        .map(Math::round)
        .toList();
  }

  void writeTo(ObjectNode page) {
    page.putPOJO("paths", paths.values()).putPOJO("motions", motions.values());
  }
}
