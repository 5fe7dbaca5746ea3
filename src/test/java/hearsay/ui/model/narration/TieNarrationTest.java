package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.verdict.VersionTie;
import hearsay.run.PlayedStory;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.counter.CounterClaim;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TieNarrationTest {
  private static final Texts TEXTS = Texts.of(WhyText.class);

  private static Journal play(String steps) {
    return PlayedStory.of(Rule.VERSIONED, "nodes 3; manual off; " + steps + "; wait");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "isolate n1; n1+1; n2+1; wait; heal all",
        "n3+1; wait; isolate n1; n1+1; n2-1; wait; heal all",
        "isolate n1; n1+2; n3+1; wait; n2+1; wait; heal all",
        "together n1 +1, n2 +1"
      })
  void theBarAndWhyNameBothWritersAndNoWinner(String steps) {
    var journal = play(steps);
    var now = journal.latest();
    var tie = VersionTie.of(now).orElseThrow();
    assertThat(tie.writers()).containsOnlyKeys("n1", "n2");
    var claim = new CounterClaim.Tied(tie);
    assertThat(StatusFollower.at(journal, journal.end(), Optional.empty()).line()).contains(claim);
    assertThat(WhyText.of(now, new JournalTimes(journal), 0).lines())
        .anyMatch(line -> line.contains(claim.text()) || line.equals(TEXTS.get("why.stuck")))
        .doesNotContain(TEXTS.get("why.part0"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "isolate n1; n1+1; n2+1",
        "isolate n1; n1+2; n2+1; wait; heal all",
        "together n1 +1, n2 +1; wait; n3+1"
      })
  void thereIsNoTieBeforeTheStatesMeetOrOnceOneIsHigher(String steps) {
    assertThat(VersionTie.of(play(steps).latest())).isEmpty();
  }
}
