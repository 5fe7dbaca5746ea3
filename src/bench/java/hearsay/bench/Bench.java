package hearsay.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// All benchmarks, run one after the other. What one fails at is no matter to the next.
final class Bench {
  /// By their names, in the order in which they run.
  private final Map<String, Benchmark> benchmarks = new LinkedHashMap<>();

  private final List<Probe> probes;
  private final Effort effort;

  /// @param isQuick in a small size, to see that everything runs; the figures mean nothing then
  Bench(boolean isQuick) {
    this(isQuick, Venue.ANYWHERE);
  }

  Bench(boolean isQuick, Venue venue) {
    effort = Effort.quickIf(isQuick);
    benchmarks.put("visible", new VisibleOnAll());
    benchmarks.put("repair", new Repair());
    benchmarks.put("durable", new DurableRate());
    benchmarks.put("restart", new Restart(venue));
    benchmarks.put("recover", new RecoveryTime());
    benchmarks.put("window", new Window(venue));
    benchmarks.put("package", new PackagedWindow(venue));
    benchmarks.put("cost", new WindowCost(venue));
    benchmarks.put("press", new PressLatency(venue));
    benchmarks.put("crowd", new Crowd(venue));
    benchmarks.put("rule", new RuleChecking(venue));
    benchmarks.put("diagram", new DiagramScrolling(venue));
    benchmarks.put("story", new StorySteps());
    benchmarks.put("page", new LecturePages(venue));
    benchmarks.put("practice", new PracticeProblems(venue));
    benchmarks.put("simulate", new SimulatedGossip(venue));
    probes = new ArrayList<>(Window.probes());
    probes.add(new WindowRushProbe());
    probes.add(new RoundProbe());
    probes.addAll(Window.PARTITIONS);
    probes.add(new DiagramProbe());
  }

  List<String> names() {
    return List.copyOf(benchmarks.keySet());
  }

  /// Runs the named benchmarks, or all if none is named.
  ///
  /// @param found is told every line of the table as soon as it is known
  /// @return what was found
  /// @throws IllegalArgumentException if there is no benchmark of such a name; the message lists
  ///   those there are
  /// @throws InterruptedException if the run is called off
  Results run(Set<String> only, Consumer<String> found) throws InterruptedException {
    for (var name : only) {
      if (!names().contains(name)) {
        throw new IllegalArgumentException(
            "no benchmark is called '%s': there are %s"
                .formatted(name, String.join(", ", names())));
      }
    }
    var results = new Results(Machine.here());
    TextReport.head(results.machine()).forEach(found);
    for (var benchmark : benchmarks.entrySet()) {
      if (only.isEmpty() || only.contains(benchmark.getKey())) {
        results.add(benchmark.getKey(), benchmark.getValue(), effort).forEach(found);
      }
    }
    return results;
  }

  /// Runs one probe in this process and writes its marks.
  ///
  /// @throws IllegalArgumentException if there is no probe of that name
  void probe(String name, PrintWriter out) throws IOException, InterruptedException {
    var probe =
        probes.stream()
            .filter(candidate -> candidate.name().equals(name))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no probe is called '" + name + "'"));
    probe.run(effort, new Marks(out));
  }
}
