package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.merge.Merges;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WhyMergeTest {
  @Test
  void whyBeginsWithTheMergeThatTheTableShows() {
    var story =
        Merges.healAll(Merges.diverged()).tell("n3", "n1").tell("n1", "n2").tell("n1", "n3");
    var journal = story.spread(1);
    var now = journal.latest();
    var status = StatusFollower.at(journal, journal.end(), Optional.empty());
    var verdict = new VerdictViewModel();
    verdict.whyShownProperty().set(true);
    verdict.onFrame(
        status, new ShownMoment(now, now, List.of(), true, false, 0, 0), new JournalTimes(journal));
    assertThat(verdict.whyProperty().get().lines())
        .startsWith(Merges.table(journal).orElseThrow().text());
    assertThat(List.of(status.text().text(), verdict.whyProperty().get().lines().getFirst()))
        .allMatch(text -> text.contains("2 + 2 = 4"));
  }
}
