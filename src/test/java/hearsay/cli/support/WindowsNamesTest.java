package hearsay.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowsNamesTest {
  private static final Charset ANSI = Charset.forName("windows-1252");

  @ParameterizedTest
  @CsvSource({
    "--seed I??k, --seed Işık, --seed Işık",
    "--seed Isik, --seed Işık, --seed Işık",
    "--seed=I??k, -m hearsay --seed=Işık, --seed=Işık",
    "new Ö?renci??.yaml, new Öğrenci😀.yaml, new Öğrenci😀.yaml",
    "grade a.txt Işık.txt, grade *.txt, grade a.txt Işık.txt",
    "--note why?, --note why?, --note why?"
  })
  void argumentsAreRestored(String received, String typed, String expected) throws IOException {
    assertThat(restore(received, typed)).containsExactly(expected.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "grade I??k.txt a.txt b.txt, grade Işık.txt *.txt, Işık.txt",
    "--seed I??k, --seed I??k, I??k",
    "--seed=I??k --fresh, --seed=I??k --fresh, I??k"
  })
  void argumentThatCannotBeRestoredIsRefused(String received, String typed, String named) {
    assertThatIOException().isThrownBy(() -> restore(received, typed)).withMessageContaining(named);
  }

  @Test
  void redirectedOutputIsUtf8() {
    assertThat(print("Şükrü Işık", false).toString(UTF_8)).isEqualTo("Şükrü Işık");
  }

  @Test
  void terminalKeepsItsCharset() {
    assertThat(print("Zoë", true).toString(ANSI)).isEqualTo("Zoë");
  }

  private static ByteArrayOutputStream print(String text, boolean isTerminal) {
    var bytes = new ByteArrayOutputStream();
    var stream = Console.lossless(new PrintStream(bytes, true, ANSI), ANSI, () -> isTerminal);
    new ConsoleWriter(stream).append(text).flush();
    return bytes;
  }

  private static List<String> restore(String received, String typed) throws IOException {
    return WindowsArguments.restore(List.of(received.split(" ")), List.of(typed.split(" ")), ANSI);
  }
}
