package hearsay.ui.timeline;

import static hearsay.base.text.Wording.EVENT_TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.text.EventText;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventFilterTest {
  private static final String ADDRESS = "127.0.0.1:7009";

  private final Story run =
      Story.of(Rule.PN, "n1", "n12").applied("n1", -2).applied("n12", 12_345).logged("n1");

  static Stream<Arguments> searches() {
    var small = EVENT_TEXT.text("operation.counted", "n1", "−2", "−2");
    var large = EVENT_TEXT.text("operation.counted", "n12", "+12,345", "12,345");
    return Stream.of(
        arguments(small.replace('−', '-'), small),
        arguments("  " + large.toUpperCase(Locale.ROOT) + " ", large),
        arguments("12345", large),
        arguments("12,345   n12", large));
  }

  @ParameterizedTest
  @MethodSource("searches")
  void wordsAreFoundAsUsersTypeThem(String text, String line) {
    assertThat(find(text)).containsExactly(line);
  }

  @Test
  void aNodeNameMustMatchInFull() {
    assertThat(find("n1")).isNotEmpty();
    assertThat(find("n1 12345")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"node=n1", "value>3", "colour=red", "/n[1/", "/.*/", "-n1", "\"n1", "\\"})
  void queriesOfEarlierReleasesArePlainText(String text) {
    assertThat(find(text)).isEmpty();
  }

  @Test
  void anExternalNodeIsFoundByTheNameThatItHadAtTheTime() {
    sendDigestAs("ada");
    run.happens(new JournalEvent.NodeRemoved(ADDRESS));
    sendDigestAs("bob");

    var digest = EVENT_TEXT.text("content.digest", 0);
    assertThat(find("ADA " + digest))
        .containsExactly(EVENT_TEXT.text("frame.sent", "ada", "n1", digest, 30));
  }

  private void sendDigestAs(String name) {
    var actor = new ActorId(name, 1);
    var address = PeerAddress.parse(ADDRESS);
    run.happens(new JournalEvent.NodeStarted(ADDRESS, address, actor, PnCounter.empty(), true))
        .heal(ADDRESS, "n1")
        .send(ADDRESS, "n1", new Message.Digest(StateDigest.of(actor, PnCounter.empty())));
  }

  private List<String> find(String text) {
    var filter = new EventFilter(EventFilter.ALL.kinds(), "", text);
    return run.entries().stream()
        .filter(entry -> filter.matches(entry, run::snapshot))
        .map(entry -> EventText.line(entry, run::snapshot))
        .toList();
  }
}
