package hearsay.ui.model;

import static hearsay.base.text.Wording.EVENT;
import static hearsay.base.text.Wording.EVENT_TEXT;
import static hearsay.base.text.Wording.SPEECH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.base.text.Language;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.DiscoveryRequest;
import hearsay.journal.event.Link;
import hearsay.ui.model.narration.SpokenEvents;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class AnnouncerTest {
  @Test
  void refusedAndDoubtfulOperationsAreSpokenWithTheirReason() {
    assertThat(
            spoken(
                new JournalEvent.OperationsRefused("n2", 1, 0, Detail.literal("the disk is full"))))
        .containsExactly(EVENT_TEXT.text("operation.refused", "n2", "+1") + ": the disk is full");
    assertThat(
            spoken(
                new JournalEvent.OperationsInDoubt("n2", 1, 0, Detail.literal("the write failed"))))
        .containsExactly(EVENT_TEXT.text("operation.doubt", "n2", "+1") + ": the write failed");
  }

  @Test
  void ofTheTrafficWithDiscoveryOnlyRegistrationsAreSpoken() {
    assertThat(spoken(contact(DiscoveryRequest.REGISTER, true)))
        .containsExactly(SPEECH.text("event.registered", "n1"));
    assertThat(spoken(contact(DiscoveryRequest.REGISTER, true), register("n2")))
        .containsExactly(SPEECH.text("event.registered", EVENT.text("list.and", "n1", "n2")));
    assertThat(spoken(contact(DiscoveryRequest.REGISTER, false))).isEmpty();
    assertThat(spoken(contact(DiscoveryRequest.HEARTBEAT, true))).isEmpty();
    assertThat(spoken(contact(DiscoveryRequest.PEERS, true))).isEmpty();
  }

  private static JournalEvent register(String node) {
    return new JournalEvent.DiscoveryContacted(
        node, DiscoveryRequest.REGISTER, true, Detail.literal("lapses after 5 s"));
  }

  private static JournalEvent contact(DiscoveryRequest errand, boolean isOk) {
    return new JournalEvent.DiscoveryContacted("n1", errand, isOk, Detail.NONE);
  }

  private static List<String> spoken(JournalEvent... events) {
    return SpokenEvents.of(List.of(events), Integer.MAX_VALUE, false);
  }

  @Test
  void linksThatAreCutTogetherAreOneSentence() {
    assertThat(
            spoken(
                cut("n1", "n3"),
                cut("n3", "n1"),
                cut("n1", "n4"),
                cut("n4", "n1"),
                cut("n2", "n3")))
        .containsExactly(
            SPEECH.text("event.cut", "n1–n3, n1–n4"), SPEECH.text("event.way.cut", "n2", "n3"));
  }

  @Test
  void eventsAreSpokenInTheLanguageOfTheUser() {
    Language.set(Language.PSEUDO);
    try {
      assertThat(spoken(cut("n1", "n3"), cut("n3", "n1"), cut("n2", "n3")))
          .hasSize(2)
          .allMatch(line -> line.startsWith("["));
    } finally {
      Language.set(Locale.ENGLISH);
    }
  }

  private static JournalEvent cut(String from, String to) {
    return new JournalEvent.LinkFaultsChanged(new Link(from, to), LinkFaults.SEVERED);
  }
}
