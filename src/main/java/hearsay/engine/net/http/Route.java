package hearsay.engine.net.http;

import static hearsay.base.contract.Contract.require;

/// A handler bound to an HTTP method and an exact path. A `GET` route also serves `HEAD`.
public record Route(String method, String path, Handler handler) {
  public Route {
    require(method.equals("GET") || method.equals("POST"), "the method must be GET or POST");
    require(path.startsWith("/"), "the path must start with a slash");
  }

  public static Route get(String path, Handler handler) {
    return new Route("GET", path, handler);
  }

  public static Route post(String path, Handler handler) {
    return new Route("POST", path, handler);
  }

  /// A request handler. Calls may run concurrently, may block and may throw [HttpStatusException].
  @FunctionalInterface
  public interface Handler {
    Response handle(Request request) throws InterruptedException;
  }
}
