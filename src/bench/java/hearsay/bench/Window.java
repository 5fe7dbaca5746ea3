package hearsay.bench;

import hearsay.engine.crdt.Rule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The frame rate of the window at one update per second, in gossip rounds and around a partition,
/// with the software renderer.
record Window(Venue venue) implements Benchmark {
  private static final List<WindowProbe> MANY =
      List.of(
          new WindowProbe(60, Rule.PN, false),
          new WindowProbe(150, Rule.PN, false),
          new WindowProbe(1_000, Rule.PN, false),
          new WindowProbe(12, Rule.OR_SET, false),
          new WindowProbe(5, Rule.PN, true));

  static final List<PartitionProbe> PARTITIONS =
      List.of(new PartitionProbe(5), new PartitionProbe(30));

  static List<WindowProbe> probes() {
    return MANY;
  }

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    var figures = new ArrayList<Figure>();
    // In a small size all of them are the same few nodes.
    for (var probe : effort.equals(Effort.QUICK) ? MANY.subList(0, 1) : MANY) {
      var run = ProbeRun.of(probe.name(), effort, venue.windowOptions());
      figures.add(
          Figure.of(
                  "%s, %d %s, a click a second"
                      .formatted(
                          probe.isInside() ? "Inside" : "Explore",
                          probe.nodes(),
                          probe.rule().type().isCounter() ? "nodes" : "cart nodes"),
                  Journalling.ON,
                  Unit.FRAMES_PER_SECOND,
                  run.value("clicked-pictures"))
              .noting("%.0f ms of processor time a second".formatted(run.value("clicked-cpu"))));
    }
    figures.add(rounds(effort));
    for (var probe : effort.equals(Effort.QUICK) ? PARTITIONS.subList(0, 1) : PARTITIONS) {
      figures.add(partition(probe, effort));
    }
    return figures;
  }

  private Figure rounds(Effort effort) throws IOException, InterruptedException {
    var options = new ArrayList<>(venue.windowOptions());
    options.add(Crowd.WINDOW_HEAP);
    var run = ProbeRun.of(new RoundProbe().name(), effort, options);
    return Figure.of(
            "Push-pull rounds, %d nodes".formatted(RoundProbe.NODES),
            Journalling.ON,
            Unit.FRAMES_PER_SECOND,
            run.value("rounds-pictures"))
        .noting(
            "%.0f in the slowest round, %.0f MiB of heap"
                .formatted(run.value("slowest-round"), run.value("heap-mib")));
  }

  private Figure partition(PartitionProbe probe, Effort effort)
      throws IOException, InterruptedException {
    var run = ProbeRun.of(probe.name(), effort, venue.windowOptions());
    return Figure.of(
            "Sides slide apart, %d nodes".formatted(probe.nodes()),
            Journalling.ON,
            Unit.FRAMES_PER_SECOND,
            run.value("split"))
        .noting(
            "%.0f while they merge, %.0f while they slide together, %.1f at rest"
                .formatted(run.value("heal"), run.value("merge"), run.value("standing-pictures")));
  }
}
