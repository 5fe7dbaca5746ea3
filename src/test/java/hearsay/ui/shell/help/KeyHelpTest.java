package hearsay.ui.shell.help;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import java.util.Locale;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;

class KeyHelpTest {
  @Test
  void theHelpSaysEveryLineThatItHasATextForAndNoOther() {
    var texts = Texts.of(KeyHelp.class, "keys");
    var written =
        ResourceBundle.getBundle("hearsay.ui.shell.keys", Locale.ENGLISH).keySet().stream()
            .filter(key -> key.endsWith(".does"))
            .map(texts::get);

    var shown =
        KeyHelp.gestures().stream()
            .flatMap(group -> group.lines().stream())
            .map(KeyHelp.Line::meaning);

    assertThat(shown).containsExactlyInAnyOrderElementsOf(written.toList());
  }
}
