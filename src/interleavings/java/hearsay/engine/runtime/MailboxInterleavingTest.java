package hearsay.engine.runtime;

import hearsay.base.concurrent.Scheduler;
import hearsay.engine.node.Event;
import hearsay.engine.protocol.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jetbrains.lincheck.Lincheck;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/// Whoever brings a node something runs it, or leaves it to whoever does. Here the switches between
/// threads are tried one after the other, as chance never would.
class MailboxInterleavingTest {
  private static final int INTERLEAVINGS = 2_000;

  private static final List<MailboxItem> ITEMS = List.of(notice(1), notice(2));

  @Test
  void whatTwoBringAtOnceIsHandledAndNothingTwice() {
    Lincheck.runConcurrentTest(
        INTERLEAVINGS,
        () -> {
          var mailbox = new Mailbox(() -> 0);
          var handled = new ArrayList<MailboxItem>();
          var loop =
              new SerialLoop(
                  Scheduler.SYSTEM,
                  () -> {
                    mailbox.admit();
                    return mailbox.serve(handled::add);
                  },
                  () -> false);

          Together.run(
              () -> bring(mailbox, loop, ITEMS.getFirst()),
              () -> bring(mailbox, loop, ITEMS.getLast()));

          Together.require(handled.size() == 2 && handled.containsAll(ITEMS), handled);
          Together.require(loop.isIdle(), "the loop rests");
        });
  }

  @Test
  void roomThatWasGivenBackIsThereForOthers() {
    Lincheck.runConcurrentTest(
        INTERLEAVINGS,
        () -> {
          var room = new SharedQuota(4);
          Runnable use =
              () -> {
                room.reserve(1, 2);
                room.release(1, 2);
              };

          Together.run(use, use);

          Together.require(room.reserve(2, 4), "all of the room");
        });
  }

  /// A loop that rests a moment after it looked for the last time. That this is found says what the
  /// others are worth.
  @Test
  void aLoopThatLooksAwayTooEarlyIsFound() {
    Assertions.assertThrows(
        LincheckAssertionError.class,
        () ->
            Lincheck.runConcurrentTest(
                INTERLEAVINGS,
                () -> {
                  var waiting = new ConcurrentLinkedQueue<Integer>();
                  var isBusy = new AtomicBoolean();
                  Runnable bring =
                      () -> {
                        waiting.add(1);
                        if (isBusy.compareAndSet(false, true)) {
                          while (waiting.poll() != null) {}
                          isBusy.set(false);
                        }
                      };

                  Together.run(bring, bring);

                  Together.require(waiting.isEmpty(), "all is handled");
                }));
  }

  private static void bring(Mailbox mailbox, SerialLoop loop, MailboxItem item) {
    mailbox.offer(item);
    loop.run();
  }

  private static MailboxItem notice(int port) {
    return new MailboxItem.Notice(new Event.ConnectionOpened(new PeerAddress("127.0.0.1", port)));
  }
}
