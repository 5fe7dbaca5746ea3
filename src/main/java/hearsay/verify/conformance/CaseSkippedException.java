package hearsay.verify.conformance;

/// Thrown to skip a case, either because the user did not give an option that the case needs, or
/// because the node does not implement the optional feature being tested.
final class CaseSkippedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  CaseSkippedException(String message) {
    super(message);
  }
}
