package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.ActionMenus;
import hearsay.ui.shell.action.ActionSearch;
import hearsay.ui.shell.action.MenuEntry;
import hearsay.ui.shell.action.Shortcut;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("long")
class NavigationTest {
  private static final int MAX_MENU_COMMANDS = 80;

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void menusAreShortAndThePaletteFindsEveryAction() {
    lab.run(() -> {
      var actions = lab.window().actions();
      var search = new ActionSearch(actions);
      var results = search.find("");
      var names =
          results.stream().map(result -> ActionMenus.item(result.action()).getText()).toList();
      for (var level : DetailLevel.values()) {
        lab.viewModel().appearance().levelProperty().set(level);
        assertThat(
                ((MenuBar) lab.node("#menuBar"))
                    .getMenus().stream().flatMap(NavigationTest::leaves))
            .isSubsetOf(names)
            .hasSizeLessThanOrEqualTo(MAX_MENU_COMMANDS);
      }
      assertThat(actions.menus().stream().flatMap(NavigationTest::commands))
          .containsExactlyInAnyOrderElementsOf(names);
      assertThat(results).allMatch(result -> search.find(result.title()).contains(result));
      var shortcuts =
          results.stream().flatMap(result -> result.action().shortcuts().stream()).toList();
      assertThat(shortcuts).extracting(Shortcut::command).contains(KeyCommand.values());
      assertThat(shortcuts).extracting(Shortcut::text).doesNotHaveDuplicates();
    });
  }

  private static Stream<String> commands(MenuEntry entry) {
    return switch (entry) {
      case Action action -> Stream.of(ActionMenus.item(action).getText());
      case ActionGroup group -> group.entries().get().stream().flatMap(NavigationTest::commands);
      case MenuEntry.Separator _ -> Stream.empty();
    };
  }

  private static Stream<String> leaves(MenuItem item) {
    if (item instanceof Menu menu) {
      Event.fireEvent(menu, new Event(Menu.ON_SHOWING));
      return menu.getItems().stream().flatMap(NavigationTest::leaves);
    }
    return Stream.ofNullable(item.getText());
  }

  @Test
  void paletteRunsTheBestMatchAndAsksAgainForAnInvalidNumber() {
    lab.robot().push(KeyCode.SHORTCUT, KeyCode.K);
    submit(SHELL.text("name.concurrent"));
    lab.until(() -> lab.values().stream().allMatch(value -> value == 2));

    lab.click("#commands");
    submit(SHELL.text("nodes.other"));
    submit("many");
    submit("4");
    lab.untilSnapshot(now -> now.nodes().size() == 4);
    assertThat(lab.isShown("#commandQuery")).isFalse();
  }

  private void submit(String text) {
    lab.until(() -> lab.isShown("#commandQuery"));
    lab.run(() -> ((TextField) lab.node("#commandQuery")).setText(text));
    lab.robot().type(KeyCode.ENTER);
  }

  @Test
  void historyStaysAtTheLectureLevelAndKeepsItsControls() {
    lab.run(lab.window().actions().get("name.concurrent")::run);
    lab.until(() -> lab.values().stream().allMatch(value -> value == 2));

    lab.robot().type(KeyCode.HOME);

    lab.until(
        () -> lab.text("#pause").equals(SHELL.text("play")) && !lab.node("#pause").isDisabled());
    assertThat(lab.onFx(() -> lab.node("#addNode").isDisabled())).isFalse();
    assertThat(lab.viewModel().appearance().levelProperty().get()).isEqualTo(DetailLevel.LECTURE);
    lab.run(() ->
        assertThat(new ActionSearch(lab.window().actions()).find(SHELL.text("log.with")))
            .singleElement()
            .matches(result -> result.action().isEnabled()));
  }
}
