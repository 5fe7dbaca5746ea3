package hearsay.ui.graph.card;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.model.CardFit;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.narration.VerdictViewModel;
import hearsay.ui.model.selection.SelectionState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;

/// Name labels for nodes whose cards are too small to show a name. Only the node under the pointer,
/// the selected one and those that the narration or "Why?" mentions get a label. JavaFX thread
/// only.
public final class NameTags extends Pane {
  private final ObservableValue<ClusterSnapshot> snapshots;
  private final StatusFollower story;
  private final VerdictViewModel verdict;
  private final SelectionState selectionState;
  private final ObservableValue<String> pointed;
  private CardPlan plan = CardPlan.EMPTY;
  private List<String> shown = List.of();

  public NameTags(
      ObservableValue<ClusterSnapshot> snapshots,
      StatusFollower story,
      VerdictViewModel verdict,
      SelectionState selectionState,
      ObservableValue<String> pointed) {
    this.pointed = pointed;
    this.snapshots = snapshots;
    this.story = story;
    this.verdict = verdict;
    this.selectionState = selectionState;
    setMouseTransparent(true);
    setManaged(false);
    verdict.coveredProperty().subscribe((_, _) -> show(plan));
    pointed.subscribe((_, _) -> show(plan));
    story.textProperty().subscribe((_, _) -> show(plan));
    verdict.whyProperty().subscribe((_, _) -> show(plan));
  }

  @SuppressWarnings("ReferenceEquality") // a cheap check for an unchanged layout
  public void show(CardPlan next) {
    var isNameless =
        next.metrics().size() == CardSize.TINY && next.metrics().fit() != CardFit.ROOMY;
    var named = isNameless ? named(next) : List.<String>of();
    if (next == plan && named.equals(shown)) {
      return;
    }
    plan = next;
    shown = named;
    getChildren().clear();
    var taken = new ArrayList<>(named.stream().map(plan::box).toList());
    named.forEach(node -> tag(node, taken));
  }

  private List<String> named(CardPlan among) {
    var why = verdict.whyProperty().get();
    var narrated =
        verdict.coveredProperty().get() ? List.<String>of() : story.textProperty().get().nodes();
    return Stream.concat(
            Stream.of(pointed.getValue(), selectionState.selectedNodeProperty().get()),
            (why.lines().isEmpty() ? narrated : why.nodes()).stream())
        .filter(among.boxes()::containsKey)
        .filter(node -> !node.equals(CollapsedNodes.NAME))
        .filter(node ->
            among.opened().keySet().stream().map(among::box).noneMatch(among.box(node)::overlaps))
        .distinct()
        .toList();
  }

  private void tag(String node, List<Box> taken) {
    var tiny = plan.box(node);
    var area = new Box(0, 0, getWidth(), getHeight());
    if (!area.contains(tiny.center())) {
      return;
    }
    var now = snapshots.getValue();
    var label = new Label(now.names().name(now.displayName(node)));
    label.setId("tag-" + node);
    label.getStyleClass().setAll("words", "name-tag");
    getChildren().add(label);
    label.applyCss();
    label.autosize();
    var at = tiny.center();
    var aside = (tiny.width() + label.getWidth()) / 2 + 1;
    var up = (tiny.height() + label.getHeight()) / 2 + 1;
    Stream.of(
            new Point(at.x(), at.y() - up),
            new Point(at.x(), at.y() + up),
            new Point(at.x() + aside, at.y()),
            new Point(at.x() - aside, at.y()))
        .map(spot -> Box.around(spot, label.getWidth(), label.getHeight()))
        .map(box -> box.clampedTo(area.width(), area.height(), 0))
        .filter(box -> taken.stream().noneMatch(box::overlaps))
        .findFirst()
        .ifPresentOrElse(
            box -> {
              label.relocate(Math.rint(box.x()), Math.rint(box.y()));
              taken.add(box);
            },
            () -> getChildren().remove(label));
  }
}
