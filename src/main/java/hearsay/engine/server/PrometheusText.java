package hearsay.engine.server;

import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/// Builder for the Prometheus text format, version 0.0.4. Not thread-safe.
final class PrometheusText {
  static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private static final double NANOS_PER_SECOND = 1e9;

  private final StringBuilder text = new StringBuilder();

  PrometheusText counter(String name, String help, Number value) {
    return head(name, "counter", help).line(name, value.toString());
  }

  PrometheusText histogram(String name, String help, LatencyHistogram durations) {
    head(name, "histogram", help);
    var upTo = durations.cumulativeCounts();
    for (var i = 0; i < upTo.size(); i++) {
      var bound = i < LatencyHistogram.BOUNDS.size() ? LatencyHistogram.BOUNDS.get(i) : "+Inf";
      line("%s_bucket{le=\"%s\"}".formatted(name, bound), upTo.get(i).toString());
    }
    line(name + "_sum", Double.toString(durations.totalSeconds()));
    return line(name + "_count", upTo.getLast().toString());
  }

  PrometheusText counters(String name, String help, String label, Map<?, ? extends Number> values) {
    return head(name, "counter", help).lines(name, label, values);
  }

  PrometheusText gauge(String name, String help, Number value) {
    return head(name, "gauge", help).line(name, value.toString());
  }

  PrometheusText secondsGauge(String name, String help, long nanos) {
    return gauge(name, help, nanos / NANOS_PER_SECOND);
  }

  PrometheusText gauges(String name, String help, String label, Map<?, ? extends Number> values) {
    return head(name, "gauge", help).lines(name, label, values);
  }

  /// Adds an info metric, which is a gauge that always equals 1 and carries its data in labels.
  PrometheusText info(String name, String help, Map<String, String> labels) {
    var pairs = new StringJoiner(",", "{", "}");
    labels.forEach((label, value) -> pairs.add(label + "=\"" + escaped(value) + "\""));
    return head(name, "gauge", help).line(name + pairs, "1");
  }

  @Override
  public String toString() {
    return text.toString();
  }

  private PrometheusText lines(String name, String label, Map<?, ? extends Number> values) {
    for (var entry : values.entrySet()) {
      var kind = entry.getKey().toString().toLowerCase(Locale.ROOT);
      line("%s{%s=\"%s\"}".formatted(name, label, kind), entry.getValue().toString());
    }
    return this;
  }

  private PrometheusText head(String name, String type, String help) {
    text.append("# HELP ").append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
    return this;
  }

  private PrometheusText line(String name, String value) {
    text.append(name).append(' ').append(value).append('\n');
    return this;
  }

  private static String escaped(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
