package hearsay.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.testfx.api.FxToolkit;

/// Checks that views can be garbage-collected once they are closed. Thread-safe.
public final class ClosedViews {
  private final Map<WeakReference<Object>, String> names = new ConcurrentHashMap<>();

  /// Remembers a view without keeping it alive.
  public void watch(String name, Object view) {
    names.put(new WeakReference<>(view), name);
  }

  public void assertAllCollected() {
    assertThat(names).as("watched views").isNotEmpty();
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> assertThat(reachable()).as("views that are still reachable").isEmpty());
  }

  private List<String> reachable() {
    // TestFX records every event with its target, and starts a new record for each registration.
    OnFx.onFx(() -> {
      var context = FxToolkit.toolkitContext();
      context.setRegisteredStage(context.getRegisteredStage());
      return true;
    });
    System.gc();
    return names.entrySet().stream()
        .filter(view -> !view.getKey().refersTo(null))
        .map(Map.Entry::getValue)
        .sorted()
        .toList();
  }
}
