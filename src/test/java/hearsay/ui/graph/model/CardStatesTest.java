package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Story;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.JournalEvent;
import hearsay.ui.draw.TextSize;
import hearsay.ui.graph.layout.CardLayout;
import hearsay.ui.graph.model.CardModel.LineKind;
import hearsay.ui.model.narration.Badge;
import hearsay.ui.model.settings.DetailLevel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CardStatesTest {
  private static final Texts STATE = Texts.of(CardModel.class, "state");

  private final Story story = Story.of(Rule.PN, names(5));

  @Test
  void updateIsUnconfirmedUntilItIsOnAWriteQuorum() {
    majority().click("n2", 1).tell("n2", "n1").tell("n2", "n3");
    story.click("n2", 2).click("n2", -1).tell("n2", "n3");

    assertThat(card(story, "n1").hasUnconfirmed()).isFalse();
    assertThat(card(story, "n3").unconfirmed()).isEqualTo(new Tally(2, 1));
    assertThat(card(story, "n3").content().state().orElseThrow().cells())
        .map(cell -> cell.is(Mark.UNCONFIRMED))
        .containsExactly(false, true, false, false, false);
    assertThat(card(story, "n3").accessibleText()).contains(STATE.get("unconfirmed", "+2 −1"));

    assertThat(card(story.tell("n2", "n4"), "n3").hasUnconfirmed()).isFalse();
  }

  @Test
  void writeConfirmedUnderEventualStaysConfirmedUnderMajority() {
    assertThat(card(story.click("n1", 1), "n1").hasUnconfirmed()).isFalse();

    assertThat(card(majority().click("n1", 1), "n1").unconfirmed()).isEqualTo(new Tally(1, 0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void crashedReplicaCountsOnlyIfItHasALog(boolean isLogged) {
    var run = isLogged ? Story.logged(Rule.PN, names(3)) : Story.of(Rule.PN, names(3));
    run.happens(new JournalEvent.ConsistencyChanged(Consistency.MAJORITY));
    run.click("n1", 1).tell("n1", "n2").crash("n2");

    assertThat(card(run, "n1").hasUnconfirmed()).isEqualTo(!isLogged);
  }

  @Test
  void onlyConfirmedWritesAreMarkedAsLost() {
    story.click("n1", 1);
    majority().click("n1", 2).crash("n1");
    story.happens(
        new JournalEvent.RequestEnded(
            new ClientRequest(
                1, "n1", new ClientRequest.Write(Operation.of(2)), Status.UNKNOWN, 1, 3, null)));

    assertThat(story.node("n1").lost()).isEqualTo(new Tally(3, 0));
    assertThat(card(story, "n1").lost()).isEqualTo(new Tally(1, 0));
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 30, 150})
  void differentStatesLookDifferentEvenWithEqualValues(int count) {
    var large = Story.of(Rule.PN, Set.of(), names(count));
    large.click("n1", 1).click("n9", 1).click("n2", 1).click("n2", -1);
    var cards = Stream.of("n1", "n9", "n2", "n3").map(name -> card(large, name)).toList();

    assertThat(cards).map(CardModel::value).containsExactly("1", "1", "0", "0");
    var fills = new Fills(large.snapshot());
    assertThat(cards).map(card -> fills.of(large.node(card.name()))).doesNotHaveDuplicates();
    assertThat(cards).map(CardModel::content).doesNotHaveDuplicates();
  }

  @Test
  void fadedRequestSaysThatItEndedEarlier() {
    var texts = Texts.of(CardModel.class, "requests");
    var unknown =
        new ClientRequest(
            1, "n1", new ClientRequest.Write(Operation.of(1)), Status.UNKNOWN, 2, 3, null);
    var confirmed =
        new ClientRequest(
            2, "n1", new ClientRequest.Write(Operation.of(1)), Status.CONFIRMED, 3, 3, null);

    assertThat(CardLine.of(new Badge(unknown, false, false, Optional.empty(), List.of())).kind())
        .isEqualTo(LineKind.WARNING);
    assertThat(CardLine.of(new Badge(unknown, true, false, Optional.empty(), List.of())))
        .isEqualTo(
            new CardLine(texts.get("earlier", texts.get("write.unknown")), LineKind.EARLIER));
    assertThat(CardLine.of(new Badge(confirmed, true, false, Optional.empty(), List.of())).text())
        .isEqualTo(texts.get("write.earlier"));
  }

  @Test
  void versionedCardDoesNotRepeatItsPair() {
    var versioned = Story.of(Rule.VERSIONED, names(2)).click("n1", 1);
    versioned.click("n2", 1).click("n2", -1);

    var card = card(versioned.tell("n2", "n1"), "n1");

    assertThat(card.version()).isEqualTo("v2");
    assertThat(card.content().state()).isEmpty();
  }

  @Test
  void restartedNodeExplainsItsNewEntryUntilItUsesIt() {
    var note = STATE.get("restarted", "n1′", "n1");
    story.click("n1", 1).tell("n1", "n2").crash("n1").start("n1").tell("n2", "n1");

    assertThat(card(story, "n1").line()).isEqualTo(note);
    assertThat(card(story.click("n1", 1), "n1").line()).isNotEqualTo(note);
  }

  @ParameterizedTest
  @CsvSource({"1366,430", "1366,520", "1024,480"})
  void twelveNodesKeepTheirButtonsOnAProjector(double width, double height) {
    var text = TextSize.of(DetailLevel.LECTURE, true, 1);

    var plan =
        CardLayout.plan(
            width, height, List.of(names(12)), "mesh", Map.of(), text, CardForm.COUNTER);

    assertThat(plan.metrics().size()).isEqualTo(CardSize.SMALL);
  }

  private Story majority() {
    return story.happens(new JournalEvent.ConsistencyChanged(Consistency.MAJORITY));
  }

  private static String[] names(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> "n" + i).toArray(String[]::new);
  }

  private static CardModel card(Story run, String node) {
    var snapshot = run.snapshot();
    var now = snapshot.atNanos();
    var marks = CardMarks.of(run.spread(1), snapshot, now, Set.of());
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, marks, Map.of());
    return Objects.requireNonNull(
        CardModels.of(snapshot, List.of(), CollapsedNodes.NONE, ui, Highlights.NONE, now)
            .get(node));
  }
}
