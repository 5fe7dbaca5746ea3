package hearsay.verify.simulation.scale;

import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import org.jspecify.annotations.Nullable;

/// Counts of the messages and bytes that a shard has sent.
final class Traffic {
  long deltas;
  long bytes;

  private @Nullable Message lastMessage;
  private int lastBytes;

  void add(Frame frame) {
    deltas += frame.message().kind() == MessageKind.DELTA ? 1 : 0;
    // Reuse the size: most messages repeat the previous one, and addresses have similar lengths.
    if (!frame.message().equals(lastMessage)) {
      lastMessage = frame.message();
      lastBytes = Codec.encode(frame).length;
    }
    bytes += lastBytes;
  }
}
