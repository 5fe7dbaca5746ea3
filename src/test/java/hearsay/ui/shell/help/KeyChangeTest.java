package hearsay.ui.shell.help;

import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.KeyChoice;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.shell.LabOnScreen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javafx.event.Event;
import javafx.scene.control.TextField;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.InputMethodHighlight;
import javafx.scene.input.InputMethodTextRun;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Keys that are not where an English keyboard has them, or not what somebody wants.
@Tag("long")
class KeyChangeTest {
  private static final Pattern NAMED = Pattern.compile("\\{[a-z_]+}");

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @AfterEach
  void useTheUsualKeys() {
    lab.run(() -> lab.viewModel().appearance().setKeys(KeyChoice.DEFAULT));
  }

  @Test
  void aKeyIsChangedWhereItIsExplainedAndAllWordsNameTheNewOne() {
    lab.robot().type(KeyCode.F1);
    lab.run(() -> ((TextField) lab.node("#helpQuery")).setText(SHELL.text("command.projector")));
    lab.click("#key-PROJECTOR");
    lab.robot().type(KeyCode.E);
    lab.until(() ->
        lab.text("#change")
            .startsWith(SHELL.text("change.taken", "E", SHELL.text("command.explore"))));
    lab.robot().type(KeyCode.K);

    lab.until(() -> lab.text("#key-PROJECTOR").equals("K"));
    assertThat(KeyChoice.expandKeys("{projector}")).isEqualTo("K");
    assertThat(lab.viewModel().settings().looks().keys().changed())
        .containsOnlyKeys(KeyCommand.PROJECTOR);

    lab.robot().type(KeyCode.P, KeyCode.K);
    lab.until(() -> lab.viewModel().appearance().projectorProperty().get());
    lab.robot().type(KeyCode.F1);
    lab.click("#reset");
    lab.until(() -> lab.text("#key-PROJECTOR").equals("P"));
  }

  @Test
  void aRussianKeyDoesWhatItsPlaceSaysUnlessATextIsComposed() {
    var projector = lab.viewModel().appearance().projectorProperty();
    lab.run(() -> compose("ni"));
    lab.run(this::pressRussianP);
    assertThat(projector.get()).isFalse();

    lab.run(() -> compose(""));
    lab.run(this::pressRussianP);

    assertThat(projector.get()).isTrue();
  }

  private void compose(String text) {
    var run = new InputMethodTextRun(text, InputMethodHighlight.SELECTED_RAW);
    Event.fireEvent(
        lab.stage().getScene().getRoot(),
        new InputMethodEvent(
            InputMethodEvent.INPUT_METHOD_TEXT_CHANGED,
            text.isEmpty() ? List.of() : List.of(run),
            "",
            0));
  }

  private void pressRussianP() {
    var root = lab.stage().getScene().getRoot();
    for (var type : List.of(KeyEvent.KEY_PRESSED, KeyEvent.KEY_RELEASED)) {
      Event.fireEvent(
          root,
          new KeyEvent(
              type, KeyEvent.CHAR_UNDEFINED, "з", KeyCode.UNDEFINED, false, false, false, false));
    }
  }

  /// A translator who writes {paus} would have that on the screen.
  @Test
  void textsNameOnlyKeysThatThereAre() throws IOException {
    var named = new TreeSet<String>();
    try (var files = Files.walk(Path.of("src/main/resources/hearsay"))) {
      for (var file : files.filter(each -> each.toString().endsWith(".properties")).toList()) {
        NAMED.matcher(Files.readString(file)).results().map(MatchResult::group).forEach(named::add);
      }
    }

    assertThat(named).isNotEmpty().noneMatch(name -> KeyChoice.expandKeys(name).equals(name));
  }
}
