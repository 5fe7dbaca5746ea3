package hearsay.verify.rule.program;

/// The example programs that speak the rule protocol.
public final class RuleExamples {
  private RuleExamples() {}

  /// Returns the source of a correct PN-counter, which `java FILE.java` runs under any file name.
  public static String java() {
    return Launcher.text("Counter.java.txt");
  }
}
