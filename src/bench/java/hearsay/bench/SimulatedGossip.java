package hearsay.bench;

import hearsay.bench.CommandTimes.Run;
import hearsay.engine.node.gossip.GossipStyle;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// How long 200 simulated runs of gossip on 1,000 nodes take, beside `rule play` on a short story.
record SimulatedGossip(Venue venue) implements Benchmark {
  /// A released sample, which never changes.
  private static final String STORY =
      "src/test/resources/hearsay/released/0743e595/stories/4-partition.story";

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    var play = new Run("rule play", 0, venue.program(List.of("rule", "play", "pn", STORY)));
    var figures = new ArrayList<Figure>();
    for (var style :
        effort.equals(Effort.QUICK) ? List.of(GossipStyle.PUSH) : GossipStyle.IN_ROUNDS) {
      var arguments =
          List.of(
              "simulate",
              "--dissemination",
              "--gossip",
              style.keyword(),
              "--nodes=1000",
              "--runs=200");
      var runs = new Run("200 runs of " + style.keyword(), 0, venue.program(arguments));
      figures.addAll(CommandTimes.compare(runs, play, effort));
    }
    return figures;
  }
}
