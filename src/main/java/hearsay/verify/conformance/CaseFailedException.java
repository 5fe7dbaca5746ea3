package hearsay.verify.conformance;

/// Thrown when the node fails a conformance case. The message describes what the node did.
final class CaseFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CaseFailedException(String message) {
    super(message);
  }
}
