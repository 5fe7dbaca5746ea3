package hearsay.cli.support;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarksWriterTest {
  private static final Texts TEXTS = Texts.of(MarksWriter.class, "marks");

  private final List<String> warnings = new ArrayList<>();

  @TempDir private Path directory;

  private String table(Charset charset, String... notes) throws IOException {
    var out = new StringWriter();
    var target = new MarksWriter.Target(new PrintWriter(out), charset, false);
    var excel = directory.resolve("marks.csv");
    try (var table = new MarksWriter(List.of("name", "note"), target, excel, warnings::add)) {
      for (var note : notes) {
        table.add(List.of("a", note));
      }
    }
    return out.toString();
  }

  @Test
  void byteOrderMarkIsWrittenOnlyIfSomeCellNeedsIt() throws IOException {
    assertThat(table(UTF_8, "size")).isEqualTo("name,note\r\na,size\r\n");
    assertThat(table(UTF_8, "size", "größe", "ş"))
        .isEqualTo("\uFEFFname,note\r\na,size\r\na,größe\r\na,ş\r\n");
    assertThat(warnings).isEmpty();
  }

  @Test
  void everyChangedCellIsReported() throws IOException {
    assertThat(table(US_ASCII, "=1+1", "x\ty", "007", "ş")).contains("a,'=1+1\r\na,x?y\r\na,007");

    assertThat(directory.resolve("marks.csv")).content(UTF_16).contains("\"a\"\t\"'007\"", "ş");
    assertThat(warnings)
        .containsExactly(
            TEXTS.get("changed", "a", "note", "'=1+1"),
            TEXTS.get("changed", "a", "note", "x?y"),
            TEXTS.get("changed", "a", "note", "'007"),
            TEXTS.get("encoding", "a", "note", US_ASCII));
  }
}
