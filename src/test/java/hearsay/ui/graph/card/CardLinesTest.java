package hearsay.ui.graph.card;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.ui.draw.BundledFonts;
import hearsay.ui.graph.model.CardMetrics;
import java.util.List;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;

@ExtendWith(ApplicationExtension.class)
class CardLinesTest {
  private static final Texts DETAILS = Texts.of(Detail.class, "details");
  private static final Texts REQUESTS = Texts.of(CardLinesTest.class, "requests");

  private static Stream<String> keys(String bundle, String pattern) {
    return ResourceBundle.getBundle(bundle).keySet().stream().filter(it -> it.matches(pattern));
  }

  private static List<String> lines() {
    var events = keys("hearsay.base.text.details", "card\\..*").map(it -> DETAILS.get(it, 12, 12));
    var requests =
        keys("hearsay.ui.graph.requests", "(read|write)\\.(?!node).*")
            .map(it -> REQUESTS.get(it, 12, 12));
    var earlier =
        Stream.of(
                "read.confirmed",
                "read.stale",
                "read.older",
                "read.failed",
                "write.failed",
                "write.unknown")
            .map(it -> REQUESTS.get("earlier", REQUESTS.get(it, 12)));
    return Stream.of(events, requests, earlier).flatMap(it -> it).toList();
  }

  @Test
  void everyLineFitsTheNarrowestCardInEveryLanguage() {
    BundledFonts.install();
    double room = (CardMetrics.small(1).width() + 1) / 0.65 - 1.4; // at EdgeLabel's smallest font

    assertThat(Language.ALL.stream().flatMap(it -> Language.in(it, CardLinesTest::lines).stream()))
        .filteredOn(line -> FittedText.ems(line, true) > room)
        .isEmpty();
  }
}
