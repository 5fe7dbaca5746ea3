package hearsay.ui.graph.card;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CardModels;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.Highlights;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.util.WaitForAsyncUtils;

@ExtendWith(ApplicationExtension.class)
class StateRowTest {
  private final Story story = Story.of(Rule.PN, "n1", "n2", "n3");

  @Test
  void drawnEntriesEqualTheState() {
    story.click("n1", 3).click("n3", 5).click("n3", -2).click("n2", 7).tell("n3", "n1");

    var cells = draw(story, 0, Set.of());

    assertThat(cells).map(cell -> text(cell, "label")).containsExactly("n1", "n2", "n3");
    assertThat(cells).map(cell -> text(cell, "figure")).containsExactly("3", "0", "5−2");
    assertThat(cells)
        .map(cell -> cell.getStyleClass().getLast())
        .containsExactly("origin-0", "zero", "origin-2");
  }

  @Test
  void mergeHighlightsOnlyTheEntriesThatItChanged() {
    story.click("n1", 1).tell("n1", "n2").click("n2", 1);
    var since = story.snapshot().atNanos();

    assertThat(draw(story.tell("n2", "n1"), since, Set.of()))
        .map(StateRowTest::isChanged)
        .containsExactly(false, true, false);
  }

  @Test
  void redundantMessageHighlightsNothing() {
    var since = story.click("n2", 1).tell("n2", "n1").snapshot().atNanos();

    assertThat(draw(story.tell("n2", "n1"), since, Set.of()))
        .map(StateRowTest::isChanged)
        .containsExactly(false, false, false);
  }

  @Test
  void lessonPointsAtTheNamedEntry() {
    assertThat(draw(story, 0, Set.of("n3")))
        .map(cell -> cell.lookup(".entry-pointer").isVisible())
        .containsExactly(false, false, true);
  }

  @Test
  void barSegmentsAreProportionalToTheUpdates() {
    var names = IntStream.rangeClosed(1, 9).mapToObj(i -> "n" + i).toArray(String[]::new);
    var large = Story.of(Rule.PN, names);
    List.of(names).forEach(name -> large.click(name, 1));
    large.click("n1", 1).tell("n2", "n1").tell("n9", "n1");

    assertThat(draw(large, 0, Set.of())).map(Node::getLayoutX).containsExactly(0.0, 100.0, 150.0);
  }

  /// Draws the state of n1 at the time when the highlights up to `expiredNanos` have ended.
  private static List<Node> draw(Story story, long expiredNanos, Set<String> pointedAt) {
    var snapshot = story.snapshot();
    var now = expiredNanos + 1 + (long) (CardMarks.HIGHLIGHT_NANOS * snapshot.clockRate());
    var marks = CardMarks.of(story.spread(1), snapshot, now, pointedAt);
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, marks, Map.of());
    var cards =
        CardModels.of(snapshot, List.of(), CardPlan.EMPTY.collapsed(), ui, Highlights.NONE, now);
    return WaitForAsyncUtils.waitFor(
        WaitForAsyncUtils.asyncFx(() -> {
          var row = new StateRow("n1");
          row.show(Objects.requireNonNull(cards.get("n1")), 200, 40, 16);
          return List.copyOf(row.getChildren());
        }));
  }

  private static String text(Node cell, String part) {
    var text = (Text) cell.lookup(".entry-" + part);
    return text.isVisible() ? text.getText() : "";
  }

  private static boolean isChanged(Node cell) {
    return cell.getPseudoClassStates().contains(PseudoClass.getPseudoClass("changed"));
  }
}
