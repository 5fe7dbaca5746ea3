package hearsay.verify.maelstrom;

import hearsay.base.text.Detail;

/// Thrown to make the node answer a Maelstrom request with an error.
final class RefusedRequestException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final ErrorCode code;

  RefusedRequestException(ErrorCode code, Detail reason) {
    this(code, reason.toString());
  }

  RefusedRequestException(ErrorCode code, String message) {
    super(message);
    this.code = code;
  }

  ErrorCode code() {
    return code;
  }
}
