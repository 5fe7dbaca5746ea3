package hearsay.ui.shell.help;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.stream.Stream;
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
        Stream.of(Rule.PN, Rule.OR_SET)
            .flatMap(rule -> KeyHelp.gestures(rule).stream())
            .distinct()
            .flatMap(group -> group.lines().stream())
            .map(KeyHelp.Line::meaning);

    assertThat(shown).containsExactlyInAnyOrderElementsOf(written.toList());
  }
}
