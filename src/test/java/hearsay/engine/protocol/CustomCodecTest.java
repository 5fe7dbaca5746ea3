package hearsay.engine.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.WholeState;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CustomCodecTest {
  private static final PeerAddress SENDER = new PeerAddress("127.0.0.1", 20_001);

  @Test
  void customStatesAreReadBackAndEveryByteHasAField() {
    var random = new Random(1);
    for (int i = 0; i < 50; i++) {
      for (var state :
          List.<WholeState>of(CustomSamples.cart(random), CustomSamples.counter(random))) {
        var frame = new Frame(SENDER, Message.Whole.pull(state));
        var bytes = Codec.encode(frame);

        assertThat(decode(bytes)).containsExactly(frame);
        assertThat(FrameFieldMap.of(bytes).stream().mapToInt(FrameFieldMap.Field::length).sum())
            .isEqualTo(bytes.length);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"-0", "07", "+7", "7 ", "1e"})
  void valueHasOnlyOneSpelling(String twoCharacters) {
    var bytes = withValue(BigInteger.TEN);
    System.arraycopy(
        twoCharacters.getBytes(StandardCharsets.US_ASCII), 0, bytes, bytes.length - 3, 2);

    assertThatThrownBy(() -> decode(bytes))
        .isInstanceOf(MalformedFrameException.class)
        .hasMessageContaining("decimal");
  }

  @Test
  void valueIsLimitedInLength() {
    var tooLong = BigInteger.TEN.pow(CartCodec.MAX_VALUE_DIGITS);

    assertThat(decode(withValue(BigInteger.ONE.subtract(tooLong)))).hasSize(1);
    assertThatThrownBy(() -> decode(withValue(tooLong)))
        .isInstanceOf(MalformedFrameException.class);
  }

  private static byte[] withValue(BigInteger value) {
    var state = new CustomCounterState(PnCounter.empty(), PnCounter.empty(), "0", value, "");
    return Codec.encode(new Frame(SENDER, new Message.CounterPush(state)));
  }

  private static List<Frame> decode(byte[] bytes) {
    var frames = new ArrayList<Frame>();
    new FrameDecoder().feed(bytes, 0, bytes.length, frames::add);
    return frames;
  }
}
