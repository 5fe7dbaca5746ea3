package hearsay.engine.protocol;

import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import java.math.BigInteger;

/// Encodes and decodes the body of a [Message.OfOperations]; see
/// `docs/developers/internal-messages.md`.
final class OperationCodec {
  private static final int AMOUNT_BYTES = 4;

  /// An author, an amount and a vector with one entry.
  private static final int MIN_OPERATION_BYTES =
      Wire.MIN_ACTOR_BYTES + AMOUNT_BYTES + 1 + Wire.MIN_ENTRY_BYTES;

  private OperationCodec() {}

  static void write(ByteWriter out, Message.OfOperations message) {
    switch (message) {
      case Message.Broadcast(var operation) -> write(out, operation);
      case Message.VectorDigest(var vector) -> Codec.entries(out, vector);
      case Message.Resend(var operations) -> {
        out.varint(operations.size());
        operations.forEach(operation -> write(out, operation));
      }
    }
  }

  private static void write(ByteWriter out, StampedOperation operation) {
    Codec.actor(out, operation.author());
    out.u32(operation.amount());
    Codec.entries(out, operation.vector());
  }

  static Message.Resend readResend(MessageReader reader) {
    return new Message.Resend(reader.list(MIN_OPERATION_BYTES, () -> readOperation(reader)));
  }

  static StampedOperation readOperation(MessageReader reader) {
    var author = reader.actor();
    int amount = reader.in().u32();
    var vector = readVector(reader);
    check(amount != 0, "an operation's amount is 0");
    check(vector.tally(author).increments() > 0, "a vector does not count its own operation");
    check(
        vector.version().compareTo(BigInteger.valueOf(StampedOperation.MAX_OPERATIONS)) <= 0,
        "an operation's vector counts more operations than the limit");
    return new StampedOperation(author, amount, vector);
  }

  static PnCounter readVector(MessageReader reader) {
    var vector = reader.entries();
    check(vector.value().equals(vector.version()), "a vector has decrements");
    return vector;
  }

  private static void check(boolean holds, String problem) {
    if (!holds) {
      throw new MalformedFrameException(MalformedFrameException.Rule.OPERATION, problem);
    }
  }
}
