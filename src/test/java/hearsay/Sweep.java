package hearsay;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Limits an exhaustive test to a sample, unless `-Dwhole` is set. The build also sets it when
/// `-Dtest` selects tests by name.
public final class Sweep implements ExecutionCondition {
  public static final boolean IS_WHOLE = Boolean.getBoolean("whole");

  /// Without `-Dwhole`, runs only some invocations of a parameterised or repeated test.
  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @ExtendWith(Sweep.class)
  public @interface Sample {
    /// The number of the first invocation that runs, counted from 1.
    int from() default 1;

    /// The distance between the invocations that run.
    int every();
  }

  /// Without `-Dwhole`, skips a test. A cheaper test must cover the same feature.
  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  @ExtendWith(Sweep.class)
  public @interface WholeOnly {}

  /// Returns all items with `-Dwhole`, and otherwise every `nth`, starting with the first.
  public static <T> List<T> every(int nth, List<T> items) {
    return IntStream.range(0, items.size())
        .filter(index -> IS_WHOLE || index % nth == 0)
        .mapToObj(items::get)
        .toList();
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext test) {
    return IS_WHOLE || isInSample(test)
        ? ConditionEvaluationResult.enabled(null)
        : ConditionEvaluationResult.disabled("runs only with -Dwhole");
  }

  private static boolean isInSample(ExtensionContext test) {
    var method = test.getRequiredTestMethod();
    if (method.isAnnotationPresent(WholeOnly.class)) {
      return false;
    }
    // JUnit asks first for the method, and then for each invocation, whose ID ends in "#3]".
    var id = test.getUniqueId();
    if (!id.matches(".*:#\\d+]")) {
      return true;
    }
    var sample = method.getAnnotation(Sample.class);
    int number = Integer.parseInt(id.substring(id.lastIndexOf('#') + 1, id.length() - 1));
    return number >= sample.from() && (number - sample.from()) % sample.every() == 0;
  }
}
