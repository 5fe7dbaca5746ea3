package hearsay.engine.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CartView;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.protocol.FrameFieldMap.Field;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

class CartCodecTest {
  private static final PeerAddress SENDER = new PeerAddress("a", 1);
  private static final String HEAD = "03 613a31 41";
  private static final String N1 = "026e31 0000000000000001";

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#CARTS")
  void everyRuleAndItemSurvivesEncoding(Rule rule) {
    var random = new Random(1);
    for (int writers = 0; writers <= 12; writers++) {
      var frame = new Frame(SENDER, new Message.CartPull(CartSamples.of(rule, writers, random)));

      assertThat(decode(Codec.encode(frame))).containsExactly(frame);
    }
  }

  @Test
  void bytesAndFieldsAreAsDocumented() {
    var writer = new ActorId("n1", 1);
    var view = new CartView(Set.of(Item.MILK, Item.BREAD), new Basis.Timestamp(-2, writer));
    var state = new CartState(Rule.LWW, PnCounter.of(writer, new Tally(2, 0)), "ab", view);

    var bytes = Codec.encode(new Frame(SENDER, new Message.CartPush(state)));

    assertThat(bytes).isEqualTo(frame("00 01" + N1 + "0200 026162 05 01 fffffffffffffffe" + N1));
    assertThat(FrameFieldMap.of(bytes))
        .extracting(Field::name, Field::value)
        .containsSubsequence(
            tuple("rule", "lww"),
            tuple("entry 1 increments", "2"),
            tuple("payload", "ab"),
            tuple("view", "milk bread"));
  }

  @ParameterizedTest
  @CsvSource({
    "no body,              BODY,        ''",
    "unknown rule,         CART,        04 00 00 00 00",
    "decrements,           CART,        00 01 N1 0101 00 00 00",
    "unsorted history,     ENTRY_ORDER, 00 02 N1 0100 N1 0100 00 00 00",
    "payload past the end, ENTRY_COUNT, 00 00 7f 61 00 00",
    "payload not UTF-8,    CART,        00 00 02c328 00 00",
    "unknown item,         CART,        00 00 00 08 00",
    "unknown basis,        CART,        00 00 00 00 05",
    "short timestamp,      BODY,        00 00 00 00 01 0000",
    "too many siblings,    ENTRY_COUNT, 01 00 00 00 02 ffffffff07 00 00",
    "item of a sibling,    CART,        01 00 00 00 02 01 80 00",
    "too many dots,        ENTRY_COUNT, 02 00 00 00 03 02 00 N1 01 00",
    "item of a dot,        CART,        02 00 00 00 03 01 03 N1 01 00",
    "trailing byte,        BODY,        00 00 00 00 00 00"
  })
  void malformedCartIsRejected(String fault, MalformedFrameException.Rule broken, String body) {
    assertThat(failureOf(frame(body.replace("N1", N1)))).as(fault).isEqualTo(broken);
  }

  @ParameterizedTest
  @ValueSource(strings = {"00010001", "00100000", "ffffffff"})
  void oversizedCartIsRejectedByItsLengthAlone(String length) {
    assertThat(failureOf(hex(HEAD + length))).isEqualTo(MalformedFrameException.Rule.BODY_LENGTH);
  }

  @Test
  void largestCartThatFitsIsDecoded() {
    int overhead = 7;
    var largest = withPayload(CartCodec.MAX_BODY_BYTES - overhead);
    var frame = new Frame(SENDER, new Message.CartPush(largest));

    assertThat(CartCodec.fits(largest)).isTrue();
    assertThat(decode(Codec.encode(frame))).containsExactly(frame);
    assertThat(CartCodec.fits(withPayload(CartCodec.MAX_BODY_BYTES - overhead + 1))).isFalse();
  }

  private static CartState withPayload(int bytes) {
    var view = new CartView(Set.of(), new Basis.None());
    return new CartState(Rule.LWW, PnCounter.empty(), "x".repeat(bytes), view);
  }

  private static MalformedFrameException.Rule failureOf(byte[] bytes) {
    return assertThatExceptionOfType(MalformedFrameException.class)
        .isThrownBy(() -> decode(bytes))
        .actual()
        .rule();
  }

  private static List<Frame> decode(byte[] bytes) {
    var frames = new ArrayList<Frame>();
    new FrameDecoder().feed(bytes, 0, bytes.length, frames::add);
    return frames;
  }

  private static byte[] frame(String body) {
    return hex(HEAD + "%08x".formatted(hex(body).length) + body);
  }

  private static byte[] hex(String text) {
    return HexFormat.of().parseHex(text.replace(" ", ""));
  }
}
