package hearsay.engine.net.http;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Hands HTTP calls to their routes without a socket.
public final class MemoryCalls {
  private MemoryCalls() {}

  public static CallResult send(Call call, List<Route> routes) throws InterruptedException {
    var route =
        routes.stream()
            .filter(it -> it.method().equals(call.method()))
            .filter(it -> it.path().equals(call.target().getPath()))
            .findFirst()
            .orElseThrow();
    var body = call.body() == null ? new byte[0] : Json.bytes(call.body());
    var request =
        new Request(
            Map.of(),
            lowerCase(call.headers()),
            body,
            InetAddress.getLoopbackAddress(),
            () -> false);
    Response response;
    try {
      response = route.handler().handle(request);
    } catch (HttpStatusException refused) {
      response = refused.response();
    }
    return new CallResult.Received(
        response.status(), lowerCase(response.headers()), response.body());
  }

  private static Map<String, String> lowerCase(Map<String, String> headers) {
    var lower = new HashMap<String, String>();
    headers.forEach((name, value) -> lower.put(name.toLowerCase(Locale.ROOT), value));
    return lower;
  }
}
