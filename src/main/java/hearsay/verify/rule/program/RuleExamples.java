package hearsay.verify.rule.program;

import java.nio.charset.StandardCharsets;

/// The example programs that speak the rule protocol.
public final class RuleExamples {
  private RuleExamples() {}

  /// Returns the source of a correct PN-counter, which `java FILE.java` runs under any file name.
  public static String java() {
    return new String(Launcher.resource("Counter.java.txt"), StandardCharsets.UTF_8);
  }
}
