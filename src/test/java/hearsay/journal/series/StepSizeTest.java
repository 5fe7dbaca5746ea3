package hearsay.journal.series;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journals;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import java.util.ArrayList;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StepSizeTest {
  private static final long SEED = 11;

  @ParameterizedTest
  @EnumSource
  void stepsForwardAndBackMeetTheSameMoments(StepSize stepSize) {
    var journal = Journals.of(Journals.random(Rule.PN, SEED, 4_000));
    var expected = new ArrayList<Long>();
    for (var entry : Journals.entries(journal)) {
      if (stepSize.stopsAt(entry.event())) {
        expected.add(entry.position() + 1);
      }
    }

    var forward = new ArrayList<Long>();
    for (long at = stepSize.after(journal, 0); forward.size() < expected.size(); ) {
      forward.add(at);
      at = stepSize.after(journal, at);
    }
    var back = new ArrayList<Long>();
    for (long at = stepSize.before(journal, journal.end() + 1); back.size() < expected.size(); ) {
      back.add(at);
      at = stepSize.before(journal, at);
    }

    assertThat(forward).as("seed %d", SEED).isEqualTo(expected);
    Collections.reverse(back);
    assertThat(back).as("seed %d", SEED).isEqualTo(expected);
  }

  @Test
  void whereNoSuchEventIsAStepGoesToTheEnds() {
    var story = Story.of(Rule.PN, "n1", "n2").happens(new JournalEvent.Paused());
    var journal = Journals.of(story);

    assertThat(StepSize.STATE.after(journal, journal.end())).isEqualTo(journal.end());
    assertThat(StepSize.STATE.before(journal, 0)).isEqualTo(journal.begin());
  }

  @Test
  @Tag("long")
  void theForgottenPastIsNeverReached() {
    var journal = Journals.of(Journals.random(Rule.PN, SEED, 6_000), 2_048);

    assertThat(StepSize.STATE.before(journal, journal.begin())).isEqualTo(journal.begin());
    assertThat(StepSize.STATE.after(journal, 0)).isGreaterThan(journal.begin());
  }
}
