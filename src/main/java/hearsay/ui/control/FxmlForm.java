package hearsay.ui.control;

import hearsay.base.text.Texts;
import java.io.IOException;
import java.io.UncheckedIOException;
import javafx.fxml.FXMLLoader;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;

/// Loads forms from FXML. A control with the attribute `FxmlForm.textKey` shows the text of that
/// key. Unlike FXML's own `%key`, the text follows later changes of language.
public final class FxmlForm {
  private FxmlForm() {}

  /// Loads a file from the package of `form`, which is both the `fx:root` and the controller.
  public static void load(Parent form, String name, Texts texts) {
    var loader = new FXMLLoader(form.getClass().getResource(name));
    loader.setRoot(form);
    loader.setController(form);
    try {
      loader.load();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot load the bundled layout " + name, e);
    }
    localize(form, texts);
  }

  /// Called by the FXML loader.
  public static void setTextKey(Labeled control, String key) {
    control.getProperties().put(FxmlForm.class, key);
  }

  private static void localize(Node node, Texts texts) {
    if (node instanceof Labeled control
        && control.getProperties().get(FxmlForm.class) instanceof String key) {
      LocalizedBindings.bind(control.textProperty(), () -> texts.get(key));
    } else if (node instanceof ScrollPane scroll) {
      localize(scroll.getContent(), texts);
    } else if (node instanceof Parent parent) {
      parent.getChildrenUnmodifiable().forEach(child -> localize(child, texts));
    }
  }
}
