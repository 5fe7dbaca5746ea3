package hearsay.ui.timeline;

import static hearsay.base.text.Wording.ANALYSIS;
import static hearsay.base.text.Wording.TIMELINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.TraceNote;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventQueryTest {
  private static final String ADDRESS = "127.0.0.1:7009";

  private final Story story = story();

  private static Story story() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").applied("n1", 1);
    story.tell("n1", "n2");
    story.lose(story.send("n1", "n3"));
    return story.applied("n2", 4).crash("n3");
  }

  static Stream<Arguments> queries() {
    var loss = ANALYSIS.text("frame.lost", "n1", "n3");
    var lostWord = loss.substring(loss.lastIndexOf(' ') + 1);
    var lost = ANALYSIS.text("detail", loss, Detail.of("closed").text());
    var crashed = ANALYSIS.text("node.crashed", "n3");
    var crashPrefix = crashed.substring("n3 ".length(), crashed.length() - 2);
    var state = ANALYSIS.text("content.state", 1);
    var toN2 = ANALYSIS.text("frame.sent", "n1", "n2", state, 30);
    var toN3 = ANALYSIS.text("frame.sent", "n1", "n3", state, 30);
    var merged = ANALYSIS.text("frame.taught", "n2", "n1", ANALYSIS.text("kind.state"), 1);
    var first = ANALYSIS.text("operation.counted", "n1", "+1", 1);
    var second = ANALYSIS.text("operation.counted", "n2", "+4", 5);
    return Stream.of(
        arguments(lostWord, lost),
        arguments(lostWord.toUpperCase(Locale.ROOT) + " -n2", lost),
        arguments('"' + crashed + '"', crashed),
        arguments("node=n3 kind=node " + crashPrefix, crashed),
        arguments(
            "from=n1 to=n2,n3 kind=frame -" + lostWord, String.join(" / ", toN2, merged, toN3)),
        arguments("value>1", second),
        arguments("value > 1", second),
        arguments("val<=1 kind=op", first),
        arguments("val<=1 kind=işlem", first),
        arguments("value= " + crashPrefix, crashed),
        arguments("/" + crashed.replace("n3", "n[13]") + "$/", crashed),
        arguments("bytes>29 to!=n2", toN3),
        arguments("bytes>30", ""),
        arguments("/^((\\w+\\W?)+)+!/", ""));
  }

  @ParameterizedTest
  @MethodSource("queries")
  void onlyWhatIsMeantIsFound(String text, String found) {
    var query = EventQuery.parse(text);

    assertThat(
            story.entries().stream()
                .map(entry -> new ListedEvent(entry, () -> ClusterSnapshot.EMPTY))
                .filter(query::matches)
                .map(ListedEvent::line)
                .collect(Collectors.joining(" / ")))
        .isEqualTo(found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "colour=red | query.field | colour",
        "kind=x | query.kind | x",
        "value>many | query.number | many",
        "/n[1/ | query.regex | n[1"
      })
  void whatCanNotBeLookedForIsNamed(String text, String key, String argument) {
    assertThatThrownBy(() -> EventQuery.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(TIMELINE.text(key, argument));
  }

  static Stream<String> longTexts() {
    int length = 100_000;
    return Stream.of(
        "/" + "a".repeat(length),
        "/" + "(".repeat(length) + ")".repeat(length) + "/",
        "/(a|b|.)*!/ /((a|b|.)+\\W?)*!/",
        "\"" + "a b ".repeat(length),
        "x" + "-".repeat(length),
        "node=" + "n2,".repeat(length),
        "value>" + "9".repeat(length));
  }

  @ParameterizedTest
  @MethodSource("longTexts")
  void noTextIsTooLongOrTooDeepToBeTyped(String text) {
    var words = "long ".repeat(20_000);
    var event =
        new JournalEvent.OperationsApplied(
            "n1",
            1,
            0,
            PnCounter.empty(),
            PnCounter.empty(),
            new TraceNote(words, null, false),
            null);
    try {
      assertThat(
              EventQuery.parse(text)
                  .matches(
                      new ListedEvent(
                          new JournalEntry(0, 0, 0, event), () -> ClusterSnapshot.EMPTY)))
          .isFalse();
    } catch (IllegalArgumentException e) {
      assertThat(e).message().hasSizeBetween(1, 400);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ada bytes>0", "from=ADA bytes>0", "node=127.0.0.1:7009 bytes>0"})
  void aForeignNodeIsListedAndFoundByTheNameThatItToldAlsoWhenAnotherHasItsAddress(String text) {
    speaks("ada");
    assertFoundAsAda(text);

    story.happens(new JournalEvent.NodeRemoved(ADDRESS));
    assertFoundAsAda(text);

    speaks("bob");
    assertFoundAsAda(text + " -bob");
  }

  private void speaks(String name) {
    var actor = new ActorId(name, 1);
    story
        .happens(
            new JournalEvent.NodeStarted(
                ADDRESS, PeerAddress.parse(ADDRESS), actor, PnCounter.empty(), true))
        .heal(ADDRESS, "n1")
        .send(ADDRESS, "n1", new Message.Digest(StateDigest.of(actor, PnCounter.empty())));
  }

  private void assertFoundAsAda(String text) {
    assertThat(story.entries().stream().map(entry -> new ListedEvent(entry, story::snapshot)))
        .filteredOn(EventQuery.parse(text)::matches)
        .extracting(ListedEvent::line)
        .singleElement()
        .asString()
        .isEqualTo(
            ANALYSIS.text("frame.sent", "ada", "n1", ANALYSIS.text("content.digest", 0), 30));
  }

  static Stream<String> typedWords() {
    return Stream.of(
        "n1 kind=op",
        '"' + ANALYSIS.text("operation.counted", "n1", "-2", "-2") + '"',
        ANALYSIS.text("log.written", "n1", 1).split(" ", 2)[0].replace("’", "'"),
        "12345",
        "12,345");
  }

  @ParameterizedTest
  @MethodSource("typedWords")
  void wordsAreFoundAsTheyAreTypedAndNamesWhole(String text) {
    var crowd =
        Story.of(Rule.PN, "n1", "n12").applied("n1", -2).applied("n12", 12_345).logged("n1");

    assertThat(crowd.entries())
        .map(entry -> new ListedEvent(entry, () -> ClusterSnapshot.EMPTY))
        .filteredOn(EventQuery.parse(text)::matches)
        .hasSize(1);
  }
}
