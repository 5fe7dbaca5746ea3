package hearsay;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DisplayNameGenerator;

/// Gives `await()` the same limits in every test.
///
/// Tests are patched into the `hearsay` module, where `ServiceLoader` finds no listener or
/// extension. JUnit does load a display name generator by name, so `junit-platform.properties`
/// names this one.
public final class AwaitilityDefaults extends DisplayNameGenerator.Standard {
  static {
    // Long enough for an overloaded machine. Only a failing test waits this long.
    Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
    Awaitility.setDefaultPollInterval(Duration.ofMillis(50));
  }
}
