package hearsay.base.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hearsay.base.file.TextLines.Flaw;
import hearsay.base.file.TextLines.Line;
import hearsay.base.text.Texts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileTest {
  private static final Texts TEXTS = Texts.of(TextFile.class);

  @ParameterizedTest
  @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "UTF-32LE,true"})
  void everyUnicodeEncodingAndLineEndGivesTheSameText(String charset, boolean hasMark)
      throws IOException {
    var clean = "Jörg\n\nIşık 李\n";
    for (var end : List.of("\n", "\r\n", "\r")) {
      var saved = (hasMark ? "\ufeff" : "") + clean.replace("\n", end);

      assertThat(read(saved.getBytes(charset))).isEqualTo(new TextFile(clean, List.of()));
    }
  }

  @Test
  void invalidBytesAreRefusedByLineUnlessTheLineIsHarmless() throws IOException {
    var file = read("a\r\n# Grüße\r\nJörg\r\nZoë".getBytes(ISO_8859_1));

    assertThatIOException().isThrownBy(file::validText).withMessage(TEXTS.get("not_utf8", 2));
    assertThatIOException()
        .isThrownBy(() -> file.validText(Pattern.compile("#")))
        .withMessage(TEXTS.get("not_utf8", 3));
    assertThat(file.validText(Pattern.compile("[#JZ]"))).endsWith("\nJ\ufffdrg\nZo\ufffd\n");
  }

  @ParameterizedTest
  @CsvSource({"''", "a", "ab字", "a\ufffd", "a\uffff", "\ud83d\udc00"})
  void shortTextsAndAStoredReplacementCharacterAreValid(String text) throws IOException {
    assertThat(read(text.getBytes(UTF_8)).validText().strip()).isEqualTo(text);
  }

  @Test
  void binaryAndOversizedFilesAreRefused() {
    assertThatIOException()
        .isThrownBy(() -> read(new byte[] {'P', 'K', 3, 4, 0}))
        .withMessage(TEXTS.get("binary"));
    assertThatIOException()
        .isThrownBy(() -> read("x".repeat(101).getBytes(UTF_8)))
        .withMessage(TEXTS.get("too_large", 100));
  }

  @Test
  void aLongLineCostsOnlyThatLine() throws IOException {
    var lines = new TextLines(new ByteArrayInputStream("abc\r\nabcdef\r\nz".getBytes(UTF_8)), 3);

    assertThat(lines.next()).isEqualTo(new Line(1, "abc", Flaw.NONE));
    assertThat(lines.next()).isEqualTo(new Line(2, "", Flaw.TOO_LONG));
    assertThat(lines.next()).isEqualTo(new Line(3, "z", Flaw.NONE));
    assertThat(lines.next()).isNull();
  }

  private static TextFile read(byte[] bytes) throws IOException {
    return TextFile.read(new ByteArrayInputStream(bytes), 100);
  }
}
