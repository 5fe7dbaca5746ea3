package hearsay.journal.series;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.JournalCursor;
import hearsay.journal.Journals;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesTest {

  private static TimeSeries whole(Journal journal) {
    var series = new TimeSeries();
    new JournalCursor(Integer.MAX_VALUE, series).advance(journal);
    return series;
  }

  private static List<String> figures(TimeSeries series) {
    return IntStream.range(0, series.size())
        .mapToObj(i ->
            "%s %s %d %s %s %s %s %d %d"
                .formatted(
                    series.nodes(),
                    series.nodes().stream().map(node -> series.value(node, i)).toList(),
                    series.states(i),
                    series.messages(i, i),
                    series.bytes(i, i),
                    series.delivered(i, i),
                    series.useful(i, i),
                    series.cuts(i),
                    series.positionAfter(i)))
        .toList();
  }

  @ParameterizedTest(name = "{0}, seed {1}")
  @CsvSource({"PN,1", "PN,2", "VERSIONED,3"})
  @Tag("long")
  @Sweep.Sample(every = 2)
  void everyBucketEndsAsASnapshotShowsIt(Rule rule, long seed) {
    var journal = Journals.random(rule, seed, 1_500).spread(10);
    var series = whole(journal);

    for (int bucket = 0; bucket < series.size(); bucket += 7) {
      var snapshot = journal.snapshotAt(series.positionAfter(bucket));
      for (var node : snapshot.nodes().values()) {
        Double shown = node.isRunning() ? node.shownValue().doubleValue() : Double.NaN;
        assertThat(series.value(node.name(), bucket))
            .as("seed %d, bucket %d, %s", seed, bucket, node.name())
            .isEqualTo(shown);
      }
      assertThat(series.states(bucket))
          .isGreaterThanOrEqualTo(
              (int) snapshot.running().stream().map(NodeSnapshot::state).distinct().count());
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {4, 5, 6})
  @Tag("long")
  @Sweep.Sample(every = 3)
  void portionsDoNotMatter(long seed) {
    var journal = Journals.random(Rule.PN, seed, 4_000).spread(37);
    var series = new TimeSeries();
    var cursor = new JournalCursor(Integer.MAX_VALUE, series);
    var random = new Random(seed);

    while (cursor.position() < journal.end()) {
      cursor.advance(journal, cursor.position() + 1 + random.nextInt(700));
    }

    assertThat(figures(series)).as("seed %d", seed).isEqualTo(figures(whole(journal)));
  }

  @Test
  void nothingIsLostWhenBucketsMerge() {
    var journal = Journals.random(Rule.PN, 7, 4_000).spread(60_000);
    var series = whole(journal);
    double messages = series.messages(0, series.size() - 1);

    assertThat(series.size()).isLessThanOrEqualTo(TimeSeries.MAX_BUCKETS);
    assertThat(series.bucketMillis() * series.size())
        .isGreaterThanOrEqualTo(series.endMillis() - series.startMillis());
    assertThat(messages)
        .isEqualTo(
            Journals.entries(journal).stream()
                .filter(entry -> entry.event() instanceof JournalEvent.FrameSent)
                .count());
    assertThat(series.positionAfter(series.size() - 1)).isEqualTo(journal.end());
  }

  @Test
  @Tag("long")
  void whatAJournalForgotIsMissingAndTheRestIsRight() {
    var story = Journals.random(Rule.PN, 8, 6_000);
    var journal = Journals.of(story, 2_048);

    var series = whole(journal);

    assertThat(series.positionAfter(series.size() - 1)).isEqualTo(journal.end());
    for (var node : journal.latest().running()) {
      assertThat(series.value(node.name(), series.size() - 1))
          .isEqualTo(node.shownValue().doubleValue());
    }
  }

  @Test
  void disagreementAndTrafficAreCounted() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").click("n1", 1);
    story.tell("n1", "n2").tell("n1", "n2").cut("n1", "n3");
    var series = whole(story.spread(0));

    assertThat(series.size()).isEqualTo(1);
    assertThat(series.value("n2", 0)).isEqualTo(1);
    assertThat(series.value("n3", 0)).isZero();
    assertThat(series.states(0)).isEqualTo(2);
    assertThat(series.delivered(0, 0)).isEqualTo(2);
    assertThat(series.useful(0, 0)).isEqualTo(1);
    assertThat(series.messages(0, 0)).isEqualTo(2);
    assertThat(series.bytes(0, 0)).isEqualTo(60);
    assertThat(series.cuts(0)).isEqualTo(2);
  }

  @Test
  void aMomentOfThePastHasTheSeriesUpToIt() {
    var story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);
    long moment = story.entries().size();
    story.click("n1", 1);
    var journal = story.spread(10);
    var series = new TimeSeries();

    new JournalCursor(Integer.MAX_VALUE, series).advance(journal, moment);

    assertThat(series.positionAfter(series.size() - 1)).isEqualTo(moment);
    assertThat(series.value("n1", series.size() - 1)).isEqualTo(1);
  }

  @Test
  void anEmptyJournalHasNoFigures() {
    var journal = new Journal(() -> 0);
    var series = new TimeSeries();

    assertThat(new JournalCursor(10, series).advance(journal)).isFalse();
    assertThat(series.size()).isZero();
    assertThat(series.nodes()).isEmpty();
  }
}
