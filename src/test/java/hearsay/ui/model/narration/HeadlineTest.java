package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.ui.draw.BundledFonts;
import hearsay.ui.model.narration.cart.CartClaim;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.narration.counter.Convergence;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How a long sentence is divided between the headline and the line under it.
class HeadlineTest {
  private static final double EM = 20;
  private static final Set<String> MEASURED = new HashSet<>();

  /// Asserts that the headline's first clause fits in every language. The property tests of the
  /// message bar call this for every status of their random runs.
  static void assertFits(Status status) {
    if (!MEASURED.add(status.headline().text())) {
      return;
    }
    BundledFonts.install();
    try {
      for (var language : Language.ALL) {
        Language.set(language);
        var clause = new Text(choices(sentence(status.headline()), "").getLast().words());
        clause.setFont(Font.font("Inter", FontWeight.BOLD, EM));
        assertThat(clause.getLayoutBounds().getWidth() / EM)
            .as(clause.getText())
            .isLessThanOrEqualTo(Headline.WIDTH_EM);
      }
    } finally {
      Language.set(Locale.ENGLISH);
    }
  }

  /// A verdict's claim keeps the language in which it was made.
  private static String sentence(Claim headline) {
    return switch (headline) {
      case Convergence it when !Language.current().equals(Locale.ENGLISH) -> it.verdict().text();
      case CartClaim.Standing it when !Language.current().equals(Locale.ENGLISH) ->
          it.verdict().text();
      case Claim it -> it.text();
    };
  }

  private static List<Headline> choices(String sentence, String detail) {
    return Headline.choices(new VerdictText(Kind.REMARK, sentence, detail, List.of()));
  }

  @Test
  void aSentenceThatContinuesInTheLineEndsWithOneFullStop() {
    var status =
        new VerdictText(Kind.CONVERGED, "Merged: nothing was lost.", "n1 read 7", List.of());

    assertThat(Headline.choices(status))
        .contains(new Headline("Merged:", "nothing was lost. n1 read 7"));
  }

  @Test
  void clausesMoveToTheLineFromTheEndAndNoWordIsLost() {
    assertThat(choices("Lost update: all show 1; n2 crashed (n2: +1)", "True total 2"))
        .containsExactly(
            new Headline("Lost update: all show 1; n2 crashed (n2: +1)", "True total 2"),
            new Headline("Lost update: all show 1; n2 crashed", "(n2: +1). True total 2"),
            new Headline("Lost update: all show 1", "n2 crashed (n2: +1). True total 2"),
            new Headline("Lost update:", "all show 1; n2 crashed (n2: +1). True total 2"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Converged, but milk came back | Converged, but milk came back",
        "n3 holds m2 (1, 1, 0): it needs m1 | n3 holds m2 (1, 1, 0):",
        "127.0.0.1:7000 rejected a write | 127.0.0.1:7000 rejected a write",
        "Lost in a crash (n1: +1; n2: +2) | Lost in a crash"
      })
  void aSentenceIsNotDividedWithinAClause(String sentence, String shortest) {
    assertThat(choices(sentence, "").getLast().words()).isEqualTo(shortest);
  }
}
