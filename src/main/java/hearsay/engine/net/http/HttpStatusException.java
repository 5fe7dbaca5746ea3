package hearsay.engine.net.http;

import static hearsay.base.contract.Contract.require;

import org.jspecify.annotations.Nullable;

/// Thrown by a handler to reject a request. The exception has no stack trace. The response body is
/// `{"error":"…","field":"…"}`, where the optional `field` names the invalid input.
public final class HttpStatusException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;
  private final @Nullable String field;

  private HttpStatusException(int status, @Nullable String field, String message) {
    super(message, null, false, false);
    require(status >= 400 && status <= 599, "the status must be 400 to 599");
    this.status = status;
    this.field = field;
  }

  public static HttpStatusException of(int status, String message) {
    return new HttpStatusException(status, null, message);
  }

  public static HttpStatusException ofField(int status, String field, String message) {
    return new HttpStatusException(status, field, message);
  }

  public static HttpStatusException badField(String field, String message) {
    return ofField(400, field, message);
  }

  public Response response() {
    var body = Json.object().put("error", getMessage());
    var response = Response.json(status, field == null ? body : body.put("field", field));
    return status == 401 ? response.withHeader("WWW-Authenticate", "Bearer") : response;
  }
}
