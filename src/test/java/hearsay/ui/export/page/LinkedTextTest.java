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
          "⟦https://example.org/a,b/c⟧, ⟦https://example.org/a;b=1⟧; *⟦https://example.org/c⟧*",
          "⟦https://en.wikipedia.org/wiki/Raft_(algorithm)⟧.",
          "(⟦https://en.wikipedia.org/wiki/Raft_(algorithm)⟧)",
          "(see ⟦https://doi.org/10.1016/0020-0190(91)90055-M⟧).",
          "[⟦https://example.org/a⟧](⟦https://example.org/b⟧) <⟦https://example.org/c⟧>",
          "\"⟦https://example.org/a⟧\" '⟦https://example.org/Brewer's_theorem⟧'",
          "„⟦https://example.org/a⟧“ «⟦https://example.org/b⟧» <⟦https://example.org/c⟧>’de",
          "⟦https://en.wikipedia.org/wiki/Chandy–Lamport_algorithm⟧— a snapshot",
          "⟦https://münchen.example/Dağıtık/हिन्दी/𠮷⟧",
          "See ⟦https://münchen.example/Dağıtık/हिन्दी⟧।",
          "见⟦https://example.org/a⟧。见<⟦https://example.org/时钟⟧>。（⟦https://example.org/b⟧）を読む",
          "⟦https://example.org/wiki/ベクター・クロック⟧",
          "⟦https://example.org/wiki/Category:Clocks⟧",
          "See ⟦https://пример.рф⟧, ⟦https://example.xn--p1ai⟧ and ⟦https://example.org/@ana⟧",
          "⟦https://example.org/a⟧,⟦https://example.org/b⟧;⟦http://example.org⟧、⟦http://a.example⟧",
          "See ⟦https://example.org/web/2020/https://a.example/?to=http://b.example⟧.",
          "(⟦https://doi.example/10.1002/(SICI)1-5(1996)8:1<47::AID-A1>3.0.CO;2-9⟧).",
          "See <⟦https://example.org/wiki/Yahoo!⟧> and (⟦https://example.org/a⟧)'de",
          // The end of these is unclear.
          "https://example.org/crdt'de https://example.org/crdt’nin https://example.org'da",
          "https://example.org/crdt'de",
          "https://example.orgを参照してください。",
          "https://example.org/crdtを参照",
          "https://example.org/を参照",
          "https://example.org/时钟了解详情。 https://example.org/시계를 https://example.org/ได้ที่",
          "https://example.org/a:ssa https://example.org-Seite https://example.org/a-ში",
          "https://example.org/a...and https://example.org/a,and https://example.org/a—b"
              + " https://example.org/a–b",
          "https://example.org/a(PDF) https://example.org/a[1] https://example.org/a(2007 edition)",
          "https://example.org/a（英語） https://example.org/a・b https://example.org/a،b",
          "\u200fn1 ראו \u2068⟦https://example.org/שעון⟧\u2069, ⟦https://example.org/⟧\u200f.",
          "⟦https://example.org/داده\u200cها⟧، \u202a⟦https://example.org/a⟧\u202c",
          "⟦https://example.org/a⟧\u202egpj.exe https://example.org@example.com",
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
    assertThat(LinkedText.parts(unmarked(example))).containsExactly(example.split("[⟦⟧]", -1));
  }

  @Test
  void anAddressAloneOnALineOfABoardIsALink() {
    assertThat(LinkedText.parts("Read\n  https://example.org/时钟\nnow"))
        .containsExactly("Read\n  ", "https://example.org/时钟", "\nnow");
  }

  @Test
  void bothAnAddressAndTheTextAroundItAreEscaped() {
    assertThat(LinkedText.html("<b>https://example.org/?a&lt=1\"</b>"))
        .startsWith("&lt;b&gt;<a href=\"https://example.org/?a&amp;lt=1\" ")
        .endsWith(">https://example.org/?a&amp;lt=1</a>&quot;&lt;/b&gt;");
  }
}
