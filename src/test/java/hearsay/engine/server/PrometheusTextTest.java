package hearsay.engine.server;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.node.peer.PeerState;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PrometheusTextTest {
  private final PrometheusText text = new PrometheusText();

  @Test
  void aFigureHasItsHelpItsTypeAndItsValue() {
    text.counter("clicks_total", "How often somebody clicked.", 3)
        .secondsGauge("busy_seconds", "Time spent.", 1_500_000_000L)
        .gauge("value", "What it shows.", BigInteger.TWO.pow(70).negate());

    assertThat(text.toString())
        .isEqualTo(
            """
            # HELP clicks_total How often somebody clicked.
            # TYPE clicks_total counter
            clicks_total 3
            # HELP busy_seconds Time spent.
            # TYPE busy_seconds gauge
            busy_seconds 1.5
            # HELP value What it shows.
            # TYPE value gauge
            value -1180591620717411303424
            """);
  }

  @Test
  void aLabelHasALineForEachOfItsValues() {
    var counts = new EnumMap<>(Map.of(PeerState.ACTIVE, 2, PeerState.GONE, 1));

    text.gauges("peers", "Peers.", "state", counts);

    assertThat(text.toString().lines())
        .contains("peers{state=\"active\"} 2", "peers{state=\"gone\"} 1");
  }

  @Test
  void aHistogramCountsForEachBoundHowManyTookNoLonger() {
    var durations = new LatencyHistogram();
    durations.add(500_000); // the bound belongs to it
    durations.add(7_000_000);
    durations.add(3_000_000_000L);

    text.histogram("took_seconds", "How long.", durations);

    assertThat(text.toString().lines())
        .startsWith("# HELP took_seconds How long.", "# TYPE took_seconds histogram")
        .contains(
            "took_seconds_bucket{le=\"0.0005\"} 1",
            "took_seconds_bucket{le=\"0.005\"} 1",
            "took_seconds_bucket{le=\"0.01\"} 2",
            "took_seconds_bucket{le=\"1\"} 2",
            "took_seconds_bucket{le=\"+Inf\"} 3",
            "took_seconds_count 3")
        .anyMatch(line -> line.startsWith("took_seconds_sum 3.0075"));
  }

  @Test
  void aLabelMayHoldAnything() {
    text.info("node_info", "Who.", Map.of("node", "a \"b\"\\\nc"));

    assertThat(text.toString()).endsWith("node_info{node=\"a \\\"b\\\"\\\\\\nc\"} 1\n");
  }
}
