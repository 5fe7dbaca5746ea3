package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.RunEvents;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Local events, and the names of events and processes.
class NamesTest {
  private static String written(String text) throws StoryException {
    return String.join(" ", Story.parse(text).sources().stream().map(Object::toString).toList());
  }

  private static Journal played(String text) throws IOException, StoryException {
    var story = Story.parse(text);
    var rule = story.setup().rule() == null ? Rule.PN : story.setup().rule();
    return StoryRecorder.record(story, ClusterSettings.of(1).withRule(rule)).journal();
  }

  /// Lists each event as its node, its Lamport time and its name.
  private static List<String> events(Journal journal) {
    var index = DiagramReader.readAll(journal, journal.end());
    var clocks = index.clocks(FrameFilter.UPDATES).orElseThrow();
    return DiagramEvent.between(index, FrameFilter.UPDATES, 0, Double.MAX_VALUE).stream()
        .map(it -> it.node() + " " + clocks.of(it.key()).orElseThrow().time().lamport() + it.name())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n1=a n1+1>m1=B m1>n2=e1",
        "N1 = a, N1 + 1 -> M1 = B, M1 -> N2 = e₁.",
        "n1=a\nn1+1=>m1=B\r\nn2<=m1=e1\n",
        "'A=a A+1>m1=B m1>B=e1'",
        "“n1=a n1+1→m1=B m1→n2=e1”",
        "names P Q; P=a P+1>m1=B m1>Q=e1",
        "Names p, q; P=a p+1>m1=B q<=m1=e1",
        "names Alice Bob\nAlice = a\nAlice adds 1 > m1 = B\nm1 > BOB = e1",
        "names B A; B=a B+1>m1=B m1>A=e1",
        "names Şule İpek; Şule=a Şule+1>m1=B m1>İpek=e1"
      })
  void namesAreReadAsPeopleWriteThem(String text) throws StoryException {
    assertThat(written(text)).isEqualTo("n1=a n1+1>m1=B m1>n2=e1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "n1=>n2 n2<=a n1==>b | n1>n2 n1>n2 n1>n2",
        "n1=e n1=e' n1=e’’ | n1=e n1=e′ n1=e′′",
        "n1=a n1=A n1=add n1=restart | n1=a n1=A n1=add n1=restart",
        "names P Q R S; clock S 30 s fast; P<->s | clock n4 30 s fast n1>n4 n4>n1",
        "names P Q; P=Q n2=P; crash Q | n1=Q n2=P crash n2",
        "n1=a; start over; n1=a | n1=a start over n1=a"
      })
  void aNameIsNeverTakenForSomethingElse(String text, String expected) throws StoryException {
    assertThat(written(text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n1=5 | step.name | 1,n1=5,12",
        "n1= | step.name | 1,n1=,12",
        "n1=a>m1 | step.name | 1,n1=a>m1,12",
        "n1=abcdefghijklm | step.name | 1,n1=abcdefghijklm,12",
        "n1=a n2+1=a | step.name.taken | 2,n2+1=a,a",
        "n1:restart=r | step.name.restart | 1,n1:restart=r",
        "names; n1+1 | story.names | 12,12",
        "names P 2; n1+1 | story.names | 12,12",
        "names P p | story.names.taken | p",
        "names n2 n1 | story.names.taken | n2",
        "names M1 M2 | story.names.taken | M1",
        "names Join | story.names.taken | Join",
        "names Milk | story.names.taken | Milk",
        "names C; A+1 | story.names.unknown | a,C",
        "n1+1; names P | story.opening | names P"
      })
  void aWrongNameIsRefused(String text, String key, String arguments) {
    assertThatThrownBy(() -> Story.parse(text))
        .hasMessage(Texts.of(Story.class).get(key, (Object[]) arguments.split(",")));
  }

  @Test
  void everyNamedProcessHasANodeAndALine() throws Exception {
    var journal = played("names P Q R; P=a");
    var index = DiagramReader.readAll(journal, journal.end());
    index.classifyInFlight(journal.latest());

    assertThat(index.lifetimes().nodes()).map(index::title).containsExactly("P", "Q", "R");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "n1=a n1+10>m1=b m1>n2=c n2>m2=d n1>n2=e | n1 1a,n1 2b,n2 3c,n2 4d,n1 3,n2 5e",
        "n1+1>m1 m1>n2=first m1>n2=again | n1 1,n2 2first,n2 3again",
        "rule operations; n1+1>m1 n1+1>m2 m2>n2=a m1>n2=b | n1 1,n1 2,n2 3a,n2 4b,n2 5",
        "rule versioned; n1+3>m1=a m1>n2=b n2-2=c n2+2 | n1 1a,n2 2b,n2 3c,n2 4",
        "manual off; n1+1=a n1=b | n1 1a,n1 2b"
      })
  void clocksCountLocalEventsAndEachNameFindsItsEvent(String text, String expected)
      throws Exception {
    assertThat(events(played(text))).containsExactly(expected.split(","));
  }

  @Test
  void aVersionedCountersUpdateIsMarkedWithItsWholeAmount() throws Exception {
    var journal = played("rule versioned; n1+3 n1+2; manual off; n1+1");

    assertThat(RunEvents.of(journal, journal.end()).events())
        .map(it -> it.event().mark().text())
        .containsExactly("+3", "+2", "+1");
  }

  @Test
  void aCopiedStoryKeepsItsNames() throws Exception {
    var journal = played("names P Q R; P=a P+1>m1=b m1>Q=c m1>Q=d Q>R=e");

    assertThat(StoryWriter.of(journal, journal.end()).line())
        .isEqualTo("rule pn; names P Q R; n1=a n1+1>m1=b m1>n2=c m1>n2=d n2>n3=e");
  }

  @Test
  void aLessonsLineNamesEventsToo() throws IOException {
    try (var cluster = Cluster.start(ClusterSettings.of(2).withManual(true))) {
      for (var command : CommandParser.parseSteps("n1=a n1+1>m1=B m1>n2")) {
        StepRunner.perform(cluster, command);
      }

      assertThat(events(cluster.journal())).containsExactly("n1 1a", "n1 2B", "n2 3");
    }
  }

  @Test
  void aCrashedNodeHasNoLocalEvents() {
    assertThatThrownBy(() -> played("crash n1; n1=a")).isInstanceOf(StoryException.class);
  }
}
