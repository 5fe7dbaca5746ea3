package hearsay.ui.graph.model;

import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.base.text.Language;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.journal.description.NumberText;
import hearsay.ui.graph.GraphWorld;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CardModelsTest {
  private static final CardModels.UiState NONE =
      new CardModels.UiState(Map.of(), Map.of(), "", true, false, CardMarks.NONE, Map.of());

  @Test
  void equalStatesHaveEqualMarksAndOthersDoNot() {
    var world = GraphWorld.mesh(3).click("n2");

    var shown = shown(world, NONE);

    assertThat(shown.get("n1").content()).isEqualTo(shown.get("n3").content());
    assertThat(shown.get("n1").content()).isNotEqualTo(shown.get("n2").content());
  }

  @Test
  void groupIsShownOnlyWhenThereAreSeveral() {
    var world = GraphWorld.mesh(2);
    assertThat(shown(world, NONE).values()).allMatch(card -> card.spokenSide().isEmpty());

    world.severBoth("n1", "n2");

    assertThat(shown(world, NONE).values())
        .extracting(CardModel::spokenSide)
        .containsExactlyInAnyOrder("A", "B");
  }

  /// The journal keeps it in English.
  @Test
  void whatHappenedIsSaidInTheLanguageThatIsSpoken() {
    var world = GraphWorld.mesh(2).click("n1");
    assertThat(shown(world, NONE).get("n1").line())
        .isEqualTo(Detail.of("card.counted", "+1").text());

    Language.set(Language.PSEUDO);

    assertThat(shown(world, NONE).get("n1").line()).startsWith("[").contains("+1");
  }

  @AfterEach
  void speakEnglish() {
    Language.set(Locale.ENGLISH);
  }

  @Test
  void refusalStandsInPlaceOfTheNews() {
    var wishes =
        new CardModels.UiState(
            Map.of("n1", Operation.of(1)),
            Map.of("n1", Detail.literal("can't go below 0")),
            "n1",
            true,
            false,
            CardMarks.NONE,
            Map.of());

    var card = shown(GraphWorld.mesh(2), wishes).get("n1");

    assertThat(card.line()).isEqualTo("can't go below 0");
    assertThat(card.lineKind()).isEqualTo(CardModel.LineKind.REFUSAL);
    assertThat(card.armedText()).isEqualTo(GRAPH.text("armed", "+1"));
    assertThat(card.isSelected()).isTrue();
  }

  @Test
  void aReadOnlyCardHidesWhatIsArmed() {
    var wishes =
        new CardModels.UiState(
            Map.of("n1", Operation.of(1)), Map.of(), "n1", true, true, CardMarks.NONE, Map.of());

    var card = shown(GraphWorld.mesh(2), wishes).get("n1");

    assertThat(card.armed()).isNull();
    assertThat(card.isReadOnly()).isTrue();
    assertThat(card.isSelected()).as("of who looks, not of the moment").isTrue();
  }

  @Test
  void crashedNodeIsSaidToBeCrashed() {
    var card = shown(GraphWorld.mesh(2).crash("n1"), NONE).get("n1");

    assertThat(card.isDown()).isTrue();
    assertThat(card.accessibleText()).startsWith("n1: " + GRAPH.text("crashed"));
  }

  @Test
  void crashedNodeSaysWhatItWillComeBackWith() {
    assertThat(shown(GraphWorld.mesh(2).crash("n1"), NONE).get("n1").recoveryText())
        .isEqualTo(GRAPH.text("disk.none"));
    assertThat(shown(GraphWorld.mesh(2), NONE).get("n1").recoveryText()).isEmpty();
  }

  @Test
  void foreignNodeThatSaidNothingHasNeitherValueNorMark() {
    var card = shown(GraphWorld.mesh(1).foreign(9001), NONE).get("127.0.0.1:9001");

    assertThat(card.isExternal()).isTrue();
    assertThat(card.value()).isEqualTo("?");
    assertThat(card.version()).isEmpty();
    assertThat(card.content().state()).isEmpty();
    assertThat(card.line()).isEqualTo(GRAPH.text("silent"));
    assertThat(card.accessibleText())
        .isEqualTo("127.0.0.1:9001: " + GRAPH.text("spoken.foreign") + ", " + GRAPH.text("silent"));
  }

  @Test
  void foreignNodeThatNobodyHearsSaysThatItsValueIsOld() {
    var stranger = "127.0.0.1:9001";
    var world = GraphWorld.mesh(1).foreign(9001).tell(stranger, "n1", PnCounter.empty());

    world.sever(stranger, "n1");

    assertThat(shown(world, NONE).get(stranger).line()).isEqualTo(GRAPH.text("unheard"));
  }

  @Test
  void foreignNodeShowsWhatItsDigestToldAndSharesTheMarkOfEqualStates() {
    var world = GraphWorld.mesh(2).foreign(9001).click("n1");
    var held = (PnCounter) world.snapshot().node("n1").orElseThrow().state();

    world.tell("127.0.0.1:9001", "n1", held);

    var shown = shown(world, NONE);
    assertThat(shown.get("127.0.0.1:9001").value()).isEqualTo("1");
    assertThat(shown.get("127.0.0.1:9001").version()).isEqualTo("v1");
    assertThat(shown.get("127.0.0.1:9001").content()).isEqualTo(shown.get("n1").content());
    assertThat(shown.get("n2").content()).isNotEqualTo(shown.get("n1").content());
  }

  @ParameterizedTest
  @CsvSource({
    "0,0",
    "7,7",
    "511,511",
    "999,999",
    "1000,'1,000'",
    "-12,−12",
    "1234567,'1,234,567'",
    "123456789,1.234e8",
    "12345678901,1.234e10"
  })
  void numbersFitTheirCard(String number, String text) {
    assertThat(NumberText.of(new BigInteger(number))).isEqualTo(text);
  }

  private Map<String, CardModel> shown(GraphWorld world, CardModels.UiState wishes) {
    var snapshot = world.snapshot();
    return CardModels.of(
        snapshot,
        List.copyOf(snapshot.groups()),
        CollapsedNodes.NONE,
        wishes,
        Highlights.NONE,
        world.nowNanos);
  }
}
