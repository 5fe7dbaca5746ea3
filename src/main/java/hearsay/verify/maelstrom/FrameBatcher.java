package hearsay.verify.maelstrom;

import hearsay.engine.net.http.Json;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameDecoder;
import hearsay.engine.protocol.MalformedFrameException;
import hearsay.engine.protocol.PeerAddress;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import tools.jackson.databind.node.ObjectNode;

/// Packs the frames for one peer into one Maelstrom message, because Maelstrom measures traffic by
/// message count and not by size. The message body contains the encoded frames in Base64. Its
/// `type` field lists the frame kinds, such as "state graft", and appears in Maelstrom's diagrams.
final class FrameBatcher {
  private static final String FRAMES = "frames";

  private final long batchDelayNanos;

  /// Pending batches, ordered by due time.
  private final Map<PeerAddress, Batch> waiting = new LinkedHashMap<>();

  private record Batch(long dueNanos, Set<String> kinds, ByteArrayOutputStream frames) {
    ObjectNode body() {
      return Json.object()
          .put("type", String.join(" ", kinds))
          .put(FRAMES, Base64.getEncoder().encodeToString(frames.toByteArray()));
    }
  }

  FrameBatcher(long batchDelayNanos) {
    this.batchDelayNanos = batchDelayNanos;
  }

  void add(PeerAddress to, Frame frame, long nowNanos) {
    var batch =
        waiting.computeIfAbsent(
            to,
            _ ->
                new Batch(
                    nowNanos + batchDelayNanos,
                    new LinkedHashSet<>(),
                    new ByteArrayOutputStream()));
    batch.kinds.add(frame.message().kind().name().toLowerCase(Locale.ROOT));
    batch.frames.writeBytes(Codec.encode(frame));
  }

  /// Returns the time at which the next batch is due, or [Long#MAX_VALUE] if there is no batch.
  long nextDueNanos() {
    return waiting.isEmpty() ? Long.MAX_VALUE : waiting.values().iterator().next().dueNanos;
  }

  void flush(long nowNanos, BiConsumer<PeerAddress, ObjectNode> sender) {
    while (nextDueNanos() <= nowNanos) {
      var first = waiting.entrySet().iterator().next();
      waiting.remove(first.getKey());
      sender.accept(first.getKey(), first.getValue().body());
    }
  }

  static boolean isBatch(ObjectNode body) {
    return body.has(FRAMES);
  }

  /// Decodes a batch, or throws [IllegalArgumentException] if a frame is malformed or incomplete.
  static List<Frame> frames(ObjectNode body) {
    var bytes = Base64.getDecoder().decode(body.path(FRAMES).asString(""));
    var decoder = new FrameDecoder();
    var frames = new ArrayList<Frame>();
    try {
      decoder.feed(bytes, 0, bytes.length, frames::add);
    } catch (MalformedFrameException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (decoder.isInsideFrame()) {
      throw new IllegalArgumentException("the last frame is incomplete");
    }
    return frames;
  }
}
