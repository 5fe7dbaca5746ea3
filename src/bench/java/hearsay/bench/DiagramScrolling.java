package hearsay.bench;

import java.io.IOException;
import java.util.List;

/// The frame rate while the space–time diagram scrolls, with and without vector labels.
record DiagramScrolling(Venue venue) implements Benchmark {
  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    var run = ProbeRun.of(new DiagramProbe().name(), effort, venue.windowOptions());
    var plain = run.value("plain");
    var labelled = run.value("labelled");
    return List.of(
        Figure.of("scroll 10,000 events", Journalling.OFF, Unit.FRAMES_PER_SECOND, plain),
        Figure.of("the same with vector labels", Journalling.OFF, Unit.FRAMES_PER_SECOND, labelled),
        Figure.of("with labels / without", Journalling.OFF, Unit.RATIO, labelled / plain));
  }
}
