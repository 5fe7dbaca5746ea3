package hearsay.cli.verify;

import hearsay.engine.net.http.Json;
import hearsay.verify.simulation.scale.GossipMeans;
import hearsay.verify.simulation.scale.GossipSimulation;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/// The result of `simulate --dissemination --gossip`, as text or JSON.
record GossipReport(GossipSimulation simulation, long seed, int runs, GossipMeans means) {
  /// The text shows a longer curve at every second round, every third, and so on.
  private static final int MAX_CURVE_ROUNDS = 60;

  private static final int BAR_WIDTH = 50;

  ObjectNode json() {
    var json = Json.object();
    json.put("rounds", means.rounds());
    json.put("residue", means.residue());
    json.put("traffic", means.traffic());
    json.put("messages", means.messages());
    var curve = json.putArray("informed");
    for (double informed : means.informed()) {
      // Whole numbers have no fraction, so that one run prints the same list as `rule play`.
      if (informed == Math.rint(informed)) {
        curve.add((int) informed);
      } else {
        curve.add(informed);
      }
    }
    return json;
  }

  void print(PrintWriter out) {
    out.printf(
        Locale.ROOT,
        "Gossip %s on a mesh of %d nodes with %.0f %% loss: %s seed %d%n%n",
        simulation.mode(),
        simulation.nodes(),
        100 * simulation.loss(),
        runs == 1 ? "one run with" : "means of " + runs + " runs from",
        seed);
    // Significant digits, because a rare miss must not be rounded to 0.
    var residue = new BigDecimal(means.residue(), new MathContext(3)).toPlainString();
    var slowest = means.slowest();
    out.printf(
        Locale.ROOT, "Rounds      %10.2f  until the update spread no further%n", means.rounds());
    out.printf(
        Locale.ROOT, "Slowest run %10d  rounds, with seed %d%n", slowest.rounds(), slowest.seed());
    out.printf(Locale.ROOT, "Residue     %10s  share of nodes never reached%n", residue);
    out.printf(Locale.ROOT, "Traffic     %10.2f  states sent per node%n", means.traffic());
    out.printf(Locale.ROOT, "Messages    %10.2f  calls and replies per node%n%n", means.messages());
    out.println("  round    informed");
    int last = means.informed().size() - 1;
    for (int round = 0; round < last; round += Math.ceilDiv(last, MAX_CURVE_ROUNDS)) {
      out.println(row(round));
    }
    out.println(row(last));
  }

  private String row(int round) {
    double informed = means.informed().get(round);
    var bar = "#".repeat((int) (BAR_WIDTH * informed / simulation.nodes()));
    return String.format(Locale.ROOT, "%7d %11.2f  %s", round, informed, bar).stripTrailing();
  }
}
