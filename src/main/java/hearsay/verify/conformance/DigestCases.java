package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.DIGESTS;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.StateDigest;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Function;

/// Conformance cases for digest exchange. The node must receive no other updates while they run.
final class DigestCases {

  private DigestCases() {}

  static List<Case> all() {
    return List.of(
        new Case(
            DIGESTS,
            "full-state",
            Requirement.DIGEST_DIFFERS,
            context -> context.pn().synchronize(PnCounter.empty())),
        new Case(
            DIGESTS,
            "missed-updates",
            Requirement.DIGEST_DIFFERS,
            DigestCases::fetchesMissingEntries),
        new Case(
            DIGESTS,
            "summary-value",
            Requirement.SUMMARY,
            context -> expectReported(context, PnCounter::value, StateDigest::value)),
        new Case(
            DIGESTS,
            "summary-version",
            Requirement.SUMMARY,
            context -> expectReported(context, PnCounter::version, StateDigest::version)),
        new Case(DIGESTS, "negative-value", Requirement.SUMMARY, DigestCases::reportsNegativeValue),
        new Case(
            DIGESTS,
            "digest-ack",
            Requirement.DIGEST_MATCHES,
            context -> context.pn().expectAcknowledged()),
        new Case(
            DIGESTS,
            "own-fingerprint",
            Requirement.SUMMARY,
            DigestCases::repliesWithOwnFingerprint),
        new Case(
            DIGESTS, "same-replica-id", Requirement.SAME_REPLICA_ID, DigestCases::keepsItsActor));
  }

  private static void fetchesMissingEntries(CaseContext context)
      throws IOException, InterruptedException {
    var pn = context.pn();
    var mine = PnCounter.of(pn.actor(), new Tally(6, 4));
    pn.synchronize(mine);
    context.pn(context.newPeer(), context.connection()).expectKnown(mine);
  }

  private static void expectReported(
      CaseContext context,
      Function<PnCounter, BigInteger> expected,
      Function<StateDigest, BigInteger> reported)
      throws IOException, InterruptedException {
    var pn = context.pn();
    var all = pn.synchronize(PnCounter.of(pn.actor(), new Tally(7, 3)));
    expectEqual(reported.apply(pn.digest()), expected.apply(all));
  }

  private static void expectEqual(BigInteger reported, BigInteger expected) {
    if (!reported.equals(expected)) {
      throw new CaseFailedException(
          "The node reported %s; expected %s.".formatted(reported, expected));
    }
  }

  private static void reportsNegativeValue(CaseContext context)
      throws IOException, InterruptedException {
    var pn = context.pn();
    var value = pn.synchronize(PnCounter.empty()).value();
    if (value.bitLength() > 60) {
      throw new CaseSkippedException("the node's totals are already too large for this case");
    }
    long decrements = Math.max(0, value.longValue()) + 5;
    var actor = pn.actor();
    var all = pn.synchronize(PnCounter.of(actor, new Tally(0, decrements)));
    var reported = pn.digest().value();
    pn.sendDelta(actor, decrements, decrements);
    // The update must not arrive during a later case.
    pn.synchronize(PnCounter.of(actor, new Tally(decrements, decrements)));
    expectEqual(reported, all.value());
  }

  private static void repliesWithOwnFingerprint(CaseContext context)
      throws IOException, InterruptedException {
    var pn = context.pn();
    var all = pn.synchronize(PnCounter.empty());
    var own = pn.digestOf(all);
    var wrong = new StateHash(~all.hash().high(), all.hash().low());
    pn.send(new Message.Digest(new StateDigest(own.actor(), own.value(), own.version(), wrong)));
    // A summary that includes a later update follows the reply to the wrong digest.
    var later = PnCounter.of(pn.actor(), new Tally(1, 0));
    pn.sendDelta(later);
    pn.synchronize(later);
    if (pn.hasReported(wrong)) {
      throw new CaseFailedException(
          "The node echoed the fingerprint it received, although its own state is different.");
    }
  }

  private static void keepsItsActor(CaseContext context) throws IOException, InterruptedException {
    var pn = context.pn();
    pn.synchronize(PnCounter.empty());
    var before = pn.digest().actor();
    pn.synchronize(PnCounter.of(pn.actor(), new Tally(1, 0)));
    var after = pn.digest().actor();
    if (!before.equals(after)) {
      throw new CaseFailedException(
          "The node's replica ID changed from %s to %s.".formatted(before, after));
    }
  }
}
