package hearsay.ui.inspector.view;

import hearsay.ui.control.Visibility;
import hearsay.ui.draw.FieldColour;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.model.bytes.ByteField;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// A hex dump that is coloured by field, wraps to the available width and highlights a range of
/// bytes.
final class HexView extends FlowPane {
  private static final PseudoClass QUIET = PseudoClass.getPseudoClass("quiet");
  private static final PseudoClass MARKED = PseudoClass.getPseudoClass("marked");

  /// A longer field is split into runs of this many bytes, between which a line can break.
  private static final int RUN = 8;

  private final Map<Integer, Node> runsByOffset = new HashMap<>();

  HexView(Row.Bytes bytes, ByteHighlight marking) {
    setId("wire-bytes");
    getStyleClass().add("hex");
    for (var field : bytes.fields()) {
      for (int from = 0; from < field.length(); from += RUN) {
        var run = run(field, from);
        runsByOffset.put(field.offset() + from, run);
        getChildren().add(run);
      }
    }
    if (!bytes.more().isEmpty()) {
      getChildren().add(new Label(bytes.more()));
    }
    mark(marking.shownProperty().get());
    Visibility.whileShown(this, marking.shownProperty()).subscribe(this::mark);
  }

  private static Node run(ByteField field, int from) {
    var digits =
        new Label(
            IntStream.range(from, Math.min(from + RUN, field.length()))
                .mapToObj(field::digits)
                .collect(Collectors.joining(" ")));
    digits.getStyleClass().add("hex-text");
    var run = new VBox(digits);
    run.getStyleClass().add("hex-run");
    run.setStyle("-hex-field: " + FieldColour.of(field).css() + ";");
    run.pseudoClassStateChanged(QUIET, field.isQuiet());
    if (from == 0 && !field.isQuiet()) {
      var caption = new Label(field.shortCaption());
      caption.getStyleClass().add("hex-caption");
      run.getChildren().add(caption);
    }
    return run;
  }

  private void mark(ByteHighlight.Bytes range) {
    runsByOffset.forEach((offset, run) ->
        run.pseudoClassStateChanged(
            MARKED, offset >= range.offset() && offset < range.offset() + range.length()));
  }
}
