package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.journal.description.Description.Kind;
import hearsay.ui.control.Visibility;
import hearsay.ui.graph.model.CardModel;
import hearsay.ui.graph.style.Styles;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// What opening changes in a running node's [FullFace]. The header says "memory". A version that is
/// part of the state moves from the header to the value's side, and both are named.
final class MemoryParts {
  private static final Texts NODE = Texts.of(MemoryParts.class, "node");

  private final Label smallVersion;
  private final ValueLabel version;
  private final Label counterName = Styles.styled(new Label(NODE.get("counter")), "number-name");
  private final VBox versionColumn;
  private final HBox numbers = new HBox();

  /// Rearranges a face that has `smallVersion` in its header and `value` in its body.
  MemoryParts(String node, HBox header, Label smallVersion, HBox body, ValueLabel value) {
    this.smallVersion = smallVersion;
    label(header);
    version = new ValueLabel(node);
    version.setId("version-" + node);
    body.getChildren().set(body.getChildren().indexOf(value), numbers);
    versionColumn = column(version, Styles.styled(new Label(NODE.get("version")), "number-name"));
    versionColumn.getStyleClass().add("version-number");
    numbers.getChildren().addAll(column(value, counterName), versionColumn);
    HBox.setHgrow(numbers, Priority.ALWAYS);
  }

  /// Writes "memory" after the name, if that leaves room.
  static void label(HBox header) {
    var word = Styles.styled(new Label(NODE.get("memory")), "memory");
    word.visibleProperty().bind(word.textTruncatedProperty().not());
    header.getChildren().add(1, word);
  }

  private static VBox column(ValueLabel number, Label name) {
    var column = Styles.styled(new VBox(number, name), "number");
    HBox.setHgrow(column, Priority.ALWAYS);
    return column;
  }

  boolean hasVersion() {
    return versionColumn.isVisible();
  }

  Label version() {
    return version;
  }

  void show(CardModel model) {
    boolean isPair = !model.version().isEmpty() && model.content().has(Kind.VERSION);
    version.show(isPair ? model.version().substring(1) : "");
    Visibility.set(smallVersion, !isPair);
    Visibility.set(versionColumn, isPair);
    Visibility.set(counterName, isPair);
    Styles.toggle(numbers, "pair", isPair);
  }
}
