package hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.AtomicFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class FailureCauseTest {
  private static String printed(Throwable failure) {
    var err = new StringWriter();
    Failures.failed("x", failure, new PrintWriter(err));
    return err.toString().strip();
  }

  @Test
  void wrapperIsFollowedByItsCause() {
    assertThat(printed(new IllegalStateException("no start", new OutOfMemoryError("heap space"))))
        .isEqualTo("x: no start: " + CommandTexts.get("memory"));
  }

  @Test
  void bareFileErrorGetsAReason() {
    var denied = new AccessDeniedException("a.png");

    assertThat(printed(new UncheckedIOException(denied)))
        .isEqualTo("x: a.png: " + AtomicFile.reason(denied));
  }

  @Test
  void causeIsNotRepeated() {
    assertThat(printed(new UncheckedIOException("a: full", new IOException("full"))))
        .isEqualTo("x: a: full");
  }

  @Test
  void quotationMarksMatch() {
    assertThat(printed(new IOException("no field ‘node’"))).isEqualTo("x: no field 'node'");
  }
}
