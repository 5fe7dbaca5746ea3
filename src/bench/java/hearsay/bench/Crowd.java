package hearsay.bench;

import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Whether a thousand TCP nodes in one process start, agree and stay small.
final class Crowd implements Benchmark {
  private static final int MEMORY_BUDGET_MEBIBYTES = 1_024;

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {

    // As much heap as the launcher gives the window.
    var options = List.of(ProbeRun.AS_THE_WINDOW, "-Xmx1g");
    var run = ProbeRun.of(new CrowdProbe().name(), effort, options);
    var rush = ProbeRun.of(new RushProbe().name(), effort, options);
    var name =
        String.format(
            Locale.ROOT, "%,d nodes, %.0f links each, ", effort.crowd(), run.value("links"));
    return List.of(
        millis(name + "started", run.millisTo("started") - run.millisTo("starting")),
        millis(name + "first on all", run.millisTo("met") - run.millisTo("started")),
        millis(name + "second on all", run.millisTo("again") - run.millisTo("met")),
        allClick(name + "one of each on all", rush, "first"),
        allClick(name + "another of each on all", rush, "second"),
        Figure.of(name + "heap", Journalling.ON, Unit.MEBIBYTES, Budget.NONE, rush.value("heap")),
        Footprint.resident(
            name + "resident",
            Journalling.ON,
            new Budget.AtMost(MEMORY_BUDGET_MEBIBYTES),
            rush.value("resident")));
  }

  private static Figure allClick(String name, ProbeRun rush, String round) throws IOException {
    var millis = rush.millisTo(round + "-seen") - rush.millisTo(round);
    return Figure.of(name, Journalling.ON, Unit.MILLIS, new Budget.AtMost(10_000), millis);
  }

  private static Figure millis(String name, double millis) {
    return Figure.of(name, Journalling.ON, Unit.MILLIS, Budget.NONE, millis);
  }
}
