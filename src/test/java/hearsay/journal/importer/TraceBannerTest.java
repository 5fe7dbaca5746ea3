package hearsay.journal.importer;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.export.ShivizExport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Vector clock logs that start and end with text, so either line order fits. In samples, ~ ends a
/// line and a digit stands for a clock line.
class TraceBannerTest {
  private static final Texts TEXTS = Texts.of(TraceReader.class);

  @ParameterizedTest
  @CsvSource({
    "Starting shop~1~send order~2~got bill~3~send cash, send order, true",
    "Starting shop~1~send order~2~3~send cash, send order, true",
    "Starting shop~1~send order~2~got bill~~3~send cash~exit, send order, true",
    "Starting shop~1~INFO ask~2~INFO pay~3~INFO leave~exit, INFO ask, true",
    "send order~1~got bill~2~send cash~3~exit, send order, false",
    "ask~1~~pay~2~leave~3~exit, ask, false"
  })
  void likelierOrderIsChosenAndReported(
      String log, String firstLabel, boolean isClockFirst, @TempDir Path directory)
      throws Exception {
    var text = log.replaceAll("\\d", "a {\"a\":$0}").replace('~', '\n');

    var session =
        RecordingLoader.read(Files.writeString(directory.resolve("run.log"), text), _ -> {});

    assertThat(session.journal().read(0, (int) session.journal().end()))
        .map(entry -> entry.event())
        .filteredOn(JournalEvent.OperationsApplied.class::isInstance)
        .map(JournalEvent.OperationsApplied.class::cast)
        .map(event -> Objects.requireNonNull(event.note()).text())
        .startsWith(firstLabel);
    assertThat(session.warnings())
        .contains(
            isClockFirst
                ? TEXTS.get("trace.clock_first", ShivizExport.EXPRESSION)
                : TEXTS.get("trace.text_first", ShivizTrace.CLOCK_FIRST));
  }
}
