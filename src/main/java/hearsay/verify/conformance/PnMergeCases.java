package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.COUNTING;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.PnCounterBuilder;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/// Conformance cases for the PN-counter merge, which keeps the larger of the two values of each
/// total.
final class PnMergeCases {

  private PnMergeCases() {}

  static List<Case> all() {
    return List.of(
        merge("larger-total", new long[][] {{3, 0}, {5, 0}}, 5, 0),
        merge("smaller-total", new long[][] {{5, 0}, {3, 0}}, 5, 0),
        merge("duplicate-update", new long[][] {{4, 1}, {4, 1}}, 4, 1),
        merge("separate-totals", new long[][] {{7, 1}, {2, 6}}, 7, 6),
        merge("only-decrements", new long[][] {{0, 9}}, 0, 9),
        merge("largest-total", new long[][] {{Tally.MAX, Tally.MAX}}, Tally.MAX, Tally.MAX),
        new Case(COUNTING, "varint-lengths", Requirement.VARINT, PnMergeCases::readsAllLengths),
        new Case(
            COUNTING,
            "separate-incarnations",
            Requirement.INCARNATIONS,
            PnMergeCases::keepsIncarnationsApart),
        name("non-ascii-name", "/a-Zoë-λ-木-🐟"),
        name("longest-name", "/" + "x".repeat(ActorId.MAX_NAME_BYTES - 19)),
        new Case(
            COUNTING,
            "merges-state",
            Requirement.MERGE,
            context -> mergesFrom(context, Message.State::new)),
        new Case(
            COUNTING,
            "merges-request",
            Requirement.MERGE,
            context -> mergesFrom(context, entries -> new Message.Request(null, null, entries))));
  }

  private static Case merge(String id, long[][] sent, long increments, long decrements) {
    return new Case(
        COUNTING,
        id,
        Requirement.MERGE,
        context -> {
          var actor = context.pn().actor();
          for (var totals : sent) {
            context.pn().sendDelta(actor, totals[0], totals[1]);
          }
          context.pn().expectOnly(PnCounter.of(actor, new Tally(increments, decrements)));
        });
  }

  private static Case name(String id, String rest) {
    return new Case(
        COUNTING,
        id,
        Requirement.NAME,
        context -> {
          var actor = context.pn().actor(rest);
          context.pn().sendDelta(actor, 1, 0);
          context.pn().expectOnly(PnCounter.of(actor, new Tally(1, 0)));
        });
  }

  private static void readsAllLengths(CaseContext context)
      throws IOException, InterruptedException {
    var all = PnCounter.empty();
    for (int bits = 7; bits < 63; bits += 7) {
      long shortest = 1L << bits;
      all = all.merge(PnCounter.of(context.pn().actor(), new Tally(shortest - 1, shortest)));
    }
    context.pn().sendDelta(all);
    context.pn().expectOnly(all);
  }

  private static void keepsIncarnationsApart(CaseContext context)
      throws IOException, InterruptedException {
    var name = context.pn().actor().name();
    var all =
        new PnCounterBuilder(3)
            .add(new ActorId(name, 0), 1, 0)
            .add(new ActorId(name, Long.MAX_VALUE), 2, 0)
            .add(new ActorId(name, -1), 3, 0) // the largest, because incarnations are unsigned
            .build();
    context.pn().sendDelta(all);
    context.pn().expectOnly(all);
  }

  private static void mergesFrom(CaseContext context, Function<PnCounter, Message> wrapping)
      throws IOException, InterruptedException {
    var entries = PnCounter.of(context.pn().actor(), new Tally(3, 2));
    context.pn().send(wrapping.apply(entries));
    context.pn().expectOnly(entries);
  }
}
