package hearsay.ui.model.format;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.Prompts;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LastingWordsTest {
  @AfterEach
  void speakEnglish() {
    CurrentLanguage.set(Locale.ENGLISH);
  }

  @Test
  void whatStaysOnTheScreenIsSaidAnewInAnotherLanguage() throws IOException {
    try (var lab = new PulsedLab()) {
      lab.model().verdict().whyShownProperty().set(true);
      lab.model().operations().operate("n1", 1);
      lab.until(() -> !lab.model().status().costProperty().get().text().isEmpty());
      Prompts.ask(lab.model(), () -> {});

      assertThat(words(lab.model())).noneMatch(LastingWordsTest::isPseudo);

      CurrentLanguage.set(Language.PSEUDO);
      lab.pulse();

      assertThat(words(lab.model())).allMatch(LastingWordsTest::isPseudo);
    }
  }

  private static boolean isPseudo(String text) {
    return text.startsWith("[") && text.endsWith("]");
  }

  private static List<String> words(LabViewModel model) {
    return List.of(
        model.verdict().verdictProperty().get().detail(),
        model.verdict().whyProperty().get().lines().getFirst(),
        model.status().textProperty().get().text(),
        model.status().costProperty().get().text(),
        model.pace().textProperty().get(),
        model.gate().confirmation().questionProperty().get(),
        model.gate().confirmation().answerProperty().get());
  }
}
