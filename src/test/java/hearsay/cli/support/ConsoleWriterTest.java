package hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.net.http.Json;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleWriterTest {
  @ParameterizedTest
  @CsvSource({
    "IBM850, ✓ ✗ −3 ──▶ …, PASS FAIL -3 ──> ...",
    "IBM437, düğüm ışık, dügüm isik",
    "IBM857, düğüm ışık, düğüm ışık",
    "US-ASCII, ◀── 5 µs ≠ 木, <-- 5 us != ?",
    "UTF-8, ✓ −3 🐟, ✓ −3 🐟"
  })
  void replacesOnlyWhatTheCharsetLacks(Charset charset, String text, String expected) {
    assertThat(printed(charset, out -> out.print(text))).isEqualTo(expected);
  }

  @Test
  void jsonKeepsItsValues() throws Exception {
    var json = Json.object().put("text", "“ü” −1 🐟");
    var line = printed(StandardCharsets.US_ASCII, out -> ConsoleWriter.printJson(out, json));
    assertThat(Json.parse(line.getBytes(StandardCharsets.UTF_8))).isEqualTo(json);
  }

  @Test
  void csvGainsNoFormulaOrQuotationMark() {
    assertThat(
            printed(
                StandardCharsets.US_ASCII,
                out -> ConsoleWriter.forData(out).append("−A1,“b").flush()))
        .isEqualTo("?A1,?b");
  }

  private static String printed(Charset charset, Consumer<ConsoleWriter> action) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new ConsoleWriter(new PrintStream(bytes, true, charset))) {
      action.accept(out);
    }
    return bytes.toString(charset);
  }
}
