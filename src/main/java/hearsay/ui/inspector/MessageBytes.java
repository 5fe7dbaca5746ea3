package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/// The wire encoding of a recorded message, reconstructed for display.
final class MessageBytes {
  private static final Texts TEXTS = Texts.of(MessageBytes.class);

  private MessageBytes() {}

  /// Returns the message's bytes exactly as sent. They include the sender's address only if the
  /// original frame did.
  static Optional<byte[]> of(ClusterSnapshot snapshot, JournalEvent.FrameSent sent) {
    return of(snapshot, sent.link(), sent.message())
        .map(whole -> sent.bytes() < whole.length ? Codec.withoutAddress(whole) : whole);
  }

  /// Returns the frame including the sender's address, or empty if that address is unknown.
  static Optional<byte[]> of(ClusterSnapshot snapshot, Link link, Message message) {
    return sender(snapshot, link.from()).map(from -> Codec.encode(new Frame(from, message)));
  }

  private static Optional<PeerAddress> sender(ClusterSnapshot snapshot, String name) {
    var known = snapshot.node(name);
    if (known.isPresent()) {
      return Optional.ofNullable(known.get().address());
    }
    try {
      return Optional.of(PeerAddress.parse(name));
    } catch (IllegalArgumentException e) {
      // The name belongs to a local node that has been removed.
      return Optional.empty();
    }
  }

  static Row row(byte[] bytes, int max) {
    var some = Arrays.copyOf(bytes, Math.min(bytes.length, max));
    var more = bytes.length - some.length;
    return new Row.Bytes(
        HexFormat.of().formatHex(some),
        more == 0 ? "" : TEXTS.get("bytes.more", InspectorFormat.bytes(more)));
  }

  /// Formats all bytes as space-separated hex, for the clipboard.
  static String text(byte[] bytes) {
    return HexFormat.ofDelimiter(" ").formatHex(bytes);
  }
}
