package hearsay.engine.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.StampedOperation;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationCodecTest {
  @ParameterizedTest
  @CsvSource({
    "0, n1, 1, 0, amount is 0",
    "1, n2, 1, 0, does not count its own",
    "1, n1, 1, 1, has decrements",
    "1, n1, 1001, 0, than the limit",
    "1, n1, 4611686018427387904, 0, than the limit"
  })
  void malformedOperationIsRejected(
      int amount, String counted, long increments, long decrements, String problem) {
    var out = new ByteWriter(64);
    Codec.actor(out, new ActorId("n1", 1));
    out.u32(amount);
    Codec.entries(out, PnCounter.empty().plus(new ActorId(counted, 1), increments, decrements));
    var body = out.toByteArray();

    assertThatThrownBy(() -> MessageReader.read(MessageKind.OPERATION, body, 0, body.length))
        .isInstanceOf(MalformedFrameException.class)
        .hasMessageContaining(problem);
  }

  @Test
  void longResendIsSplitIntoFramesThatKeepItsOrder() {
    var random = new Random(1);
    var all =
        Stream.generate(() -> OperationSamples.any(random))
            .limit(3L * StampedOperation.MAX_OPERATIONS)
            .toList();

    var pages = MessageSplitter.of(new Message.Resend(all));

    assertThat(pages).hasSizeGreaterThan(1).allMatch(it -> it.size() <= Codec.MAX_ENTRIES_PER_PAGE);
    assertThat(pages.stream().flatMap(page -> page.operations().stream())).isEqualTo(all);
  }
}
