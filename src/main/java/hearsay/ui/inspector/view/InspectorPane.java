package hearsay.ui.inspector.view;

import hearsay.ui.control.FormControls;
import hearsay.ui.inspector.InspectorViewModel;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.ComparisonViewModel;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.selection.SelectionState;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The pane that displays an [Inspection]. The pane updates only changed parts, which avoids
/// flicker and preserves the scroll position. Confined to the application thread.
public final class InspectorPane extends StackPane {
  private static final PseudoClass LONG = PseudoClass.getPseudoClass("long");

  /// A title with more characters than this is set smaller, so that it wraps between words.
  private static final int MAX_LARGE_TITLE = 17;

  private final InspectorViewModel viewModel;
  private final ByteHighlight marking = new ByteHighlight();
  private final RowViews rows;
  private final Label title = new Label();
  private final Label subtitle = new Label();
  private final Label state = new Label();
  private final VBox sections = new VBox();
  private final ScrollPane scroll = new ScrollPane(sections);
  private final ActionBar actions;

  public InspectorPane(
      NodeCommands nodes,
      LinkCommands links,
      SelectionState selectionState,
      Timeline timeline,
      ComparisonViewModel comparison,
      PulseListeners pulses) {
    viewModel = new InspectorViewModel(nodes, links, selectionState, timeline, comparison);
    rows = new RowViews(marking, viewModel::select);
    actions = new ActionBar(viewModel);
    setId("inspectorPane");
    getStyleClass().add("inspector");
    sections.getStyleClass().add("sections");
    scroll.setFitToWidth(true);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    getChildren().add(new BorderPane(scroll, head(), null, actions, null));
    viewModel.inspectionProperty().addListener((property, before, now) -> show(before, now));
    pulses.add(viewModel);
  }

  private HBox head() {
    title.getStyleClass().add("inspector-title");
    title.setWrapText(true);
    title.setMinHeight(Region.USE_PREF_SIZE);
    subtitle.getStyleClass().addAll("inspector-subtitle", Tone.QUIET.style());
    subtitle.setWrapText(true);
    subtitle.setMinHeight(Region.USE_PREF_SIZE);
    state.getStyleClass().addAll("inspector-state", Inspection.NONE.tone().style());
    state.setMinWidth(Region.USE_PREF_SIZE);
    return FormControls.row("inspector-head", title, subtitle, FormControls.spacer(), state);
  }

  private void show(Inspection before, Inspection now) {
    if (!before.title().equals(now.title()) || !before.subtitle().equals(now.subtitle())) {
      marking.clear();
      scroll.setVvalue(0);
    }
    title.setText(now.title());
    // A subtitle gives way first. A long title, such as that of a message, wraps.
    title.setMinWidth(now.subtitle().isEmpty() ? 0 : Region.USE_PREF_SIZE);
    title.pseudoClassStateChanged(LONG, now.title().length() > MAX_LARGE_TITLE);
    subtitle.setText(now.subtitle());
    state.setText(now.state());
    if (before.tone() != now.tone()) {
      state.getStyleClass().setAll("label", "inspector-state", now.tone().style());
    }
    for (int i = 0; i < now.sections().size(); i++) {
      if (i >= sections.getChildren().size()) {
        sections.getChildren().add(new SectionView(rows));
      }
      ((SectionView) sections.getChildren().get(i)).show(now.sections().get(i));
    }
    sections.getChildren().remove(now.sections().size(), sections.getChildren().size());
    actions.show(now.actions());
  }
}
