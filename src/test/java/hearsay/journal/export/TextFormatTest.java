package hearsay.journal.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Journal;
import hearsay.journal.RandomStory;
import hearsay.journal.Story;
import hearsay.journal.event.EventKinds;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.json.JsonMapper;

public class TextFormatTest {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  /// An entry every 1.5 s; the nodes' own clock is much slower.
  public static Journal journal(Story story) {
    return story.spread(1_500);
  }

  public static String text(TextFormat format, Journal journal, long from, long to)
      throws IOException {
    var text = new StringBuilder();
    format.write(journal, from, to, text, part -> {});
    return text.toString();
  }

  @Test
  void theTableHasARowForEveryChangeAndEmptyCellsForNodesThatAreNotThere() throws IOException {
    var story = Story.of(Rule.PN, "n1", "n2");
    story.click("n1", 3);
    story.tell("n1", "n2");
    story.crash("n1");
    story.remove("n1");
    story.start("n10");
    story.click("n10", -1);

    var rows = text(TextFormat.CSV, journal(story), 0, Long.MAX_VALUE).split("\r\n", -1);

    assertThat(rows)
        .containsExactly(
            "seconds,position,n1,n2,n10",
            "0.000,0,,,",
            "1.500,2,0,,",
            "3.000,3,0,0,",
            "7.500,6,3,0,",
            "10.500,8,3,3,",
            "12.000,9,,3,",
            "15.000,11,,3,0",
            "18.000,13,,3,-1",
            "");
  }

  @Test
  void aFileThatCanNotBeFinishedIsAsItWas(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("values.csv"), "before");
    var journal = journal(Story.of(Rule.PN, "n1", "n2"));

    Thread.currentThread().interrupt();
    assertThatIOException()
        .isThrownBy(() -> TextFormat.CSV.save(journal, 0, journal.end(), file, part -> {}));

