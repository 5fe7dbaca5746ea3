package hearsay.engine.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PatientOutputTest {
  private static final int LINES = 3_000;

  private final ByteArrayOutputStream read = new ByteArrayOutputStream();
  private final CountDownLatch isOneUnderWay = new CountDownLatch(1);

  @Test
  void linesKeepTheirOrderAndAreReadBeforeTheEnd() {
    var lines =
        IntStream.range(0, NonBlockingOutput.MAX_WAITING).mapToObj(i -> "line " + i + "é").toList();

    try (var out = new PrintStream(new NonBlockingOutput(read), true, UTF_8)) {
      lines.forEach(out::println);
    }

    assertThat(read.toString(UTF_8).lines()).containsExactlyElementsOf(lines);
  }

  @Test
  void whoWritesNeverWaitsForAReaderAndWhatIsDroppedIsCounted() throws Exception {
    var isReading = new CountDownLatch(1);
    var patient = new NonBlockingOutput(slow(isReading));
    var out = new PrintStream(patient, true, UTF_8);

    out.println("line 0");
    isOneUnderWay.await();
    IntStream.range(1, LINES).forEach(i -> out.println("line " + i));
    isReading.countDown();
    patient.close();
    out.println("last line");
    patient.close();

    var lines = read.toString(UTF_8).lines().toList();
    assertThat(lines).startsWith("line 0", "line 1").endsWith("last line");
    assertThat(lines.get(lines.size() - 2))
        .isEqualTo(
            "(%,d lines dropped because the output was not read fast enough)",
            LINES - 1 - NonBlockingOutput.MAX_WAITING);
  }

  @Test
  @Tag("long")
  void anEndWaitsForNobodyForEver() {
    var never = new CountDownLatch(1);
    var patient = new NonBlockingOutput(slow(never));
    patient.write('x');

    patient.close();

    assertThat(read.size()).isZero();
  }

  private OutputStream slow(CountDownLatch isReading) {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        isOneUnderWay.countDown();
        try {
          isReading.await();
        } catch (InterruptedException e) {
          throw new IOException(e);
        }
        read.write(bytes, offset, length);
      }
    };
  }
}
