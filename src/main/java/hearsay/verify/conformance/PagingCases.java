package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.PAGING;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Conformance cases for range requests and for states that span several frames.
final class PagingCases {

  /// The number of entries, each with a 255-byte name, needed to almost fill a 1 MiB frame body.
  private static final int LARGEST = 3_800;

  /// Number of entries added to `LARGEST` so that the state no longer fits in one frame.
  private static final int MORE = 400;

  private static final int OPEN = -1;
  private static final int NONE = 0;

  private PagingCases() {}

  static List<Case> all() {
    return List.of(
        page("lower-bound", Requirement.REQUEST_REPLY, 1, OPEN, NONE, 2, 5),
        page("upper-bound", Requirement.REQUEST_REPLY, OPEN, 2, NONE, 0, 3),
        page("both-bounds", Requirement.REQUEST_REPLY, 0, 3, NONE, 1, 4),
        page("omits-known-entries", Requirement.REQUEST_REPLY, OPEN, OPEN, 3, 3, 5),
        new Case(
            PAGING, "unsigned-incarnations", Requirement.ORDER, PagingCases::ordersIncarnations),
        new Case(
            PAGING, "outdated-entry", Requirement.REQUEST_REPLY, PagingCases::sendsLargerTotals),
        new Case(
            PAGING,
            "large-body",
            Requirement.BODY_LENGTH,
            context -> {
              var many = many(0, LARGEST);
              context.pn().sendDelta(many);
              context.pn().synchronize(many);
            }),
        new Case(PAGING, "large-state", Requirement.PAGES, PagingCases::splitsLargeState));
  }

  /// Creates a case that sends five entries and then requests a range of them.
  ///
  /// @param after index of the exclusive lower bound, or [#OPEN]
  /// @param upTo index of the inclusive upper bound, or [#OPEN]
  /// @param shown how many of the five entries the request already contains
  /// @param from index of the first expected entry
  /// @param to index after the last expected entry
  private static Case page(
      String id, Requirement rule, int after, int upTo, int shown, int from, int to) {
    return new Case(
        PAGING,
        id,
        rule,
        context -> {
          var five = new PnCounterBuilder(5);
          for (int i = 1; i <= 5; i++) {
            five.add(context.pn().actor(), i, 1);
          }
          var entries = five.build();
          expect(
              context,
              after == OPEN ? null : entries.actorAt(after),
              upTo == OPEN ? null : entries.actorAt(upTo),
              shown == NONE ? PnCounter.empty() : entries.between(null, entries.actorAt(shown - 1)),
              entries,
              entries.between(
                  from == 0 ? null : entries.actorAt(from - 1), entries.actorAt(to - 1)));
        });
  }

  /// Sends `entries`, requests a range of them and checks the reply. The request claims that the
  /// peer has only `shown` of the entries.
  private static void expect(
      CaseContext context,
      @Nullable ActorId after,
      @Nullable ActorId upTo,
      PnCounter shown,
      PnCounter entries,
      PnCounter expected)
      throws IOException, InterruptedException {
    context.pn().sendDelta(entries);
    var others = context.pn().synchronize(entries).deltaSince(entries);
    var request = new Message.Request(after, upTo, others.merge(shown).between(after, upTo));
    var newcomer = context.newPeer();
    var asker = context.pn(newcomer, context.connection());
    var received = new PnCounter[] {PnCounter.empty()};
    Polling.Receiver receiver =
        frame -> {
          var before = received[0];
          if (frame.message() instanceof Message.State(var page)) {
            received[0] = before.merge(page); // the node may split its reply, or send an empty one
          }
          if (!expected.covers(received[0])) {
            throw new CaseFailedException(mismatch(expected, received[0]));
          }
          return !before.equals(received[0]);
        };
    if (!Polling.until(
        () -> expected.equals(received[0]),
        () -> asker.send(request),
        newcomer,
        receiver,
        context.target().timeout().toNanos())) {
      throw CaseFailedException.timeout(mismatch(expected, received[0]));
    }
  }

  private static String mismatch(PnCounter expected, PnCounter received) {
    return "Expected a STATE with %s, but the node sent %s."
        .formatted(PnOracle.text(expected), PnOracle.text(received));
  }

  private static void ordersIncarnations(CaseContext context)
      throws IOException, InterruptedException {
    var name = context.pn().actor().name();
    var low = new ActorId(name, 1);
    var high = new ActorId(name, Long.MIN_VALUE);
    var highest = new ActorId(name, -1);
    var all = new PnCounterBuilder(3).add(low, 1, 0).add(high, 2, 0).add(highest, 3, 0).build();
    expect(context, low, highest, PnCounter.empty(), all, all.between(low, highest));
  }

  private static void sendsLargerTotals(CaseContext context)
      throws IOException, InterruptedException {
    var actor = context.pn().actor();
    var whole = PnCounter.of(actor, new Tally(9, 2));
    expect(context, null, actor, PnCounter.of(actor, new Tally(9, 1)), whole, whole);
  }

  private static void splitsLargeState(CaseContext context)
      throws IOException, InterruptedException {
    var pn = context.pn();
    var most = many(0, LARGEST);
    var more = many(LARGEST, MORE);
    pn.sendDelta(most);
    pn.sendDelta(more);
    var all = pn.synchronize(most.merge(more));
    var newcomer = context.pn(context.newPeer(), context.connection());
    if (!newcomer.synchronize(PnCounter.empty()).equals(all)) {
      throw new CaseFailedException("The node's digest matches, but its state does not.");
    }
  }

  /// Builds `count` large entries whose increments and decrements cancel out. Every run uses the
  /// same replica IDs, so that repeated runs do not grow the node's state. Only the totals increase
  /// from run to run.
  private static PnCounter many(int from, int count) {
    long total = TimeUnit.MILLISECONDS.toSeconds(System.currentTimeMillis());
    var many = new PnCounterBuilder(count);
    for (int i = from; i < from + count; i++) {
      many.add(new ActorId("check-many-%05d".formatted(i) + "-".repeat(239), 1), total, total);
    }
    return many.build();
  }
}
