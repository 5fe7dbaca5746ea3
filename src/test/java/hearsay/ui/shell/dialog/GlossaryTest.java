package hearsay.ui.shell.dialog;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GlossaryTest {
  @Test
  @Tag("long")
  void findsEveryTermInEveryLanguageWhateverTheCaseAndHyphenation() {
    var before = Language.current();
    try {
      for (var language : Language.ALL) {
        Language.set(language);
        assertThat(Glossary.search(""))
            .isNotEmpty()
            .allSatisfy(term -> {
              var typed = term.name().toLowerCase(Locale.ROOT).replace('-', ' ');
              assertThat(Glossary.search(typed)).contains(term);
              assertThat(term.definition()).isNotBlank();
            });
      }
    } finally {
      Language.set(before);
    }
  }

  @Test
  void listsMatchingNamesBeforeMatchingDefinitions() {
    var peer = Glossary.term("peer");

    assertThat(Glossary.search(peer.name()))
        .startsWith(peer)
        .contains(Glossary.term("gossip"))
        .doesNotContain(Glossary.term("bookmark"));
  }

  @Test
  void hasTheSameTermsAndDefinitionsAsTheDocumentation() throws IOException {
    var documented =
        Files.readAllLines(Path.of("docs/glossary.md")).stream()
            .filter(line -> line.startsWith("|"))
            .skip(2)
            .map(line -> line.replace('\'', '’').replaceAll("[`*]", "").split("\\|", -1))
            .map(cells -> cells[1].strip() + ": " + cells[2].strip())
            .toList();

    assertThat(Language.inEnglish(() -> Glossary.search("")))
        .map(term -> term.name() + ": " + term.definition().replaceAll("[“”]", ""))
        .containsExactlyInAnyOrderElementsOf(documented);
  }
}
