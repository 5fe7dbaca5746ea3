package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

class LinkedTextTest {
  /// Texts in which ⟦ and ⟧ enclose what must become a link.
  static final List<String> EXAMPLES =
      List.of(
          "⟦http://example.org⟧ and ⟦HTTPS://Example.org/⟧",
          "⟦https://example.org/~ana/a%20b?x=1&y[]=2+3#part-2⟧",
          "⟦https://example.org?q=⟧ ⟦https://example.org#top⟧",
          "⟦http://localhost:8080/a⟧, ⟦http://[::1]:80/⟧",
          "See ⟦https://example.org⟧. Or ⟦https://example.org/a.html⟧...",
          "⟦https://example.org⟧? ⟦https://example.org/a⟧?! ⟦https://example.org⟧: yes",
          "⟦https://example.org/a,b⟧, ⟦https://example.org/a;b⟧; *⟦https://example.org/c⟧*",
          "⟦https://en.wikipedia.org/wiki/Raft_(algorithm)⟧.",
          "(⟦https://en.wikipedia.org/wiki/Raft_(algorithm)⟧)",
          "(see ⟦https://doi.org/10.1016/0020-0190(91)90055-M⟧).",
          "[⟦https://example.org/a⟧](⟦https://example.org/b⟧) <⟦https://example.org/c⟧>",
          "\"⟦https://example.org/a⟧\" '⟦https://example.org/Brewer's_theorem⟧'",
          "„⟦https://example.org/a⟧“ «⟦https://example.org/b⟧» ⟦https://example.org/c⟧’de",
          "⟦https://en.wikipedia.org/wiki/Chandy–Lamport_algorithm⟧—a snapshot",
          "⟦https://münchen.example/Dağıtık/हिन्दी/𠮷⟧",
          "见⟦https://example.org/时钟⟧。",
          "\u200fn1 ראו \u2068⟦https://example.org/שעון⟧\u2069, ⟦https://example.org/⟧\u200f.",
          "⟦https://example.org/داده\u200cها⟧، \u202a⟦https://example.org/a⟧\u202c",
          "⟦https://example.org/a⟧\u202egpj.exe ⟦https://example.org⟧@example.com",
          "⟦https://example.org/⟧\"onclick=\"alert(1)",
          "javascript:alert(1) data:text/html,<b>a</b> file:///a ftp://example.org",
          "<a href=\"javascript:alert(1)\">a</a> &amp;",
          "www.example.org xhttp://example.org https:// https://. http:/example.org");

  static String unmarked(String example) {
    return example.replaceAll("[⟦⟧]", "");
  }

  @ParameterizedTest
  @FieldSource("EXAMPLES")
  void anAddressEndsWhereItsSentenceGoesOn(String example) {
    assertThat(LinkedText.ADDRESS.matcher(unmarked(example)).replaceAll("⟦$0⟧")).isEqualTo(example);
  }

  @Test
  void bothAnAddressAndTheTextAroundItAreEscaped() {
    assertThat(LinkedText.html("<b>https://example.org/?a&lt=1\"</b>"))
        .startsWith("&lt;b&gt;<a href=\"https://example.org/?a&amp;lt=1\" ")
        .endsWith(">https://example.org/?a&amp;lt=1</a>&quot;&lt;/b&gt;");
  }
}
