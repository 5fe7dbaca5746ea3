package hearsay.cli.verify;

import hearsay.base.file.AtomicFile;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.NumberRange;
import hearsay.cli.option.OutputPath;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.ProgressLine;
import hearsay.cli.support.Usage;
import hearsay.ui.model.task.WorkerThreads;
import hearsay.verify.simulation.scale.Dissemination;
import hearsay.verify.simulation.scale.MassFailure;
import hearsay.verify.simulation.scale.ScalePoint;
import hearsay.verify.simulation.scale.ScaleSweep;
import hearsay.verify.simulation.scale.ScaleTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay simulate --dissemination`: measures how an update spreads through very large clusters.
final class DisseminationOptions implements CommandFiles.User {
  private static final NumberRange NODES = new NumberRange(ScaleSweep.MIN_NODES, 100_000);

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--dissemination")
  private boolean isWanted;

  private @Nullable NumberRange nodes;

  @Option(names = "--kill", paramLabel = "A..B")
  private @Nullable NumberRange percent;

  private long seed;

  @Option(names = "--csv", paramLabel = "FILE", converter = OutputPath.ToFile.class)
  private @Nullable Path csv;

  boolean isWanted() {
    return isWanted;
  }

  @Override
  public void declare(CommandFiles files) {
    files.writes(csv, ".csv");
  }

  void run(@Nullable NumberRange wanted, long chosenSeed) throws IOException {
    nodes = wanted;
    seed = chosenSeed;
    check();
    try (var workers = new WorkerThreads()) {
      if (percent == null) {
        sweep(workers);
      } else {
        kill(percent, workers);
      }
    }
  }

  private void check() throws IOException {
    if (nodes != null && !nodes.isWithin(ScaleSweep.MIN_NODES, ScaleSweep.MAX_NODES)) {
      throw Usage.error(
          spec, "range.lies", "--nodes", ScaleSweep.MIN_NODES, ScaleSweep.MAX_NODES, nodes);
    }
    if (percent != null && !percent.isWithin(1, 99)) {
      throw Usage.error(spec, "range.lies", "--kill", 1, 99, percent);
    }
    if (percent != null && nodes != null && nodes.from() < nodes.to()) {
      throw Usage.error(spec, "simulate.one", nodes, "--kill");
    }
    // Fail early: the JVM would collect garbage for minutes before running out of memory.
    if (nodes != null
        && nodes.to() * ScaleSweep.BYTES_PER_NODE > Runtime.getRuntime().maxMemory()) {
      throw new IOException(CommandTexts.get("simulate.memory"));
    }
    if (csv != null) {
      AtomicFile.checkDestination(csv);
    }
  }

  private void sweep(WorkerThreads workers) throws IOException {
    var range = Objects.requireNonNullElse(nodes, NODES);
    var out = spec.commandLine().getOut();
    out.println(
        "Cost of spreading one update to all nodes (theory in brackets). Hearsay floods at fan-out"
            + " 7.");
    out.println(
        "Random gossip calls any one node per round (fan-out 1); its messages are all calls and"
            + " replies.");
    out.println(
        "    nodes   hops           msgs   bytes  msgs,    random        random       reached"
            + " with   random        msgs/node");
    out.println(
        "            (8 links)     /node   /node  next     push-pull     push         fanout 3     "
            + "  pull          push-pull   push   pull");
    var points = new ArrayList<ScalePoint>();
    var progress = new ProgressLine(spec.commandLine().getErr());
    ScaleSweep.between(range.from(), range.to(), seed)
        .run(
            workers,
            point -> {
              points.add(point);
              progress.clear();
              writeSoFar(ScaleTable.csv(points));
              out.println(line(point));
            },
            progress::show);
    progress.clear();
    for (var strategy : Dissemination.values()) {
      out.println(verdict(strategy, ScalePoint.matchesTheoryFrom(points, strategy)));
    }
    write(ScaleTable.csv(points));
  }

  /// Saves the CSV file after each row, so that an interrupted run keeps its results.
  private void writeSoFar(String table) {
    try {
      if (csv != null && !AtomicFile.isStream(csv)) {
        write(table);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private void write(String table) throws IOException {
    if (csv != null) {
      var text = table.getBytes(StandardCharsets.UTF_8);
      AtomicFile.write(csv, file -> file.write(text));
    }
  }

  private static String line(ScalePoint point) {
    var line = new StringBuilder();
    line.append(format("%9d", point.nodes()))
        .append(rounds(point, Dissemination.HEARSAY))
        .append(
            format(
                "%8.2f %7.0f %7.2f",
                point.messages(Dissemination.HEARSAY), point.bytes(), point.nextDeltas()))
        .append(rounds(point, Dissemination.PUSH_PULL))
        .append(rounds(point, Dissemination.PUSH));
    double theory = ScalePoint.blindTheory(point.nodes());
    var reached = format("%6.0f %% (%.0f %%)", 100 * point.blindShare(), 100 * theory);
    return line.append(format("%-15s", reached))
        .append(rounds(point, Dissemination.PULL))
        .append(format("%12.2f", point.messages(Dissemination.PUSH_PULL)))
        .append(format("%7.2f", point.messages(Dissemination.PUSH)))
        .append(format("%7.2f", point.messages(Dissemination.PULL)))
        .toString();
  }

  private static String rounds(ScalePoint point, Dissemination strategy) {
    return format("%7.1f (%4.1f)", point.rounds(strategy), strategy.theory(point.nodes()));
  }

  private static String verdict(Dissemination strategy, OptionalInt from) {
    var name =
        switch (strategy) {
          case HEARSAY -> "Hearsay";
          case PUSH_PULL -> "Random push-pull";
          case PUSH -> "Random push";
          case PULL -> "Random pull";
        };
    return from.isPresent()
        ? format(
            "%s: within a round of the theoretical value for %d or more nodes",
            name, from.getAsInt())
        : name + ": more than a round away from the theoretical value";
  }

  private void kill(NumberRange killed, WorkerThreads workers) throws IOException {
    int count = nodes == null ? MassFailure.NODES : nodes.from();
    var out = spec.commandLine().getOut();
    out.println(
        format("Surviving nodes reached after a simultaneous crash in a cluster of %d", count));
    out.println(
        " crashed   1st update: by push    eventually     time  |  10th: by push  redundancy "
            + " hops");
    var failures = new ArrayList<MassFailure>();
    for (int share : MassFailure.percents(killed.from(), killed.to())) {
      failures.add(MassFailure.run(share, count, seed, workers));
      writeSoFar(ScaleTable.csvOfFailures(failures));
      out.println(line(failures.getLast()));
    }
    write(ScaleTable.csvOfFailures(failures));
  }

  private static String line(MassFailure failure) {
    var first = failure.first();
    var repaired = failure.repaired();
    var last = failure.last();
    return format(
        "%6d %%  %18.1f %%  %10.1f %%  %7s  | %12.1f %%  %10.2f  %4d",
        failure.percent(),
        first.percent(),
        repaired.percent(),
        failure.isRepaired() ? format("%.1f s", repaired.nanos() / 1e9) : "timeout",
        last.percent(),
        last.redundancy(),
        last.lastHop());
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not a dependency
  private static String format(String pattern, Object... parts) {
    return String.format(Locale.ROOT, pattern, parts);
  }
}
