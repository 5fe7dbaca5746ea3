package hearsay.ui.graph.geometry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// An algorithm that removes overlaps by pushing other cards away from a dragged card.
public final class Separation {
  /// The maximum number of overlap-removal passes before the layout falls back to smaller cards.
  private static final int MAX_PASSES = 120;

  /// The limit on the number of cards times the number of passes. It keeps dragging responsive.
  private static final int MAX_STEPS = 7_200;

  private static final int MIN_PASSES = 8;

  private Separation() {}

  /// Separates equally sized boxes within the area. `isPinned` has one entry per box.
  public static List<Box> separate(
      List<Box> boxes, List<Boolean> isPinned, double width, double height, double gap) {
    var moved = new ArrayList<>(boxes);
    var passes = Math.clamp(MAX_STEPS / Math.max(1, boxes.size()), MIN_PASSES, MAX_PASSES);
    for (var pass = 0; pass < passes; pass++) {
      if (!pushAll(moved, isPinned, width, height, gap)) {
        break;
      }
    }
    return moved;
  }

  /// Runs one left-to-right sweep and returns whether any boxes overlapped.
  private static boolean pushAll(
      List<Box> boxes, List<Boolean> isPinned, double width, double height, double gap) {
    var order = new ArrayList<Integer>();
    boxes.forEach(box -> order.add(order.size()));
    order.sort(Comparator.comparingDouble(i -> boxes.get(i).x()));
    var wasAny = false;
    for (var at = 0; at < order.size(); at++) {
      int i = order.get(at);
      for (var next = at + 1; next < order.size(); next++) {
        int j = order.get(next);
        var box = boxes.get(i).grown(gap);
        if (boxes.get(j).x() >= box.right()) {
          break;
        }
        if (box.overlaps(boxes.get(j))) {
          wasAny = true;
          push(boxes, Math.min(i, j), Math.max(i, j), isPinned, gap);
          boxes.set(i, boxes.get(i).clampedTo(width, height, 0));
          boxes.set(j, boxes.get(j).clampedTo(width, height, 0));
        }
      }
    }
    return wasAny;
  }

  private static void push(
      List<Box> boxes, int first, int second, List<Boolean> isPinned, double gap) {
    var a = boxes.get(first);
    var b = boxes.get(second);
    var overlapX = a.width() + gap - Math.abs(b.x() - a.x());
    var overlapY = a.height() + gap - Math.abs(b.y() - a.y());
    var isHorizontal = overlapX < overlapY;
    // The extra half pixel makes the iteration terminate.
    var distance = 0.5 + (isHorizontal ? overlapX : overlapY);
    var sign = isHorizontal ? (b.x() >= a.x() ? 1 : -1) : (b.y() >= a.y() ? 1 : -1);
    var firstShare =
        isPinned.get(first).equals(isPinned.get(second)) ? 0.5 : isPinned.get(first) ? 0 : 1;
    boxes.set(first, shifted(a, isHorizontal, -sign * distance * firstShare));
    boxes.set(second, shifted(b, isHorizontal, sign * distance * (1 - firstShare)));
  }

  private static Box shifted(Box box, boolean isHorizontal, double by) {
    return isHorizontal ? box.moved(by, 0) : box.moved(0, by);
  }
}
