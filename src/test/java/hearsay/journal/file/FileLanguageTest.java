package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.engine.crdt.Rule;
import hearsay.journal.RandomStory;
import hearsay.journal.export.TextFormat;
import hearsay.journal.export.TextFormatTest;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Files are read elsewhere, by programs and by people who speak another language.
class FileLanguageTest {
  private static final int STEPS = 300;

  @AfterEach
  void speakEnglishAgain() {
    Language.set(Locale.ENGLISH);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void anExportIsEnglishWhateverLanguageIsSpoken(TextFormat format) throws IOException {
    var journal = TextFormatTest.journal(RandomStory.of(Rule.PN, 1, STEPS));
    var english = TextFormatTest.text(format, journal, 0, Long.MAX_VALUE);

    for (var language : List.of(Locale.GERMAN, Language.PSEUDO)) {
      Language.set(language);

      assertThat(TextFormatTest.text(format, journal, 0, Long.MAX_VALUE)).isEqualTo(english);
    }
  }

  /// A snapshot says what happened to each node, and goes into a session's file.
  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aSnapshotIsTheSameInAllLanguages(Rule rule) {
    var english = RandomStory.of(rule, 1, STEPS).snapshot();

    Language.set(Language.PSEUDO);

    assertThat(RandomStory.of(rule, 1, STEPS).snapshot()).isEqualTo(english);
  }
}
