package hearsay.cli.verify;

import hearsay.cli.support.Version;
import hearsay.engine.net.http.Json;
import hearsay.verify.simulation.CoveragePoint;
import hearsay.verify.simulation.SimulationBatch.Failure;
import hearsay.verify.simulation.SimulationBatch.Report;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// The result of a batch of simulations, which may have been interrupted.
///
/// @param first the first seed
/// @param count the number of schedules requested
/// @param next the seed to resume from; all earlier seeds have been run
/// @param seconds the elapsed real time
record CampaignResult(long first, long count, long next, double seconds, Report report) {
  private static final double NANOS = 1e9;

  private static final String LOSS_NOTE =
      "Acknowledged updates were lost because every node that had them crashed, or because a log"
          + " was rolled back undetectably. Neither case violates an invariant.";
  private static final String VERSIONED_NOTE =
      "which only has to converge: it loses concurrent updates by design.";

  Stream<String> lines() {
    boolean isHeld = report.failures().isEmpty() && report.schedules() > 0;
    if (count == 1) {
      return isHeld
          ? Stream.of(
                  "All invariants held. Anti-entropy rounds to converge after healing: "
                      + report.intervals(),
                  report.withLosses() > 0 ? LOSS_NOTE : "",
                  report.versionedRuns() > 0
                      ? "This schedule used the versioned counter, " + VERSIONED_NOTE
                      : "")
              .filter(line -> !line.isEmpty())
          : Stream.empty();
    }
    var speed =
        String.format(
            Locale.ROOT,
            "%,d of %,d schedules in %.1f s (%s of simulated time, %,.1f times real time)",
            report.schedules(),
            count,
            seconds,
            virtualTime(),
            speedup());
    var held =
        String.format(
            Locale.ROOT,
            "All invariants held. Maximum anti-entropy rounds to converge after healing: %d."
                + " Schedules that lost an update to crashes or a rolled-back log: %,d",
            report.intervals(),
            report.withLosses());
    var excused =
        String.format(
            Locale.ROOT,
            "%,d used the versioned counter, %s",
            report.versionedRuns(),
            VERSIONED_NOTE);
    if (!isHeld) {
      return Stream.of(speed);
    }
    return report.versionedRuns() > 0 ? Stream.of(speed, held, excused) : Stream.of(speed, held);
  }

  /// Summarises which coverage targets were reached. `isUnconstrained` is false if command-line
  /// options restricted the fault schedules. In that case, missing a target is acceptable.
  String coverageText(boolean isUnconstrained) {
    var rarest =
        report.coverage().entrySet().stream()
            .min(
                Map.Entry.<CoveragePoint, Long>comparingByValue()
                    .thenComparing(Map.Entry.comparingByKey()))
            .map(it ->
                String.format(
                    Locale.ROOT,
                    " Rarest (schedules: %,d): %s.",
                    it.getValue(),
                    it.getKey().text()));
    return "Reached %d of %d coverage targets (listed by --json).%s%s"
        .formatted(
            report.coverage().size(),
            report.targets().size(),
            rarest.orElse(""),
            isUnconstrained ? "" : " Some targets may be unreachable with these options.");
  }

  /// Returns the `--json` output.
  ///
  /// @param missed the coverage targets that were reached too rarely
  /// @param replay gives the command line that reproduces a failure
  ObjectNode json(List<CoveragePoint> missed, Function<Failure, String> replay) {
    var root =
        Json.object()
            .put("seed", first)
            .put("schedules", report.schedules())
            .put("requestedSchedules", count)
            .put("nextSeed", next)
            .put("seconds", seconds)
            .put("virtualSeconds", virtualSeconds())
            .put("speed", speedup())
            .put("maxRoundsToConverge", report.intervals())
            .put("withLosses", report.withLosses())
            .put("versionedSchedules", report.versionedRuns());
    var reached = root.putObject("reached");
    for (var target : report.targets()) {
      reached.put(name(target), report.coverage().getOrDefault(target, 0L));
    }
    var rare = root.putArray("reachedTooRarely");
    missed.forEach(target -> rare.add(name(target)));
    root.putNull("violation");
    report.failures().stream()
        .findFirst()
        .ifPresent(failure ->
            root.putObject("violation")
                .put("seed", failure.seed())
                .put("commit", Version.commit())
                .put("invariant", name(failure.violation().invariant()))
                .put("message", failure.violation().text())
                .put("replay", replay.apply(failure)));
    return root;
  }

  private double virtualSeconds() {
    return report.virtualNanos() / NANOS;
  }

  private String virtualTime() {
    return virtualSeconds() < 600
        ? String.format(Locale.ROOT, "%.1f s", virtualSeconds())
        : String.format(Locale.ROOT, "%,.0f minutes", virtualSeconds() / 60);
  }

  private double speedup() {
    return virtualSeconds() / seconds;
  }

  private static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
