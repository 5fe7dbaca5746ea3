package hearsay.verify.rule.program;

import hearsay.base.file.Resources;

/// The example programs that speak the rule protocol.
public final class RuleExamples {
  private RuleExamples() {}

  /// Returns the source of a correct PN-counter, which `java FILE.java` runs under any file name.
  public static String java() {
    return Resources.text(RuleExamples.class, "Counter.java.txt");
  }
}
