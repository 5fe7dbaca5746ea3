package hearsay.ui.lesson;

import hearsay.base.text.Texts;
import hearsay.ui.model.lesson.HandIn;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// A link that saves a file to hand in. It first expands to ask for the student's name.
final class HandInView extends VBox {
  private static final Texts TEXTS = Texts.of(HandInView.class);

  HandInView(String id, String textKey, HandIn handIn, Runnable save) {
    var text = TEXTS.get(textKey);
    getStyleClass().add("hand-in");
    getChildren().add(PageParts.link(id, text, () -> askName(id, text, handIn, save)));
  }

  private void askName(String id, String text, HandIn handIn, Runnable save) {
    var name = new TextField();
    name.setId(id + "Name");
    name.textProperty().bindBidirectional(handIn.studentProperty());
    var label = PageParts.label(TEXTS.get("hand_in.name"), "quiet");
    label.setLabelFor(name);
    var button = PageParts.wide(id + "Save", text, save);
    button.disableProperty().bind(name.textProperty().map(String::isBlank));
    name.setOnAction(_ -> handIn.ifNamed(save));
    getChildren().setAll(label, name, button);
    name.requestFocus();
  }
}
