package hearsay.engine.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.fuzz.FuzzedReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/// What a peer may send. It means the same however the network cuts it, and what was read can be
/// sent on.
public final class FuzzedFrames implements FuzzedReader {
  @Override
  public boolean accepts(byte[] bytes) {
    var whole = new ArrayList<Frame>();
    var parts = new ArrayList<Frame>();

    var isWhole = feed(bytes, Math.max(1, bytes.length), whole);
    var isSame = feed(bytes, 7, parts) == isWhole;

    assertThat(parts).as("cut into pieces").isEqualTo(whole);
    assertThat(isSame).as("cut into pieces it is refused as well").isTrue();
    for (var frame : whole) {
      var again = new ArrayList<Frame>();
      var encoded = Codec.encode(frame);
      feed(encoded, encoded.length, again);
      assertThat(again).as("sent on").containsExactly(frame);
    }
    return isWhole && !whole.isEmpty();
  }

  private static boolean feed(byte[] bytes, int atOnce, List<Frame> frames) {
    var decoder = new FrameDecoder();
    try {
      for (var at = 0; at < bytes.length; at += atOnce) {
        decoder.feed(bytes, at, Math.min(atOnce, bytes.length - at), frames::add);
      }
      return true;
    } catch (MalformedFrameException e) {
      return false;
    }
  }

  @Override
  public List<byte[]> examples() {
    var random = new Random(1);
    var customCart = new Message.CartPush(CustomSamples.cart(new Random(1)));
    return Stream.concat(
            Arrays.stream(MessageKind.values()).map(kind -> Frames.of(kind, random)),
            Stream.of(new Frame(new PeerAddress("127.0.0.1", 20_001), customCart)))
        .map(frame -> twice(Codec.encode(frame)))
        .toList();
  }

  /// The second time without its address.
  private static byte[] twice(byte[] frame) {
    var again = Codec.withoutAddress(frame);
    var both = Arrays.copyOf(frame, frame.length + again.length);
    System.arraycopy(again, 0, both, frame.length, again.length);
    return both;
  }
}
