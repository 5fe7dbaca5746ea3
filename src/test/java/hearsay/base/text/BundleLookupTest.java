package hearsay.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.narration.StatusFollower;
import java.util.List;
import org.junit.jupiter.api.Test;

class BundleLookupTest {
  @Test
  void rememberedBundleIsTheOneThatASearchFinds() {
    for (var owner : List.of(Verdict.class, StatusFollower.class, Verdict.class)) {
      for (var name : List.of("texts", "cart")) {
        assertThat(Texts.of(owner, name)).isSameAs(Texts.named(Texts.bundleName(owner, name)));
      }
    }
  }
}
