package hearsay.engine.runtime;

import hearsay.base.text.Detail;
import hearsay.engine.net.transport.Clock;
import hearsay.engine.node.Event;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.node.quorum.QuorumStatus;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Connects [QuorumRequests] to a running node.
record QuorumHost(
    EffectExecutor executor, OperationQueue operations, Clock clock, Consumer<MailboxItem> mailbox)
    implements QuorumRequests.Host {
  @Override
  public long nowNanos() {
    return clock.nowNanos();
  }

  @Override
  public @Nullable Detail refusal(ConsistencyLevel level, boolean isWrite) {
    return executor.quorumRefusal(level, isWrite);
  }

  @Override
  public void apply(ClientCall.Write write, Consumer<Outcome> onOutcome) {
    var local = new CompletableFuture<Outcome>();
    var _ =
        local
            .exceptionally(failure -> new Outcome.Unknown(Detail.messageOf(failure)))
            .thenAccept(onOutcome);
    operations.putAdmitted(
        new QueuedOperation(write.increments(), write.decrements(), null, local));
  }

  @Override
  public void step(Event event) {
    executor.step(event, null);
  }

  @Override
  public @Nullable QuorumStatus pollStatus() {
    return executor.pollStatus();
  }

  @Override
  public void post(Runnable enqueue) {
    mailbox.accept(new MailboxItem.Request(enqueue));
  }
}
