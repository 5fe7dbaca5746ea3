package hearsay.ui.shell.help;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionMenus;
import hearsay.ui.shell.action.Modifiers;
import hearsay.ui.shell.action.Shortcut;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlatformKeysTest {
  @ParameterizedTest
  @CsvSource({
    "MAC, meta, F, SHORTCUT",
    "MAC, ctrl, F, SHORTCUT",
    "MAC, alt, F, OTHER",
    "MAC, ctrl meta, F11, NONE",
    "WINDOWS, ctrl, F, SHORTCUT",
    "WINDOWS, ctrl alt, F, OTHER",
    "WINDOWS, ctrl meta, F, OTHER",
    "LINUX, meta, F, OTHER",
    "LINUX, shift, F, NONE",
  })
  void modifiersFollowThePlatform(
      OperatingSystem system, String held, KeyCode key, Modifiers meaning) {
    var event = press(KeyCode.F, "f", held);
    system.simulate(() -> {
      assertThat(Modifiers.of(event)).isEqualTo(meaning);
      assertThat(new KeyTranslator().translate(event)).isEqualTo(key);
    });
  }

  @ParameterizedTest
  @CsvSource({
    "DIGIT4, 4, +, shift, +, PLUS", // Turkish
    "DIGIT4, 4, +, ctrl shift, +, PLUS",
    "DIGIT4, 4, +, none, 4, DIGIT4",
    "DIGIT4, 4, $, shift, 4, DIGIT4", // English
    "DIGIT7, 7, ?, shift, ?, DIGIT7", // Russian
    "DIGIT3, \", 3, none, \", DIGIT3", // French
    "DIGIT3, \", 3, ctrl, \", DIGIT3",
  })
  void windowsDigitKeysFollowTheLayout(
      KeyCode code, String text, String shifted, String held, String character, KeyCode key) {
    var translator = new KeyTranslator((_, sign) -> sign.equals(shifted));
    var event = press(code, text, held);
    OperatingSystem.WINDOWS.simulate(() -> {
      assertThat(translator.character(event)).isEqualTo(character);
      assertThat(translator.translate(event)).isEqualTo(key);
    });
  }

  @Test
  void macShortcutNamesAvoidReservedKeys() {
    OperatingSystem.MAC.simulate(() -> {
      assertThat(Shortcut.of(KeyCode.F11).text()).isEqualTo("⌃⌘F");
      assertThat(Shortcut.control(KeyCode.DIGIT3).withShift(true).text()).isEqualTo("⌃⇧3");
    });
  }

  @Test
  void macMenuItemsShowTheirKeyInMacNotation() {
    var action = Action.named("x", () -> {}).withKeys(Shortcut.control(KeyCode.S));
    OperatingSystem.MAC.simulate(() -> {
      var item = ActionMenus.item(action);
      assertThat(item.getText()).isEqualTo(action.text().get());
      assertThat(item.getAccelerator().getDisplayText()).isEqualTo("⌘S");
    });
  }

  @Test
  void aUserBindingOverridesTheBackQuoteAlias() {
    assertThat(KeyChoice.DEFAULT.isBackQuoteAlias("V")).isTrue();
    assertThat(KeyChoice.DEFAULT.with(KeyCommand.PEN, "V").isBackQuoteAlias("V")).isFalse();
  }

  private static KeyEvent press(KeyCode code, String text, String held) {
    return new KeyEvent(
        KeyEvent.KEY_PRESSED,
        "",
        text,
        code,
        held.contains("shift"),
        held.contains("ctrl"),
        held.contains("alt"),
        held.contains("meta"));
  }
}
