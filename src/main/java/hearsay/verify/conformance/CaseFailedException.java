package hearsay.verify.conformance;

import hearsay.base.text.Texts;

/// Thrown when the node fails a conformance case. The message describes what the node did.
final class CaseFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final Texts TEXTS = Texts.of(CaseFailedException.class);

  CaseFailedException(String message) {
    super(message);
  }

  /// Creates the failure for a wait that ran out. A slow node looks the same as a wrong one, so the
  /// message suggests a longer timeout.
  static CaseFailedException timeout(String message) {
    return new CaseFailedException(message + " " + TEXTS.get("timeout"));
  }
}
