package hearsay.ui.model.format;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.RandomStory;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PointInTimeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0:03.52 | 0:03.52",
        "0:03,52 | 0:03.52",
        "3.52 | 0:03.52",
        " 83 | 1:23",
        "0 | 0:00",
        "75:10 | 1:15:10",
        "1:02:03.004 | 1:02:03.004",
        "'#1234' | '#1234'",
        "'#1,234' | '#1234'",
        "'#1.234' | '#1234'",
        "'#0' | '#0'"
      })
  void whatATimelineShowsIsReadAndWrittenShortly(String text, String written) {
    assertThat(PointInTime.parse(text)).hasToString(written);
    assertThat(PointInTime.parse(written)).isEqualTo(PointInTime.parse(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "foo", "-3", "0:75", "1:2:3:4", "#", "#x", "3x", "99999999999999999999"})
  void whatIsNoMomentIsNamedWithWhatWouldBeOne(String text) {
    assertThatThrownBy(() -> PointInTime.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(LAB.text("point.unreadable", "%s").formatted(text));
  }

  /// Several events of one millisecond among them.
  @Test
  void everyPositionIsFoundAgainByWhatIsWrittenOfIt() {
    var entries =
        RandomStory.of(Rule.PN, 1, 300).entries().stream()
            .map(entry ->
                new JournalEntry(
                    entry.position(),
                    entry.position() * 300_000,
                    5_000 + entry.position() * 3 / 10,
                    entry.event()))
            .toList();
    var journal = Journal.recorded(ClusterSnapshot.EMPTY, entries);

    for (long position = 0; position <= journal.end(); position++) {
      var written = PointInTime.of(journal, position).toString();

      assertThat(PointInTime.parse(written).positionIn(journal)).as(written).isEqualTo(position);
    }
    assertThat(PointInTime.parse("1:00").positionIn(journal)).isGreaterThan(journal.end());
  }
}
