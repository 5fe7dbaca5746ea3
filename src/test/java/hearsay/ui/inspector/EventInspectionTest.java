package hearsay.ui.inspector;

import static hearsay.base.text.Wording.INSPECTOR;
import static hearsay.ui.inspector.InspectedStory.enabled;
import static hearsay.ui.inspector.InspectedStory.rows;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.PeerState;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Answers;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.DiscoveryRequest;
import hearsay.ui.inspector.content.Action;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.Row;
import java.lang.reflect.RecordComponent;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EventInspectionTest {
  private final InspectedStory story = InspectedStory.of(Rule.PN, "n1", "n2");

  @Test
  void everyFieldOfAnEventIsNamed() {
    story.click("n1");

    assertThat(rows(last(), INSPECTOR.text("event.fields")))
        .containsExactly(
            INSPECTOR.text("field.node") + "|n1",
            INSPECTOR.text("field.increments") + "|1",
            INSPECTOR.text("field.decrements") + "|0",
            INSPECTOR.text("field.before") + "|" + INSPECTOR.text("value.state", "0", "0"),
            INSPECTOR.text("field.after") + "|" + INSPECTOR.text("value.state", "1", "1"));
  }

  @Test
  void whateverAnEventSaysHasAName() {
    var components =
        records(JournalEvent.class)
            .flatMap(event -> Stream.of(event.getRecordComponents()))
            .toList();

    assertThat(components).map(EventFields::name).doesNotContain("").hasSizeGreaterThan(50);
    assertThat(components)
        .map(RecordComponent::getType)
        .filteredOn(type ->
            type == PeerState.class || type == Reception.class || type == DiscoveryRequest.class)
        .flatMap(type -> List.of(type.getEnumConstants()))
        .map(constant -> EventFields.constantName((Enum<?>) constant))
        .doesNotContain("")
        .isNotEmpty();
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(EventInspectionTest::records);
  }

  @Test
  void anOperationCanBeTraced() {
    story.click("n1");

    assertThat(enabled(last()))
        .containsExactly(
            INSPECTOR.text("do.causality"), INSPECTOR.text("do.trace"), INSPECTOR.text("do.go_to"));
  }

  @Test
  void fromItsDeliveryOneGetsToTheFrame() {
    var frame = story.click("n1").send("n1", "n2");
    story.deliver(frame);

    assertThat(last().actions())
        .extracting(Action::command)
        .contains(new Action.Command.Select(frame));
  }

  @Test
  void theLegendOfATraceSaysWhoHeardWhenByWhat() {
    story.after(3).click("n1");
    var position = story.journal.end() - 1;
    var frame = story.send("n1", "n2");
    story.after(2).deliver(frame);
    var rumour = Answers.rumour(story.journal, position, story.journal.end()).orElseThrow();

    var rows = RumourSection.of(rumour, story.now()).rows();

    assertThat(rows)
        .extracting(row -> ((Row.Cells) row).cells().stream().map(Cell::text).toList().toString())
        .containsExactly(
            "[%s, n1, 0:03, %s]"
                .formatted(INSPECTOR.text("trace.hop", 0), INSPECTOR.text("cause.click")),
            "[%s, n2, +2.00 s, %s]"
                .formatted(
                    INSPECTOR.text("trace.hop", 1), INSPECTOR.text("trace.frame", "DELTA", "n1")));
  }

  @Test
  void whatTheJournalForgotIsSaidToBeForgotten() {
    var said = EventInspection.of(story.now(), 1_000, ZoneOffset.UTC);

    assertThat(rows(said, "")).containsExactly(INSPECTOR.text("forgotten"));
  }

  private Inspection last() {
    return EventInspection.of(story.now(), story.journal.end() - 1, ZoneOffset.UTC);
  }
}
