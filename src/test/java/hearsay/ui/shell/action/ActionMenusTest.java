package hearsay.ui.shell.action;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import java.util.List;
import java.util.stream.IntStream;
import javafx.event.Event;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import org.junit.jupiter.api.Test;

class ActionMenusTest {
  private final List<Action> actions =
      IntStream.rangeClosed(1, 1_000).mapToObj(at -> Action.named("n" + at, () -> {})).toList();
  private final ActionGroup nodes = ActionGroup.dynamic("nodes", () -> actions).withText(() -> "a");
  private final ActionGroup top = ActionGroup.of("top", nodes).withText(() -> "b");

  @Test
  void onMacOsMenusAndSubmenusHaveItemsBeforeTheyOpen() {
    OperatingSystem.MAC.simulate(() -> {
      var menu = ActionMenus.menu(top);
      assertThat(menu.getItems()).extracting(MenuItem::getText).containsExactly("a");

      var submenu = (Menu) menu.getItems().getFirst();
      assertThat(submenu.getItems())
          .extracting(MenuItem::getText)
          .startsWith("n1", "n2")
          .hasSizeLessThan(100);

      submenu.getOnShowing().handle(new Event(Menu.ON_SHOWING));
      assertThat(submenu.getItems()).hasSameSizeAs(actions);
    });
  }
}
