package hearsay.engine.server;

import hearsay.engine.net.http.HttpStatusException;
import hearsay.engine.net.http.Request;
import java.math.BigInteger;
import java.util.Set;
import java.util.regex.Pattern;

/// Validators for query parameters. An invalid value causes a 400 response that names the
/// parameter.
final class QueryParameters {
  private static final Pattern WHOLE_NUMBER = Pattern.compile("-?[0-9]{1,40}");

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
