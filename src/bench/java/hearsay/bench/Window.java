package hearsay.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// What the lab's window costs who leaves it open, and whether it keeps up with who clicks. With
/// the software renderer, so that every machine can be asked.
record Window(Venue venue) implements Benchmark {
  static final int FEW = 5;

  static final Budget SHOWN = new Budget.AtMost(900);
  static final Budget RESIDENT = new Budget.AtMost(250);
  static final Budget IDLE = new Budget.AtMost(50);
  static final Budget CLICKED = new Budget.AtMost(300);

  private static final List<Integer> MANY = List.of(60, 150, 1_000);

  /// What the toolkit takes for the dots of one click among few, and for a dot for each of very
  /// many.
  private static final Probe FEW_DOTS = new BareWindowProbe(FEW - 1);

  private static final Probe MANY_DOTS = new BareWindowProbe(MANY.getLast());

  static List<Probe> probes() {
    var probes = new ArrayList<Probe>(List.of(new WindowProbe(FEW)));
    MANY.forEach(nodes -> probes.add(new WindowProbe(nodes)));
    probes.addAll(List.of(FEW_DOTS, MANY_DOTS));
    return probes;
  }

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    var few = ProbeRun.of(new WindowProbe(FEW).name(), effort, venue.windowOptions());
    var bare = ProbeRun.of(FEW_DOTS.name(), effort, venue.windowOptions());
    var figures = new ArrayList<Figure>();
    figures.add(
        Figure.of("window shown", Journalling.ON, Unit.MILLIS, SHOWN, few.millisTo("shown"))
            .beside(bare.millisTo("shown"))
            .noting("from the start of a process that has no cache of its classes"));
    figures.add(
        Footprint.resident(
            "window shown, resident", Journalling.ON, RESIDENT, few.value("resident")));
    figures.add(cpu("Explore, nothing happens", IDLE, few.value("idle-cpu")));
    figures.add(
        cpu("Explore, a click a second", CLICKED, few.value("clicked-cpu"))
            .beside(bare.value("moving-cpu"))
            .noting("the first ten; floor: four dots move in an empty window"));
    figures.add(
        cpu("Explore, a click a second, later", CLICKED, few.value("later-cpu"))
            .beside(bare.value("moving-cpu"))
            .noting("after thirty, when most of what they need is compiled"));
    // In a small size all of them are the same few nodes.
    for (var nodes : effort.equals(Effort.QUICK) ? MANY.subList(0, 1) : MANY) {
      var run = ProbeRun.of(new WindowProbe(nodes).name(), effort, venue.windowOptions());
      figures.add(
          Figure.of(
                  "Explore, %d nodes, a click a second".formatted(nodes),
                  Journalling.ON,
                  Unit.FRAMES_PER_SECOND,
                  new Budget.AtLeast(60),
                  run.value("clicked-pictures"))
              .noting("%.0f ms of processor time a second".formatted(run.value("clicked-cpu"))));
    }
    if (!effort.equals(Effort.QUICK)) {
      var dots =
          ProbeRun.of(MANY_DOTS.name(), effort, venue.windowOptions()).value("moving-pictures");
      figures.add(
          Figure.of(
                  "1,000 dots move in an empty window",
                  Journalling.OFF,
                  Unit.FRAMES_PER_SECOND,
                  Budget.NONE,
                  dots)
              .noting("the toolkit alone"));
    }
    return figures;
  }

  static Figure cpu(String name, Budget budget, double measured) {
    return Figure.of(name, Journalling.ON, Unit.CPU_MILLIS_PER_SECOND, budget, measured);
  }
}
