package hearsay.cli.verify;

import hearsay.cli.option.NumberConverters;
import hearsay.cli.option.NumberRange;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cli.support.Usage;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.verify.simulation.scale.GossipSimulation;
import hearsay.verify.simulation.scale.ScaleSweep;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `hearsay simulate --dissemination --gossip`: averages runs of gossip in rounds.
final class GossipOptions {
  private static final NumberRange DEFAULT_NODES = new NumberRange(1_000, 1_000);
  private static final int MAX_RUNS = 1_000_000;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--gossip", paramLabel = "STYLE")
  private @Nullable GossipStyle style;

  @Option(names = "--fanout", paramLabel = "N")
  private int fanout = 1;

  @Option(names = "--stop-after", paramLabel = "K")
  private @Nullable Integer stopAfter;

  @Option(names = "--loss", paramLabel = "PERCENT", converter = NumberConverters.Percent.class)
  private int lossPercent;

  @Option(names = "--runs", paramLabel = "N")
  private int runs = 100;

  boolean isWanted() {
    return style != null;
  }

  void run(@Nullable NumberRange nodes, long seed, boolean isJson) {
    Usage.checkRange(spec, "--loss", 0, 99, lossPercent);
    Usage.checkRange(spec, "--runs", 1, MAX_RUNS, runs);
    var simulation =
        new GossipSimulation(
            mode(), count(Objects.requireNonNullElse(nodes, DEFAULT_NODES)), lossPercent / 100.0);
    var progress = new GossipProgress(spec.commandLine().getErr(), runs, System::nanoTime);
    var report = new GossipReport(simulation, seed, runs, simulation.means(seed, runs, progress));
    var out = spec.commandLine().getOut();
    if (isJson) {
      ConsoleWriter.printJson(out, report.json());
    } else {
      report.print(out);
    }
  }

  private GossipMode mode() {
    if (style == null || style == GossipStyle.TREE) {
      throw Usage.error(spec, "simulate.tree");
    }
    if (stopAfter != null && style != GossipStyle.PUSH) {
      throw Usage.error(spec, "simulate.stop");
    }
    Usage.checkRange(spec, "--fanout", 1, GossipMode.MAX_FANOUT, fanout);
    Usage.checkRange(spec, "--stop-after", 1, GossipMode.MAX_STOP_AFTER, stopAfter);
    return new GossipMode(style, fanout, Objects.requireNonNullElse(stopAfter, 0));
  }

  private int count(NumberRange nodes) {
    if (nodes.from() < nodes.to()) {
      throw Usage.error(spec, "simulate.one", nodes, "--gossip");
    }
    Usage.checkRange(spec, "--nodes", 2, ScaleSweep.MAX_NODES, nodes.from());
    return nodes.from();
  }
}
