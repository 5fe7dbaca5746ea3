package hearsay.engine.net.transport;

import static hearsay.engine.net.transport.TransportContract.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WriteBatchTest {
  private final Recorder recorder = new Recorder();
  private final TcpTransport from;
  private final TcpTransport to;

  WriteBatchTest() throws IOException {
    from = TcpTransport.listen("127.0.0.1", 0, recorder);
    to = TcpTransport.listen("127.0.0.1", 0, recorder);
  }

  @BeforeEach
  void connect() {
    from.start(recorder.node());
    to.start(recorder.node());
    from.send(to.address(), message(1));
    awaitDelivered(1);
  }

  @AfterEach
  void close() {
    from.close();
    to.close();
  }

  private void awaitDelivered(int count) {
    await().atMost(Duration.ofMinutes(1)).until(() -> recorder.delivered().size() == count);
  }

  @Test
  void messagesAreWrittenInOrderWhenTheTaskEnds() {
    long sentMeanwhile =
        WriteBatch.run(
            () -> {
              from.send(to.address(), message(2));
              from.send(to.address(), message(3));
              return recorder.count(Recorder.Sent.class) - 1;
            });

    assertThat(sentMeanwhile).isZero();
    awaitDelivered(3);
    assertThat(recorder.delivered()).containsExactly(message(1), message(2), message(3));
  }

  @Test
  void messagesAreWrittenIfTheTaskThrows() {
    assertThatIllegalStateException()
        .isThrownBy(
            () ->
                WriteBatch.run(
                    () -> {
                      from.send(to.address(), message(2));
                      assertThat(recorder.count(Recorder.Sent.class)).isOne();
                      throw new IllegalStateException();
                    }));

    awaitDelivered(2);
  }
}
