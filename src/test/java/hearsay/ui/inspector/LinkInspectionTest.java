package hearsay.ui.inspector;

import static hearsay.base.text.Wording.EVENT_TEXT;
import static hearsay.base.text.Wording.INSPECTOR;
import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.ui.inspector.content.Row;
import org.junit.jupiter.api.Test;

class LinkInspectionTest {
  private final Link link = new Link("n1", "n2");
  private final InspectedStory story = InspectedStory.of(Rule.PN, "n1", "n2");

  @Test
  void bothDirectionsStandSideBySide() {
    story.click("n1").tell("n1", "n2").tell("n1", "n2").tell("n2", "n1");
    story.lose(story.send("n1", "n2"));

    var rows = rows(LinkInspection.of(story.now(), link), INSPECTOR.text("frames"));

    assertThat(rows)
        .contains(
            INSPECTOR.text("frames.sent") + "|3|1",
            INSPECTOR.text("frames.delivered") + "|2|1",
            INSPECTOR.text("frames.taught") + "|1|0",
            INSPECTOR.text("frames.redundant") + "|1|1")
        .contains(
            INSPECTOR.text("frames.lost") + "|1|0",
            INSPECTOR.text("frames.why") + "|1 " + Detail.of("closed").text() + "|–");
  }

  @Test
  void aLinkCutOneWaySaysWhich() {
    story.happens(new JournalEvent.LinkFaultsChanged(link, LinkFaults.SEVERED)).after(65);

    var said = LinkInspection.of(story.now(), link);

    assertThat(said.state()).isEqualTo(INSPECTOR.text("link.severed.one_way"));
    assertThat(rows(said, ""))
        .contains(
            INSPECTOR.text("link.state")
                + "|"
                + INSPECTOR.text("severed.you.since", "1:05")
                + "|"
                + INSPECTOR.text("link.open"));
  }

  @Test
  void anEncryptedLinkSaysWhoProvedToBeWhom() {
    story.happens(new JournalEvent.SocketOpened(link, 1, 7_000, "lab7"));
    assertThat(rows(LinkInspection.of(story.now(), link), ""))
        .contains(INSPECTOR.text("link.proved") + "|lab7|–");

    story.happens(new JournalEvent.SocketOpened(link.reversed(), 2, 7_000));
    assertThat(rows(LinkInspection.of(story.now(), link), ""))
        .contains(INSPECTOR.text("link.proved") + "|lab7|" + INSPECTOR.text("link.proved.nobody"));
  }

  @Test
  void faultsAreSaidInWords() {
    story.happens(
        new JournalEvent.LinkFaultsChanged(link, new LinkFaults(false, 120_000_000, 0, 0.3, 0, 0)));

    assertThat(rows(LinkInspection.of(story.now(), link), ""))
        .contains(
            INSPECTOR.text("link.faults")
                + "|"
                + EVENT_TEXT.text("faults.late", EVENT_TEXT.text("millis", 120))
                + ", "
                + EVENT_TEXT.text("faults.loses", EVENT_TEXT.text("percent", 30))
                + "|–");
  }

  @Test
  void aFrameOnItsWayCanBeSelected() {
    var frame = story.click("n1").send("n1", "n2");

    var flights = LinkInspection.of(story.now(), link).sections().getLast().rows();

    assertThat(flights).hasSize(1);
    assertThat(((Row.Cells) flights.getFirst()).target()).isEqualTo(frame);
  }

  @Test
  void whatIsNoLinkIsSaidToBeNone() {
    var said = LinkInspection.of(story.now(), new Link("n1", "n9"));

    assertThat(rows(said, "")).containsExactly(INSPECTOR.text("link.gone"));
  }
}
