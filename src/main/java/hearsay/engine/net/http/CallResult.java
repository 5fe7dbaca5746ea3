package hearsay.engine.net.http;

import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// The result of an HTTP [Call].
public sealed interface CallResult {
  /// An HTTP response with any status. `headers` maps each lower-case header name to its first
  /// value. The `body` array is not copied.
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Received(int status, Map<String, String> headers, byte[] body) implements CallResult {
    public Received {
      headers = Map.copyOf(headers);
    }

    public Optional<String> header(String name) {
      return Optional.ofNullable(headers.get(name));
    }

    /// Parses the body, or throws [MalformedJsonException].
    public JsonNode json() {
      return Json.parse(body);
    }
  }

  /// The result of a call that got no complete response. The user-facing `reason` includes the URL.
  record Failed(String reason) implements CallResult {}
}
