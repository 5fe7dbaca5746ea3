package hearsay.engine.net.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Decoder for the path and query of a request target.
final class Query {
  private Query() {}

  /// Decodes a query string. A repeated parameter is ambiguous and is rejected with 400.
  static Map<String, String> parse(@Nullable String raw) {
    var parameters = new HashMap<String, String>();
    if (raw == null || raw.isEmpty()) {
      return parameters;
    }
    for (var part : raw.split("&", -1)) {
      if (part.isEmpty()) {
        continue; // tools that build queries leave an ampersand at the end
      }
      int equals = part.indexOf('=');
      var name = decoded(equals < 0 ? part : part.substring(0, equals));
      var value = equals < 0 ? "" : decoded(part.substring(equals + 1));
      if (parameters.put(name, value) != null) {
        throw HttpStatusException.badField(name, "this query parameter is given more than once");
      }
    }
    return parameters;
  }

  static String path(@Nullable String raw) {
    var path = raw == null ? "" : decoded(raw.replace("+", "%2B"));
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw HttpStatusException.of(400, "the URL contains invalid percent-encoding");
    }
  }
}
