package hearsay.ui.graph;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.Story;
import hearsay.journal.merge.Merges;
import hearsay.journal.merge.Recovery;
import hearsay.ui.graph.RecoveryPacer.Pace;
import org.junit.jupiter.api.Test;

class RecoveryPacerTest {
  private static final long LINGER = Recovery.LINGER.toNanos();

  private final RecoveryPacer pacer = new RecoveryPacer();
  private final Story story = Merges.healAll(Merges.diverged());

  @Test
  void theTableFollowsAMomentAfterTheLastArrival() {
    assertThat(show(Pace.PLAYING, 0)).isEqualTo("2 sides");
    assertThat(show(Pace.PLAYING, 9 * LINGER)).isEqualTo("2 sides");
    finish();

    assertThat(show(Pace.PLAYING, 10 * LINGER)).isEqualTo("2 sides");
    assertThat(show(Pace.PLAYING, 11 * LINGER - 1)).isEqualTo("2 sides");
    assertThat(show(Pace.PLAYING, 11 * LINGER)).isEqualTo("1 sides and the table");
    assertThat(show(Pace.HELD, 12 * LINGER)).isEqualTo("1 sides and the table");
  }

  @Test
  void theSidesStayWhileTheUserAimsEvenThroughAnUpdate() {
    var _ = show(Pace.PLAYING, 0);
    finish();

    assertThat(show(Pace.HELD, LINGER)).isEqualTo("2 sides");
    story.click("n1", 1);
    assertThat(show(Pace.HELD, 9 * LINGER)).isEqualTo("2 sides");
    assertThat(show(Pace.PLAYING, 9 * LINGER + 1)).isEqualTo("1 sides");
  }

  @Test
  void aJumpShowsWhatTheJournalSaysAtOnce() {
    assertThat(show(Pace.JUMP, 0)).isEqualTo("2 sides");
    finish();

    assertThat(show(Pace.JUMP, 1)).isEqualTo("1 sides and the table");
  }

  @Test
  void aLessonThatConcealsProgressDoesNotKeepTheSidesApart() {
    assertThat(show(Pace.CONCEALED, 0)).isEqualTo("1 sides");
  }

  private void finish() {
    story.tell("n3", "n1").tell("n1", "n2").tell("n1", "n3");
  }

  private String show(Pace pace, long nanos) {
    var journal = story.spread(1);
    var _ = pacer.update(journal, journal.latest(), pace, nanos);
    return pacer.sides().list().size()
        + " sides"
        + pacer.table().map(_ -> " and the table").orElse("");
  }
}
