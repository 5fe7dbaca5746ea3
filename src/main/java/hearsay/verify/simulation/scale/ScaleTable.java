package hearsay.verify.simulation.scale;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// CSV export of the scaling experiments.
public final class ScaleTable {
  private static final String HEAD =
      "nodes,hearsay_hops,hearsay_theory,push_pull_rounds,push_pull_theory,push_rounds,push_theory,"
          + "news_per_node,next_news_per_node,bytes_per_node,blind_share,blind_theory,"
          + "pull_rounds,pull_theory,push_pull_messages_per_node,push_messages_per_node,"
          + "pull_messages_per_node\n";

  private static final String FAILURE_HEAD =
      "killed_percent,survivors,first_pushed_share,first_repaired_share,all_heard_seconds,"
          + "tenth_pushed_share,tenth_redundancy,tenth_last_hop\n";

  private ScaleTable() {}

  public static String csv(List<ScalePoint> points) {
    return points.stream().map(ScaleTable::line).collect(Collectors.joining("", HEAD, ""));
  }

  /// Formats mass-failure results as CSV. The recovery time is empty if a survivor was not reached.
  public static String csvOfFailures(List<MassFailure> failures) {
    return failures.stream()
        .map(ScaleTable::line)
        .collect(Collectors.joining("", FAILURE_HEAD, ""));
  }

  private static String line(MassFailure failure) {
    return failure.percent()
        + ("," + failure.first().nodes())
        + number(failure.first().reliability())
        + number(failure.repaired().reliability())
        + (failure.isRepaired() ? number(failure.repaired().nanos() / 1e9) : ",")
        + number(failure.last().reliability())
        + number(failure.last().redundancy())
        + ("," + failure.last().lastHop() + "\n");
  }

  private static String line(ScalePoint point) {
    return point.nodes()
        + rounds(point, Dissemination.HEARSAY)
        + rounds(point, Dissemination.PUSH_PULL)
        + rounds(point, Dissemination.PUSH)
        + number(point.messages(Dissemination.HEARSAY))
        + number(point.nextDeltas())
        + number(point.bytes())
        + number(point.blindShare())
        + number(ScalePoint.blindTheory(point.nodes()))
        + rounds(point, Dissemination.PULL)
        + number(point.messages(Dissemination.PUSH_PULL))
        + number(point.messages(Dissemination.PUSH))
        + number(point.messages(Dissemination.PULL))
        + "\n";
  }

  private static String rounds(ScalePoint point, Dissemination strategy) {
    return number(point.rounds(strategy)) + number(strategy.theory(point.nodes()));
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, ",%.4f", value);
  }
}
