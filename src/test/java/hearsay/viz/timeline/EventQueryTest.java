package hearsay.viz.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.crdt.ActorId;
import hearsay.crdt.CounterRule;
import hearsay.crdt.PnCounter;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Note;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.protocol.Message;
import hearsay.protocol.PeerAddress;
import hearsay.protocol.Summary;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventQueryTest {
  private static final String ADDRESS = "127.0.0.1:7009";

  private final Story story = story();

  private static Story story() {
    var story = Story.of(CounterRule.PN, "n1", "n2", "n3").applied("n1", 1);
    story.tell("n1", "n2");
    story.lose(story.send("n1", "n3"));
    return story.applied("n2", 4).crash("n3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "lost | A frame from n1 to n3 was lost: connection closed",
        "LOST -n2 | A frame from n1 to n3 was lost: connection closed",
        "\"n3 crashed\" | n3 crashed",
        "node=n3 kind=node crash | n3 crashed",
        "from=n1 to=n2,n3 kind=frame -lost | n1 sends n2 a state of 1 entry, 30 bytes / n2 heard"
            + " from n1 by state, now 1 / n1 sends n3 a state of 1 entry, 30 bytes",
        "value>1 | n2 counts +4, now 5",
        "value > 1 | n2 counts +4, now 5",
        "val<=1 kind=op | n1 counts +1, now 1",
        "value= crash | n3 crashed",
        "/n[13] crashed$/ | n3 crashed",
        "bytes>29 to!=n2 | n1 sends n3 a state of 1 entry, 30 bytes",
        "bytes>30 | ''",
        "/^((\\w+\\W?)+)+!/ | ''"
      })
  void onlyWhatIsMeantIsFound(String text, String found) {
    var query = EventQuery.parse(text);

    assertThat(
            story.entries().stream()
                .map(entry -> new ListedEvent(entry, () -> ClusterSnapshot.EMPTY))
                .filter(query::takes)
                .map(ListedEvent::line)
                .collect(Collectors.joining(" / ")))
        .isEqualTo(found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "colour=red | There is no “colour”: write node, from, to, kind, value, version or bytes",
        "kind=x | There is no kind “x”: the list names them",
        "value>many | “many” is no whole number",
        "/n[1/ | /n[1/ is no regular expression yet"
      })
  void whatCanNotBeLookedForIsNamed(String text, String problem) {
    assertThatThrownBy(() -> EventQuery.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(problem);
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
            "n1", 1, 0, PnCounter.empty(), PnCounter.empty(), new Note(words, null, false));
    try {
      assertThat(
              EventQuery.parse(text)
                  .takes(
                      new ListedEvent(
                          new JournalEntry(0, 0, 0, event), () -> ClusterSnapshot.EMPTY)))
          .isFalse();
    } catch (IllegalArgumentException e) {
      assertThat(e).message().hasSizeBetween(1, 400);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ada sends", "from=ADA sends", "node=127.0.0.1:7009 sends"})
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
        .send(ADDRESS, "n1", new Message.Digest(Summary.of(actor, PnCounter.empty())));
  }

  private void assertFoundAsAda(String text) {
    assertThat(story.entries().stream().map(entry -> new ListedEvent(entry, story::snapshot)))
        .filteredOn(EventQuery.parse(text)::takes)
        .extracting(ListedEvent::line)
        .singleElement()
        .asString()
        .startsWith("ada sends n1 a digest");
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1 counts", "\"counts -2\"", "n1's", "12345", "12,345"})
  void wordsAreFoundAsTheyAreTypedAndNamesWhole(String text) {
    var crowd =
        Story.of(CounterRule.PN, "n1", "n12").applied("n1", -2).applied("n12", 12_345).logged("n1");

    assertThat(crowd.entries())
        .map(entry -> new ListedEvent(entry, () -> ClusterSnapshot.EMPTY))
        .filteredOn(EventQuery.parse(text)::takes)
        .hasSize(1);
  }
}