    assertThat(Thread.interrupted()).isTrue();
    assertThat(file).hasContent("before");
    assertThat(directory.toFile().list()).containsExactly("values.csv");
  }

  @Test
  void theTableOfAWindowBeginsWithWhatWasThere() throws IOException {
    var story = Story.of(Rule.PN, "n1", "n2");
    story.click("n1", 3);
    long from = story.entries().size();
    story.click("n2", 1);

    var rows = text(TextFormat.CSV, journal(story), from, from + 2).split("\r\n", -1);

    assertThat(rows).containsExactly("seconds,position,n1,n2", "7.500,6,3,0", "10.500,8,3,1", "");
  }

  private static Journal journalOfANodeNamed(String name) {
    var clock = new AtomicLong();
    var journal = new Journal(clock::get);
    var actor = new ActorId(name, 1);
    journal.append(
        new JournalEvent.NodeStarted(
            name, new PeerAddress("127.0.0.1", 7001), actor, PnCounter.empty(), false));
    return journal;
  }

  @Test
  void namesAreQuotedInTheTableWhereTheyMustBe() throws IOException {
    assertThat(text(TextFormat.CSV, journalOfANodeNamed("a \"b\", c"), 0, 1))
        .startsWith("seconds,position,\"a \"\"b\"\", c\"\r\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"=1+1", "=A(\"b\",c)", "+1", "-2", "@SUM(1)", "\t=1", "\r=1", " =1", "＝1"})
  void noNameIsRunByASpreadsheet(String name) throws IOException {
    var header = text(TextFormat.CSV, journalOfANodeNamed(name), 0, 1).lines().findFirst();

    assertThat(header.orElseThrow()).matches("seconds,position,\"?['?].*");
  }

  @ParameterizedTest
  @EnumSource
  void noNameSteersATerminal(TextFormat format) throws IOException {
    var journal = journalOfANodeNamed("n\u001b[2J\u009b2J\u202e\u2028\u007f");

    assertThat(text(format, journal, 0, 1).split("\r?\n")).allMatch(Printable::isPlain);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  @Tag("long")
  void everyEventIsAnObjectOnALineThatNeedsNoOther(Rule rule) throws IOException {
    var journal = journal(RandomStory.of(rule, 5, 1_000));
    long from = 100;

    var lines = text(TextFormat.JSONL, journal, from, journal.end()).lines().toList();

    assertThat(lines).hasSize((int) (journal.end() - from));
    for (int i = 0; i < lines.size(); i++) {
      var object = JSON.readTree(lines.get(i));
      var entry = journal.entry(from + i);
      assertThat(object.get("position").longValue()).isEqualTo(entry.position() + 1);
      assertThat(object.get("event").stringValue())
          .isEqualTo(entry.event().getClass().getSimpleName());
      assertThat(object.get("time").stringValue()).endsWith("Z");
      if (entry.event() instanceof JournalEvent.OperationsApplied applied) {
        assertThat(object.get("node").stringValue()).isEqualTo(applied.node());
        var state = object.get("after");
        assertThat(state.get(rule == Rule.PN ? "value" : "counter").bigIntegerValue())
            .isEqualTo(applied.after().asCounter().value());
      }
    }
  }

  @Test
  void noEventHasAFieldThatTheLineHasItself() {
    for (var event : EventKinds.all()) {
      assertThat(Arrays.stream(event.getRecordComponents()).map(part -> part.getName()))
          .as(event.getSimpleName())
          .doesNotContain("position", "seconds", "time", "event");
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = TextFormat.class,
      mode = EnumSource.Mode.EXCLUDE,
      names = {"DOT", "GRAPHML"})
  void anEmptyWindowAndAnEmptyJournalAreWrittenToo(TextFormat format) throws IOException {
    var journal = journal(Story.of(Rule.PN, "n1"));

    assertThat(text(format, journal, 2, 2).lines().count()).isLessThanOrEqualTo(2);
    assertThat(text(format, journal, 9, -9).lines().count()).isLessThanOrEqualTo(2);
    assertThat(text(format, new Journal(() -> 0), 0, 9).lines().count()).isLessThanOrEqualTo(2);
  }

  @ParameterizedTest
  @EnumSource(
      value = TextFormat.class,
      mode = EnumSource.Mode.EXCLUDE,
      names = {"DOT", "GRAPHML"})
  @Tag("long")
  void progressGoesUpToOne(TextFormat format) throws IOException {
    var journal = journal(RandomStory.of(Rule.PN, 6, 5_000));
    var told = new ArrayList<Double>();

    format.write(journal, 0, Long.MAX_VALUE, new StringBuilder(), told::add);

    assertThat(told).isSorted().startsWith(0.0).endsWith(1.0).hasSizeGreaterThan(4);
    assertThat(journal.latest().links()).containsKey(new Link("n1", "n2"));
  }

  @ParameterizedTest
  @EnumSource(names = {"DOT", "GRAPHML"})
  void aGraphNamesARuleThatGoesWrong(TextFormat format) throws IOException {
    assertThat(text(format, journal(Story.mistaken(InjectedBug.ADDITION, "n1")), 0, 99))
        .contains("injected bug: Merge by addition");
    assertThat(text(format, journal(Story.of(Rule.VERSIONED, "n1")), 0, 99))
        .contains("versioned counter");
  }

  @Test
  void aForeignNodeGoesByItsNameAndHasNoValueOnceItIsGone() throws IOException {
    var address = "127.0.0.1:9001";
    var zoe = new ActorId("zoe", 1);
    var story = Story.of(Rule.PN, "n1");
    story.happens(
        new JournalEvent.NodeStarted(
            address, PeerAddress.parse(address), zoe, PnCounter.empty(), true));
    story
        .heal(address, "n1")
        .happens(new JournalEvent.SocketOpened(new Link(address, "n1"), 1, 7000));
    story.send(
        address, "n1", new Message.Digest(StateDigest.of(zoe, PnCounter.empty().plus(zoe, 77, 0))));
    var journal =
        journal(
            story.happens(
                new JournalEvent.SocketClosed(
                    new Link(address, "n1"), 1, Detail.literal("reset"))));

    var table = text(TextFormat.CSV, journal, 0, journal.end());

    assertThat(table).contains("zoe", "77");
    assertThat(table.lines().toList().getLast()).doesNotContain("77");
    assertThat(text(TextFormat.DOT, journal, 0, journal.end()))
        .contains("gone", "down")
        .doesNotContain("open");
    assertThat(text(TextFormat.SHIVIZ, journal, 0, journal.end())).contains("zoe {");
  }
}
