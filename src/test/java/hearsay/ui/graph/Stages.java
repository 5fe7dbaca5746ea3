package hearsay.ui.graph;

import hearsay.ui.graph.geometry.Box;
import java.util.List;
import java.util.stream.Stream;

/// The sizes of the graph on the three screens for which the layout rules hold.
public final class Stages {
  /// The whole stage, which has 72% of the height of 1024×768, 1366×768 and 1920×1080.
  public static final List<Box> WHOLE =
      List.of(new Box(0, 0, 1024, 553), new Box(0, 0, 1366, 553), new Box(0, 0, 1920, 778));

  /// Half of the stage, beside or above the diagram.
  public static final List<Box> HALVES =
      WHOLE.stream()
          .flatMap(it ->
              Stream.of(
                  new Box(0, 0, it.width() / 2, it.height()),
                  new Box(0, 0, it.width(), it.height() / 2)))
          .toList();

  public static final List<Box> ALL = Stream.concat(WHOLE.stream(), HALVES.stream()).toList();

  private Stages() {}
}
