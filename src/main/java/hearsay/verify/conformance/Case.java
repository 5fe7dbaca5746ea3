package hearsay.verify.conformance;

import java.io.IOException;

/// One conformance test case.
///
/// @param id the stable identifier, which [CaseTitles] maps to a title
/// @param rule the protocol requirement being tested
record Case(CaseTopic topic, String id, Requirement rule, Check check) {
  @FunctionalInterface
  interface Check {
    /// Runs the case against the node under test.
    ///
    /// Throws [CaseFailedException] if the node violates the requirement. Throws
    /// [CaseSkippedException] if the case does not apply to the node.
    void on(CaseContext context) throws IOException, InterruptedException;
  }
}
