package hearsay.ui.lesson;

import hearsay.base.text.Texts;
import hearsay.ui.model.lesson.HandIn;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// The *Save my answers* link, which expands to ask for the student's name.
final class HandInView extends VBox {
  private static final Texts TEXTS = Texts.of(HandInView.class);

  HandInView(HandIn handIn, Runnable save) {
    getStyleClass().add("hand-in");
    getChildren().add(PageParts.link("handIn", TEXTS.get("hand_in"), () -> askName(handIn, save)));
  }

  private void askName(HandIn handIn, Runnable save) {
    var name = new TextField();
    name.setId("handInName");
    name.textProperty().bindBidirectional(handIn.studentProperty());
    var label = PageParts.label(TEXTS.get("hand_in.name"), "quiet");
    label.setLabelFor(name);
    var button = PageParts.wide("handInSave", TEXTS.get("hand_in"), save);
    button.disableProperty().bind(name.textProperty().map(String::isBlank));
    name.setOnAction(_ -> button.fire());
    getChildren().setAll(label, name, button);
    name.requestFocus();
  }
}
