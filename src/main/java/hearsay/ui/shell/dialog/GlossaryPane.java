package hearsay.ui.shell.dialog;

import static hearsay.ui.control.FormControls.label;

import hearsay.base.text.Texts;
import hearsay.ui.control.FxmlForm;
import hearsay.ui.control.LocalizedBindings;
import javafx.fxml.FXML;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.VBox;

/// A searchable list of the [Glossary]'s terms.
final class GlossaryPane extends VBox {
  private static final Texts TEXTS = Texts.of(GlossaryPane.class);

  @FXML private TextField query;
  @FXML private ScrollPane scroll;
  @FXML private VBox terms;

  GlossaryPane() {
    FxmlForm.load(this, "glossary.fxml", TEXTS);
    query.textProperty().subscribe((_, _) -> showMatches());
    LocalizedBindings.onLanguageChange(this, this::showMatches);
  }

  void search(String text) {
    query.setText(text);
  }

  private void showMatches() {
    var rows = terms.getChildren();
    rows.clear();
    for (var term : Glossary.search(query.getText())) {
      rows.add(new VBox(label(term.name(), "heading"), label(term.definition(), "definition")));
    }
    if (rows.isEmpty()) {
      rows.add(label(TEXTS.get("glossary.none"), "quiet"));
    }
    scroll.setVvalue(0);
  }
}
