package hearsay.verify.conformance;

import static hearsay.verify.conformance.CaseTopic.FRAMING;
import static hearsay.verify.conformance.CaseTopic.OPTIONAL;
import static hearsay.verify.conformance.CaseTopic.PACKING;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Introduction;
import hearsay.engine.protocol.Message;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/// Conformance cases for PN-counter frames and the optional connection handshakes.
final class PnFrameCases {
  private static final Duration SILENCE = Duration.ofMillis(500);

  private PnFrameCases() {}

  static List<Case> all() {
    return List.of(
        new Case(
            FRAMING,
            "empty-delta",
            Requirement.EMPTY_LIST,
            context -> continuesAfter(context, new Message.Delta(PnCounter.empty()))),
        new Case(
            FRAMING,
            "reads-prune",
            Requirement.TREE,
            context -> continuesAfter(context, new Message.Prune(List.of(context.pn().actor())))),
        new Case(
            FRAMING,
            "reads-graft",
            Requirement.TREE,
            context -> continuesAfter(context, new Message.Graft(List.of(context.pn().actor())))),
        new Case(PACKING, "mixed-frames", Requirement.STREAM, PnFrameCases::differentKinds),
        new Case(
            OPTIONAL,
            "omitted-address",
            Requirement.OMITTED_ADDRESS,
            PnFrameCases::allowsOmittedAddress),
        new Case(
            OPTIONAL,
            "introduction-reply",
            Requirement.INTRODUCTION_REPLY,
            PnFrameCases::introducesItself));
  }

  private static void continuesAfter(CaseContext context, Message message)
      throws IOException, InterruptedException {
    context.pn().send(message);
    var update = context.nextUpdate();
    context.connection().send(update.frame());
    context.pn().expectOnly(((Message.Delta) update.message()).entries());
  }

  private static void differentKinds(CaseContext context) throws IOException, InterruptedException {
    var pn = context.pn();
    var first = context.nextUpdate();
    var second = context.nextUpdate();
    var sender = context.peer().address();
    var digest = Codec.encode(new Frame(sender, new Message.Digest(pn.digestOf(pn.replica()))));
    var prune = Codec.encode(new Frame(sender, new Message.Prune(List.of(pn.actor()))));
    context.connection().send(digest, first.frame(), prune, second.frame());
    pn.expectApplied(first, second);
  }

  private static void allowsOmittedAddress(CaseContext context)
      throws IOException, InterruptedException {
    var connection = context.dial();
    var first = context.nextUpdate();
    var second = context.nextUpdate();
    connection.send(first.frame(), second.frame());
    try {
      context.oracle().expectApplied(first, second);
    } catch (CaseFailedException e) {
      throw new CaseSkippedException("the node did not report the updates that precede an offer");
    }
    var reply = connection.answerWithin(SILENCE);
    if (reply.length == 0) {
      throw new CaseSkippedException("the node requires an address in every frame");
    }
    if (reply.length > 1 || reply[0] != 0) {
      throw new CaseFailedException("The node wrote something other than a single zero byte.");
    }
    var update = context.nextUpdate();
    var frame = Arrays.copyOfRange(update.frame(), update.frame()[0], update.frame().length);
    frame[0] = 0;
    connection.send(frame);
    context.oracle().expectApplied(update);
  }

  private static void introducesItself(CaseContext context)
      throws IOException, InterruptedException {
    var connection = context.dial();
    var name = new Introduction(context.peer().address(), "another cluster");
    connection.send(Codec.encode(name), context.nextUpdate().frame());
    var reply = connection.answerWithin(context.target().timeout());
    if (reply.length == 0) {
      throw new CaseSkippedException("the node does not support cluster names");
    }
    var own = Codec.encode(new Introduction(context.target().address(), ""));
    if (!Arrays.equals(reply, own)) {
      throw new CaseFailedException(
          "The node wrote something other than an introduction with an empty cluster name.");
    }
  }
}
