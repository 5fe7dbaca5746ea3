package hearsay.engine.runtime;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.Event;
import hearsay.engine.node.NodeCore;
import hearsay.engine.node.NodeSettings;
import hearsay.engine.node.RecoveredState;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Test;

/// An operation that comes while another is on its way to disk wakes nobody: it relies on whoever
/// brings the disk's answer.
class GroupCommitInterleavingTest {
  private static final int INTERLEAVINGS = 500;

  @Test
  void whatComesJustAsTheDiskAnswersIsWrittenTooAndAcknowledgedOnlyThen() {
    countWhileWriting(); // to load all its classes under watch would be taken for a hang
    Lincheck.runConcurrentTest(INTERLEAVINGS, GroupCommitInterleavingTest::countWhileWriting);
  }

  private static void countWhileWriting() {
    var node = new Committing();
    node.count();

    Together.run(node::write, node::count);
    node.write();

    Together.require(node.durablyAcknowledged.get() == 2, node.durablyAcknowledged);
    Together.require(node.operations.isIdle(), "nothing waits");
  }

  /// The parts of a node that commit, with a disk that works when it is told to.
  private static final class Committing implements LogWriter.Owner {
    final AtomicInteger durablyAcknowledged = new AtomicInteger();
    final OperationQueue operations;
    private final Queue<Runnable> writes = new ConcurrentLinkedQueue<>();
    private final Queue<Event> answers = new ConcurrentLinkedQueue<>();
    private final SerialLoop loop = new SerialLoop(Scheduler.SYSTEM, this::handleOne, () -> false);
    private final Mailbox mailbox = new Mailbox(() -> 0);
    private volatile int onDisk;

    Committing() {
      var actor = new ActorId("n1", 1);
      var clock = new SteppedClock();
      var settings =
          NodeSettings.of(actor, RecordingTransport.ADDRESS, Rule.PN)
              .with(new RecoveredState(PnCounter.empty(), RecoveredState.Kind.LOG));
      var core = new NodeCore(settings, new SplittableRandom(1), clock.nowNanos());
      var log =
          new LogWriter(
              new StubLog(),
              actor,
              PnCounter.empty(),
              clock,
              LogWriter.REMOTE_DELAY_NANOS,
              this,
              writes::add);
      operations =
          new OperationQueue(
              Rule.PN,
              new EffectExecutor(core, new RecordingTransport(), clock, NodeObserver.NONE, log),
              mailbox);
    }

    void count() {
      var answer = new CompletableFuture<Outcome>();
      answer.thenAccept(outcome -> {
        if (outcome instanceof Outcome.Acknowledged && onDisk > durablyAcknowledged.get()) {
          durablyAcknowledged.incrementAndGet();
        }
      });
      if (operations.put(new QueuedOperation(1, 0, null, answer))) {
        loop.run();
      }
    }

    void write() {
      for (var next = writes.poll(); next != null; next = writes.poll()) {
        next.run();
      }
    }

    private boolean handleOne() {
      var answer = answers.poll();
      if (answer != null) {
        operations.resume(answer);
      }
      mailbox.admit();
      return answer != null || operations.begin();
    }

    @Override
    public void commitFinished(Event answer) {
      answers.add(answer);
      loop.run();
    }

    @Override
    public void logged(ActorId actor, CounterState changed) {
      onDisk = changed.value().intValue();
    }

    @Override
    public void failed(Throwable cause) {
      throw new AssertionError(cause);
    }

    @Override
    public void flushDue() {}
  }
}
