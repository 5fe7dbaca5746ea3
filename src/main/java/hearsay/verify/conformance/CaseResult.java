package hearsay.verify.conformance;

import java.util.List;

/// The result of one conformance case.
///
/// @param rule the protocol requirement that was tested
/// @param message why the case failed or was skipped; empty if it passed
/// @param transcript the first entries of the transcript
/// @param millis the duration of the case
public record CaseResult(
    CaseTopic topic,
    String id,
    String rule,
    Outcome outcome,
    String message,
    List<TranscriptEntry> transcript,
    long millis) {
  public CaseResult {
    transcript = List.copyOf(transcript);
  }

  public enum Outcome {
    PASSED,
    FAILED,
    /// The case could not run. It does not fail the run, but it earns no [Mark].
    SKIPPED
  }
}
