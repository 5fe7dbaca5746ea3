package hearsay.base.contract;

import java.util.function.Supplier;

/// Precondition checks that are always enabled. A failed check throws [ContractViolation].
public final class Contract {
  private static final StackWalker STACK = StackWalker.getInstance();

  private Contract() {}

  public static void require(boolean condition, String text) {
    if (!condition) {
      throw violation(text);
    }
  }

  /// Checks a precondition. The message is built only if the check fails.
  public static void require(boolean condition, Supplier<String> text) {
    if (!condition) {
      throw violation(text.get());
    }
  }

  private static ContractViolation violation(String text) {
    return new ContractViolation("Precondition broken at %s: %s".formatted(callSite(), text));
  }

  private static String callSite() {
    return STACK.walk(frames ->
        frames
            .dropWhile(frame -> frame.getClassName().equals(Contract.class.getName()))
            .findFirst()
            .map(frame -> frame.getClassName() + ":" + frame.getLineNumber())
            .orElse("an unknown place"));
  }
}
