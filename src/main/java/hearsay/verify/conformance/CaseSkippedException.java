package hearsay.verify.conformance;

/// Thrown to skip a case that needs an option that was not given, or an optional feature that the
/// node does not implement.
final class CaseSkippedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CaseSkippedException(String message) {
    super(message);
  }
}
