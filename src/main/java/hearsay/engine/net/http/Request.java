package hearsay.engine.net.http;

import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/// An incoming HTTP request that has passed the size and access checks.
public final class Request {
  private final Map<String, String> query;
  private final Map<String, String> headers;
  private final byte[] body;
  private final InetAddress remoteAddress;
  private final BooleanSupplier isClientGone;

  Request(
      Map<String, String> query,
      Map<String, String> headers,
      byte[] body,
      InetAddress remoteAddress,
      BooleanSupplier isClientGone) {
    this.isClientGone = isClientGone;
    this.query = Map.copyOf(query);
    this.headers = Map.copyOf(headers);
    this.body = body;
    this.remoteAddress = remoteAddress;
  }

  /// Returns the client's address. If the client uses a proxy or tunnel, returns the address of
  /// that proxy or tunnel instead.
  public InetAddress remoteAddress() {
    return remoteAddress;
  }

  /// Checks, without blocking, whether the client has closed its side of the connection. Only the
  /// handler's thread may call this.
  public boolean isClientGone() {
    return isClientGone.getAsBoolean();
  }

  public Optional<String> parameter(String name) {
    return Optional.ofNullable(query.get(name));
  }

  public Set<String> parameterNames() {
    return query.keySet();
  }

  public boolean hasBody() {
    return body.length > 0;
  }

  /// Looks up a header by its lower-case name. A repeated header's values are joined with commas.
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  /// Parses the body as JSON, or throws an [HttpStatusException] with status 400.
  public JsonNode json() {
    try {
      return Json.parse(body);
    } catch (MalformedJsonException e) {
      throw HttpStatusException.of(400, "the body is not valid JSON: " + e.getMessage());
    }
  }

  /// Returns a string field of the JSON body, or throws an [HttpStatusException] with status 400.
  public String text(String field) {
    var object = json();
    if (!object.isObject()) {
      throw HttpStatusException.of(400, "the body is not a JSON object");
    }
    var value = object.path(field);
    if (value.isMissingNode()) {
      throw HttpStatusException.badField(field, "'" + field + "' is missing");
    }
    if (!value.isString()) {
      throw HttpStatusException.badField(field, "'" + field + "' must be a string");
    }
    return value.stringValue();
  }
}
