package hearsay.verify.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Ties the conformance cases to `docs/protocol.md`, in both directions.
class ProtocolRulesTest {
  private static final List<Case> CASES =
      Rule.COUNTERS.stream().map(ConformanceSuite::cases).flatMap(List::stream).toList();

  @Test
  void everyCaseQuotesItsRuleFromThePage() throws IOException {
    var page = plain(page());

    assertThat(CASES.stream().filter(each -> !page.contains(each.rule().text())).map(Case::id))
        .isEmpty();
  }

  @Test
  void everyListedDutyAndValidationRuleHasACase() throws IOException {
    var page = page();
    var lists = page.substring(page.indexOf("## Duties of a node"), page.indexOf("## Examples"));
    var items = Pattern.compile("(?m)^- (.+(\\R  .+)*)").matcher(lists).results();

    assertThat(items.map(item -> plain(item.group(1))))
        .isNotEmpty()
        .isSubsetOf(CASES.stream().map(each -> each.rule().text()).toList());
  }

  @Test
  void idsArePlainAndTitlesUseTheTermsOfThePage() {
    assertThat(CASES.stream().map(Case::id)).allMatch(id -> id.matches("[a-z0-9]+(-[a-z0-9]+)*"));
    assertThat(CASES.stream().map(each -> CaseTitles.of(each.id())))
        .noneMatch(title -> title.contains("actor") || title.contains("hash"));
  }

  @Test
  void noNameSelectsTwoThings() {
    var names =
        CASES.stream().map(Case::id).distinct().flatMap(id -> Stream.of(id, CaseTitles.of(id)));

    assertThat(Stream.concat(names, Stream.of(CaseTopic.values()).map(CaseTopic::title)))
        .doesNotHaveDuplicates();
  }

  @Test
  void transcriptsUseTheTermsOfThePage() {
    var digest = new RawFrame().name((byte) 'n').u64(1).bytes(new byte[48]);
    var frame = digest.of(new PeerAddress("127.0.0.1", 7001), MessageKind.DIGEST.code());

    assertThat(new TranscriptEntry(true, frame, 1, 0).description())
        .contains("replica ID name n", "fingerprint 0")
        .doesNotContain("actor", "hash");
  }

  private static String page() throws IOException {
    return Files.readString(Path.of("docs/protocol.md"));
  }

  private static String plain(String markdown) {
    return markdown.replace("`", "").replaceAll("\\s+", " ");
  }
}
