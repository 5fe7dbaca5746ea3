package hearsay.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Topology;
import hearsay.journal.file.migration.LegacyDetails;
import hearsay.journal.file.migration.LegacySentences;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DetailTest {
  @AfterEach
  void resetLanguage() {
    Language.set(Locale.ENGLISH);
  }

  @Test
  void everyKeyInTheSourceHasAText() throws IOException {
    assertThat(findInSource("(?:Detail\\.of|hasKey)\\(\\s*\"([^\"]+)\""))
        .contains("cut")
        .allMatch(Detail::isKnown);
  }

  @Test
  void everyTextIsUsedByTheSourceOrByOldRecordings() throws IOException {
    var unused = new HashSet<>(ResourceBundle.getBundle("hearsay.base.text.details").keySet());
    unused.removeAll(findInSource("\"([\\w.]+)\""));
    unused.removeAll(
        ResourceBundle.getBundle("hearsay.journal.file.migration.legacy-details").keySet());
    unused.remove("topology.trace");
    unused.remove("rule.equality"); // in recordings of version 8
    for (var topology : Topology.values()) {
      unused.remove("topology." + topology.text());
    }
    assertThat(unused).isEmpty();
  }

  private static Set<String> findInSource(String regex) throws IOException {
    var pattern = Pattern.compile(regex);
    var found = new HashSet<String>();
    try (var files = Files.walk(Path.of("src/main/java"))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        pattern.matcher(Files.readString(file)).results().forEach(it -> found.add(it.group(1)));
      }
    }
    return found;
  }

  @Test
  void everyLegacySentenceMapsToItsKeyAndBack() {
    var table = ResourceBundle.getBundle("hearsay.journal.file.migration.legacy-details");
    for (var key : table.keySet()) {
      var sentence = table.getString(key).replaceAll("\\{(\\d)\\*?}", "7$1");
      var detail = LegacyDetails.parse(sentence);
      assertThat(key).matches(detail::hasKey).matches(Detail::isKnown);
      assertThat(LegacySentences.format(detail)).isEqualTo(sentence);
    }
  }

  @Test
  void nestedSentencesAreParsedButNamesAreNot() {
    assertThat(LegacyDetails.parse("refused: closed has stopped (2 applied before)"))
        .isEqualTo(
            Detail.of(
                "card.refused",
                Detail.of("operation.partly", Detail.of("node.has_stopped", "closed"), 2)));
  }

  @Test
  void keysAreTranslatedAtEveryDepthAndLiteralsNever() {
    var texts = Texts.of(Detail.class, "details");
    var detail = Detail.of("operation.overtaken", Detail.of("write.failed", "link cut"));
    var english = detail.text();
    for (var language : Language.ALL) {
      Language.set(language);
      assertThat(detail.text())
          .isEqualTo(texts.get("operation.overtaken", texts.get("write.failed", "link cut")));
      assertThat(detail).hasToString(english);
    }
  }
}
