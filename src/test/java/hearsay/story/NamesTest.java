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
import hearsay.run.StoryRecorder;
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
    var rule = story.rule() == null ? Rule.PN : story.rule();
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
        "names P, Q R; R+1#2 | n3+1",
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
        "names P 2; n1+1 | story.names.start | 2",
        "names P p | story.names.twice | p",
        "names José Jose\u0301 | story.names.twice | José",
        "names P1 P₁ | story.names.twice | P1",
        "names Anna-Lena Bob | story.names.sign | Anna-Lena,-",
        "names O’Neil Bob | story.names.sign | O’Neil,’",
        "names P Q’ | story.names.sign | Q’,’",
        "names St.Gallen Bern | story.names.sign | St.Gallen,.",
        "names “New York” Paris | story.names.sign | “New,“",
        "names Node#1 Node#2 | story.names.sign | Node#1,#",
        "names Konstantinopel | story.names.long | Konstantinopel,12",
        "names Köln; Koln = a | step.unknown | 1,Koln = a,Koln,Köln",
        "names P; P>n13 | step.unknown | 1,P>n13,n13,P",
        "names M N; N=n1 M=n1 | step.name.taken | 2,M=n1,n1",
        "names P Q; leave Q; Crash Q | step.missing | 2,Crash Q,Q",
        "names P1 P2; P₁>m1 m1 → P₁ | step.sender | 2,m1 → P₁,m1>P2",
        "nodes 1; A+1, B adds 1 | step.missing | 2,B adds 1,n2",
        "names n2 n1 | story.names.taken | n2",
        "names M1 M2 | story.names.taken | M1",
        "names Join | story.names.taken | Join",
        "names Milk | story.names.taken | Milk",
        "names C; A+1 | step.unknown | 1,A+1,A,C",
        "n1+1; names P | story.opening | names P"
      })
  void aWrongNameIsRefused(String text, String key, String arguments) {
    assertThatThrownBy(() -> Story.parse(text))
        .hasMessage(Texts.of(Story.class).get(key, (Object[]) arguments.split(",")));
  }

  @ParameterizedTest
  @CsvSource({
    "Köln, KÖLN",
    "José, Jose\u0301",
    "Ays\u0327e, AYŞE",
    "Işık, IŞIK",
    "Işık, ışık",
    "İpek, ipek",
    "Gießen, GIESSEN",
    "Νίκος, ΝΙΚΟΣ",
    "Νίκος, νίκοσ",
    "Андрей, АНДРЕЙ",
    "तिरुवनन्तपुरम्, तिरुवनन्तपुरम्",
    "น้ำผึ้ง, น้ำผึ้ง",
    "東京, 東京",
    "甲, 甲",
    "サーバー, ｻｰﾊﾞｰ",
    "\u200fمُحَمَّد, مُحَمَّد\u200e",
    "דָּנָה, \u2067דָּנָה\u2069",
    "𐐔𐐯𐑅𐐨𐑉𐐯𐐻, 𐐼𐐯𐑅𐐨𐑉𐐯𐐻",
    "Cutter, cutter",
    "Addis, Addis",
    "Milka, Milka",
    "Cuté, Cuté",
    "Read_1, read_1",
    "P1, P₁",
    "M1x, M1x",
    "N, n",
    "On, on",
    "Loss, loss",
    "S, s"
  })
  void aNameInAnyAlphabetWorksInEveryCommand(String declared, String typed) throws StoryException {
    var steps =
        """
        $+1>m1
        $ adds 1
        $ = a
        $ <-> n2
        $ <- n2
        n2>m9 m9>$
        $ restarts
        $:restart
        duplicate m9 to $; drop m9 to $; keep m9 to $
        add 1 at $; together $ +1, n2 -1; read at $; round at $; clock $ 30 s fast
        cut $-n2; heal n2->$; split $ | n2; isolate $; lose 5% on $-n2; faults $-n2 loss 5%
        crash $; restart $; manual off; meanwhile $+1; hold $->n2; leave $
        """;

    assertThat(Story.parse("names " + declared + "\n" + steps.replace("$", typed)).entries())
        .isEqualTo(Story.parse(steps.replace("$", "n1")).entries());
    assertThat(written("n1=" + declared)).isEqualTo("n1=" + ShortNotation.plain(declared));
  }

  @Test
  void namesThatShareTheirCapitalsStayApart() throws StoryException {
    assertThat(written("names Kır Kir Maße Masse; kır>kir Masse>Maße")).isEqualTo("n1>n2 n4>n3");
  }

  @Test
  void aSavedStoryGivesTheSameRun() throws Exception {
    var text = "rule pn; names Köln、דנה、सीता; Köln=n2 דנה+1>m1=भेजें m1>सीता; cut Köln->דנה";
    var journal = played(text);

    var saved = Story.parse(StoryWriter.of(journal, journal.end()).file());

    var typed = Story.parse(text);
    assertThat(saved)
        .extracting(Story::rule, Story::seed, Story::opening)
        .containsExactly(typed.rule(), typed.seed(), typed.opening());
    assertThat(saved.entries()).isEqualTo(Story.parse(text).entries());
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
        .isEqualTo("rule pn; names P Q R; P=a P+1>m1=b m1>Q=c m1>Q=d Q>R=e");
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
