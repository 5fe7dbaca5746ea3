package hearsay.engine.server;

import hearsay.base.text.Quantities;
import hearsay.engine.net.http.HttpStatusException;
import hearsay.engine.net.http.Request;
import hearsay.engine.node.quorum.ConsistencyLevel;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;

/// Validators for query parameters. An invalid value causes a 400 response that names the
/// parameter.
final class QueryParameters {
  private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,40}");
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(60);

  private QueryParameters() {}

  static void requireNone(Request request) {
    allowOnly(request);
  }

  static void allowOnly(Request request, String... known) {
    for (var name : request.parameterNames()) {
      if (!Set.of(known).contains(name)) {
        throw HttpStatusException.badField(name, "unknown parameter '" + name + "'");
      }
    }
  }

  /// Parses a consistency level that defaults to 1.
  static ConsistencyLevel level(Request request, String name) {
    var text = request.parameter(name);
    if (text.isEmpty()) {
      return ConsistencyLevel.ONE;
    }
    return ConsistencyLevel.parse(text.get())
        .orElseThrow(() ->
            HttpStatusException.badField(
                name,
                "'"
                    + name
                    + "' must be a positive number, majority, all or, for reads,"
                    + " linearizable"));
  }

  /// Parses the `timeout` parameter.
  static Duration timeout(Request request, Duration fallback) {
    var text = request.parameter("timeout");
    if (text.isEmpty()) {
      return fallback;
    }
    try {
      return Quantities.duration(text.get())
          .filter(timeout -> timeout.toMillis() >= 1 && timeout.compareTo(MAX_TIMEOUT) <= 0)
          .orElseThrow(QueryParameters::invalidTimeout);
    } catch (IllegalArgumentException ambiguous) {
      throw invalidTimeout();
    }
  }

  private static HttpStatusException invalidTimeout() {
    return HttpStatusException.badField(
        "timeout",
        "'timeout' must be a duration from 1ms to %ds, such as 1500ms or 2s"
            .formatted(MAX_TIMEOUT.toSeconds()));
  }

  /// Parses a positive integer parameter that defaults to 1.
  static long count(Request request, String name, long max) {
    var text = request.parameter(name).orElse("1");
    if (!WHOLE_NUMBER.matcher(text).matches()) {
      throw HttpStatusException.badField(name, "'" + name + "' is not a whole number");
    }
    var count = new BigInteger(text);
    if (count.signum() < 1) {
      throw HttpStatusException.badField(name, "'" + name + "' must be at least 1");
    }
    if (count.compareTo(BigInteger.valueOf(max)) > 0) {
      throw HttpStatusException.badField(name, "'%s' must be at most %d".formatted(name, max));
    }
    return count.longValueExact();
  }
}
