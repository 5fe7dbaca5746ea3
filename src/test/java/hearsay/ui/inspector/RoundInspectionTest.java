package hearsay.ui.inspector;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spread.FrameHistory;
import hearsay.run.PlayedStory;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.pulse.ShownMoment;
import hearsay.ui.model.selection.Selection;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundInspectionTest {
  private static final Texts TEXTS = Texts.of(MessageInspection.class);

  private static InspectionContext endOf(Journal journal) {
    var now = journal.latest();
    var showing = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
    return new InspectionContext(
        showing, new JournalTimes(journal), new StartTimeIndex(), false, true);
  }

  /// Inspects the first message of a kind that n1 has sent.
  private static Inspection message(Journal journal, MessageKind kind) {
    for (var entry : journal.read(0, Integer.MAX_VALUE)) {
      if (entry.event() instanceof JournalEvent.FrameSent sent
          && sent.message().kind() == kind
          && sent.link().from().equals("n1")) {
        var frame = new Selection.Frame(sent.frame(), sent.link(), entry.position());
        return MessageInspection.of(
            endOf(journal), frame, Optional.of(new FrameHistory(entry, List.of())));
      }
    }
    throw new AssertionError("n1 sent no " + kind);
  }

  @ParameterizedTest
  @CsvSource({
    "PN, push, STATE, round.push",
    "PN, pull, STATE, round.reply",
    "PN, pull, QUERY, meaning.query",
    "PN, push-pull, REQUEST, round.exchange",
    "PN, push stop after 1; n2+1, FEEDBACK, meaning.feedback",
    "VERSIONED, push, PUSH, round.push",
    "VERSIONED, pull, PULL, round.pull",
    "VERSIONED, push-pull, PULL, round.exchange",
    "VERSIONED, push-pull, PUSH, round.reply"
  })
  void aMessageKeepsTheMeaningThatItHadInItsRound(
      Rule rule, String mode, MessageKind kind, String key) {
    var journal = PlayedStory.of(rule, "nodes 2; gossip " + mode + "; n1+1; round; gossip tree");

    assertThat(InspectedStory.rows(message(journal, kind), "")).containsExactly(TEXTS.get(key));
  }

  @Test
  void aQueryListsWhatItsSenderHad() {
    var query = message(PlayedStory.of("nodes 2; gossip pull; n1+3; round"), MessageKind.QUERY);

    assertThat(InspectedStory.rows(query, TEXTS.get("carried.stated")))
        .singleElement()
        .asString()
        .contains("n1", "+3");
  }

  @Test
  void aNodeShowsItsCallsAndItsUselessRounds() {
    var journal = PlayedStory.of("nodes 2; gossip push stop after 1; n1+1; round; round");
    var node = journal.latest().node("n1").orElseThrow();

    var inspection =
        NodeInspection.of(endOf(journal), node, NodeHistory.of(journal, "n1", journal.end()), "");

    assertThat(InspectedStory.rows(inspection, TEXTS.get("gossip.round", 2)))
        .contains(
            TEXTS.get("gossip.called") + "|n2",
            TEXTS.get("gossip.useless") + "|" + TEXTS.get("gossip.stopped", 1));
    assertThat(inspection.sections()).noneMatch(it -> it.title().equals(TEXTS.get("peers")));
  }
}
