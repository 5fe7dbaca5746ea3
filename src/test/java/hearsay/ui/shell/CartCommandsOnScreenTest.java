package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.shell.action.ActionSearch;
import java.util.List;
import java.util.Set;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class CartCommandsOnScreenTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @ParameterizedTest
  @CsvSource({"LWW, true", "SIBLINGS, true", "OR_SET, false"})
  void removedMilkStoryIsPlayedWithTheToolbarAndKeys(Rule rule, boolean comesBack) {
    choose(rule);
    lab.robot().type(KeyCode.DIGIT1);
    untilAll(1, Set.of(MILK));
    lab.run(() -> lab.viewModel().links().isolate("n1"));
    lab.untilSnapshot(now -> now.groups().size() == 2);

    lab.robot().push(KeyCode.SHIFT, KeyCode.DIGIT1);
    lab.robot().push(KeyCode.CONTROL, KeyCode.I);
    lab.robot().type(KeyCode.DIGIT2);
    lab.untilSnapshot(now -> now.cartLedger().entries().size() == 3);
    lab.click("#healAll");

    untilAll(3, comesBack ? Set.of(MILK, EGGS) : Set.of(EGGS));
  }

  @Test
  void counterFeaturesAreHidden() {
    assertThat(find(SHELL.text("item.add")))
        .noneMatch(it -> it.title().contains(SHELL.text("item.add")));

    assertThat(find(SHELL.text("log.with"))).anyMatch(result -> isUnder(result, "log.with"));

    choose(Rule.SIBLINGS);

    for (var key :
        List.of("node.read", "name.consistency", "log.with", "rule.inject", "view.scale")) {
      assertThat(find(SHELL.text(key))).as(key).noneMatch(result -> isUnder(result, key));
    }
    lab.until(() -> !lab.isShown("#consistency"));
  }

  static boolean isUnder(ActionSearch.Result result, String key) {
    return List.of(result.title().split(" › ")).contains(SHELL.text(key));
  }

  @Test
  void searchFindsTheRulesAndSetsAClock() {
    var found = find("orset").getFirst();
    lab.run(found.action()::run);
    untilRuns(Rule.OR_SET);

    lab.run(find(SHELL.text("node.clock") + " n2").getFirst().action()::run);

    lab.untilSnapshot(now -> now.node("n2").orElseThrow().clockOffsetMillis() != 0);
  }

  private List<ActionSearch.Result> find(String query) {
    return lab.onFx(() -> new ActionSearch(lab.window().actions()).find(query));
  }

  private void choose(Rule rule) {
    lab.choose("#rule", SHELL.text("rule." + rule.keyword(), ClusterChoice.name(rule)));
    untilRuns(rule);
  }

  private void untilRuns(Rule rule) {
    lab.untilSnapshot(now -> now.rule().equals(rule) && now.running().size() == 3);
  }

  private void untilAll(int updates, Set<Item> items) {
    lab.untilSnapshot(now ->
        now.running().stream()
            .map(node -> (CartState) node.state())
            .allMatch(cart -> cart.version().intValue() == updates && cart.items().equals(items)));
  }
}
