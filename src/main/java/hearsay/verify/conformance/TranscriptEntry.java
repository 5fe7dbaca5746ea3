package hearsay.verify.conformance;

import hearsay.base.text.Printable;
import hearsay.engine.protocol.FrameFieldMap;
import hearsay.engine.protocol.MalformedFrameException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;

/// A transcript entry: bytes sent to or received from the node under test.
///
/// @param isSent whether the suite sent the bytes
/// @param bytes the bytes that were sent or received; the array is not copied
/// @param times the number of consecutive repetitions
/// @param millis the time from the start of the case to the first occurrence
@SuppressWarnings("ArrayRecordComponent") // entries are never compared with equals
public record TranscriptEntry(boolean isSent, byte[] bytes, int times, long millis) {
  private static final int MAX_SHOWN_BYTES = 96;

  boolean isSame(boolean wasSent, byte[] other) {
    return isSent == wasSent && Arrays.equals(bytes, other);
  }

  TranscriptEntry repeated() {
    return new TranscriptEntry(isSent, bytes, times + 1, millis);
  }

  public String hex() {
    int shown = Math.min(bytes.length, MAX_SHOWN_BYTES);
    return HexFormat.ofDelimiter(" ").formatHex(bytes, 0, shown)
        + (shown < bytes.length ? " … (%,d bytes)".formatted(bytes.length) : "");
  }

  /// Describes the frame's fields, or explains why the bytes are not a valid frame.
  public String description() {
    try {
      return Printable.shortened(
          FrameFieldMap.of(bytes).stream()
              .filter(field -> !field.name().endsWith("length"))
              .map(field -> protocolTerm(field.name()) + " " + field.value())
              .collect(Collectors.joining(", ")));
    } catch (MalformedFrameException e) {
      return "not a single valid frame: " + e.getMessage();
    }
  }

  /// Replaces the code's terms in a field name with those of `docs/protocol.md`.
  private static String protocolTerm(String field) {
    return field.replace("actor", "replica ID").replace("hash", "fingerprint");
  }
}
