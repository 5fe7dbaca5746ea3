package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.COUNTING;

import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import java.io.IOException;
import java.util.List;

/// Conformance cases for the versioned counter. Each case raises the node's version.
final class VersionedCases {

  private VersionedCases() {}

  static List<Case> all() {
    return List.of(
        adopts("next-version", Requirement.HIGHER_VERSION, 1),
        adopts("much-higher-version", Requirement.HIGHER_VERSION, 1_000),
        refuses("lower-version", -1),
        refuses("same-version", 0),
        new Case(
            COUNTING,
            "lower-value",
            Requirement.HIGHER_VERSION,
            context -> adoptsValue(context, 0)),
        new Case(
            COUNTING, "largest-value", Requirement.UNSIGNED, context -> adoptsValue(context, -1)),
        new Case(
            COUNTING, "adopts-pull", Requirement.HIGHER_VERSION, VersionedCases::adoptsPullState),
        new Case(
            COUNTING, "unsigned-version", Requirement.UNSIGNED, VersionedCases::comparesUnsigned));
  }

  private static Case adopts(String id, Requirement rule, int versions) {
    return new Case(
        COUNTING,
        id,
        rule,
        context ->
            expectAdopted(context, VersionedOracle.after(context.versioned().state(), versions)));
  }

  private static void adoptsValue(CaseContext context, long counter)
      throws IOException, InterruptedException {
    var state = context.versioned().state();
    expectAdopted(context, new VersionedCounter(state.versionBits() + 1, 5));
    expectAdopted(context, new VersionedCounter(state.versionBits() + 2, counter));
  }

  private static void expectAdopted(CaseContext context, VersionedCounter state)
      throws IOException, InterruptedException {
    context.sendAndExpectApplied(VersionedOracle.push(context.peer().address(), state));
  }

  private static Case refuses(String id, int versions) {
    return new Case(
        COUNTING,
        id,
        Requirement.HIGHER_VERSION,
        context -> {
          var before = VersionedOracle.after(context.versioned().state(), 2);
          expectAdopted(context, before);
          var other = VersionedOracle.after(before, versions);
          var reported = stateAfter(context, other);
          if (!reported.equals(before)) {
            throw new CaseFailedException(
                "The node should have kept %s after receiving %s, but it reported %s."
                    .formatted(before, other, reported));
          }
          expectAdopted(context, VersionedOracle.after(before, 1));
        });
  }

  private static void adoptsPullState(CaseContext context)
      throws IOException, InterruptedException {
    var state = VersionedOracle.after(context.versioned().state(), 1);
    var pull = new Frame(context.peer().address(), new Message.Pull(state));
    context.connection().send(Codec.encode(pull));
    context.oracle().expectApplied(VersionedOracle.push(context.peer().address(), state));
  }

  /// Checks versions from 2^31 upwards, which a signed comparison treats as negative.
  private static void comparesUnsigned(CaseContext context)
      throws IOException, InterruptedException {
    var state = context.versioned().state();
    if (state.versionBits() >= 0) {
      expectAdopted(context, new VersionedCounter(Integer.MIN_VALUE, 8));
    }
    var high = VersionedOracle.after(context.versioned().state(), 1);
    expectAdopted(context, high);
    var reported = stateAfter(context, new VersionedCounter(5, 5));
    if (!reported.equals(high)) {
      throw new CaseFailedException(
          "The node replaced %s with v5:5, which has a lower version.".formatted(high));
    }
  }

  /// Pushes `state` as a new peer, whose replies all show the node's state after the push.
  private static VersionedCounter stateAfter(CaseContext context, VersionedCounter state)
      throws IOException, InterruptedException {
    var peer = context.newPeer();
    var connection = context.dial();
    connection.send(VersionedOracle.push(peer.address(), state).frame());
    return new VersionedOracle(peer, connection, context.target().timeout().toNanos()).state();
  }
}
