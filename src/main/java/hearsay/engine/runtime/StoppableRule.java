package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Update;
import hearsay.engine.rule.CustomRule;
import hearsay.engine.rule.RuleFault;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One node's calls to a custom rule, which end as soon as the node stops. A node that is stuck in
/// an endless loop can therefore be crashed or closed at once, and its state never changes later.
/// The node makes one call at a time, and [#stop] is thread-safe.
final class StoppableRule implements CustomRule {
  private final CustomRule rule;

  /// The thread inside the rule. No other is interrupted, because that would close its sockets.
  private @Nullable Thread caller;

  private @Nullable Detail stopReason;

  StoppableRule(CustomRule rule) {
    this.rule = rule;
  }

  /// Makes the current call and all later ones fail with the reason.
  synchronized void stop(Detail reason) {
    stopReason = reason;
    if (caller != null) {
      caller.interrupt();
    }
  }

  private <T> T call(Supplier<T> function) {
    setCaller(Thread.currentThread());
    try {
      return function.get();
    } finally {
      setCaller(null);
    }
  }

  private synchronized void setCaller(@Nullable Thread thread) {
    if (stopReason != null) {
      caller = null;
      Thread.interrupted(); // the interrupt was meant only for the rule
      throw new RuleFault(RuleFault.Kind.STOPPED, stopReason, 0);
    }
    caller = thread;
  }

  @Override
  public String name() {
    return rule.name();
  }

  @Override
  public boolean isCounter() {
    return rule.isCounter();
  }

  @Override
  public String canonical(String payload) {
    return call(() -> rule.canonical(payload));
  }

  @Override
  public String empty() {
    return call(rule::empty);
  }

  @Override
  public String apply(String payload, Update update) {
    return call(() -> rule.apply(payload, update));
  }

  @Override
  public String merge(String own, String other) {
    return call(() -> rule.merge(own, other));
  }

  @Override
  public View value(String payload) {
    return call(() -> rule.value(payload));
  }
}
