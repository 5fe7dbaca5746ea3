package hearsay.engine.net.http;

import static hearsay.base.contract.Contract.require;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Lookup table from path and HTTP method to handler.
final class RouteTable {
  private final Map<String, Map<String, Route.Handler>> methodsOfPaths = new HashMap<>();

  RouteTable(List<Route> routes) {
    for (var route : routes) {
      var methods = methodsOfPaths.computeIfAbsent(route.path(), path -> new TreeMap<>());
      var other = methods.put(route.method(), route.handler());
      require(other == null, () -> "duplicate route " + route.method() + route.path());
    }
  }

  /// Returns the matching handler, or throws a 404 error. `HEAD` and `OPTIONS` need no route.
  Route.Handler find(String method, String path) {
    if (method.equals("OPTIONS") && path.equals("*")) {
      return request -> Response.empty(204);
    }
    var methods = methodsOfPaths.get(path);
    if (methods == null) {
      throw HttpStatusException.of(404, "path not found");
    }
    var handler = methods.get(method.equals("HEAD") ? "GET" : method);
    if (handler != null) {
      return handler;
    }
    var allowed = allowed(methods.keySet());
    var answer =
        method.equals("OPTIONS")
            ? Response.empty(204)
            : HttpStatusException.of(405, "method not allowed; use " + allowed).response();
    return request -> answer.withHeader("Allow", allowed);
  }

  private static String allowed(Set<String> methods) {
    var all = new TreeSet<>(methods);
    all.add("OPTIONS");
    if (methods.contains("GET")) {
      all.add("HEAD");
    }
    return String.join(", ", all);
  }
}
