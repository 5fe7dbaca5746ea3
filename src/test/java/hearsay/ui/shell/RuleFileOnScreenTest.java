package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.ui.shell.action.ActionSearch;
import hearsay.ui.shell.rule.RuleStrip;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class RuleFileOnScreenTest {
  private static final String RULE =
      """
      TYPE = "counter"
      def empty(): return 0
      def apply(state, op): return state + 100
      def merge(a, b): return max(a, b)
      def value(state): return state
      """;

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void ruleWithoutAWitnessGetsAWarningAndNoCross(@TempDir Path directory) throws IOException {
    var unordered =
        """
        TYPE = "counter"
        def empty(): return []
        def apply(s, op):
            return s + [(op.node, op.number, op.amount if op.kind == "increment" else -op.amount)]
        def merge(a, b): return list(dict.fromkeys(a + b))
        def value(s): return sum(update[2] for update in s)
        """;
    var file = Files.writeString(directory.resolve("lists.py"), unordered);

    lab.run(() -> lab.viewModel().rules().askToOpen(file));

    lab.until(() -> hasSign("exclamation") || hasSign("cross"));
    assertThat(lab.onFx(() -> hasSign("cross"))).isFalse();
  }

  private boolean hasSign(String name) {
    return lab.stage().getScene().lookup("#ruleStrip .verdict-shape:" + name) != null;
  }

  @Test
  void stripFollowsTheFileAndLeavesWithIt(@TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("my_rule.py"), RULE);
    assertThat(lab.onFx(() -> lab.stage().getScene().lookup("#ruleStrip"))).isNull();

    lab.run(() -> lab.viewModel().rules().askToOpen(file));
    lab.until(() -> lab.isShown("#rulePlay") && lab.areApart("#ruleStrip", "#graph"));
    assertThat(
            lab.onFx(
                () -> List.of(lab.text("#rule"), lab.text("#ruleVerdict"), lab.stage().getTitle())))
        .allMatch(text -> text.startsWith("my_rule.py"));
    for (var key : List.of("node.read", "name.consistency", "log.with", "rule.inject")) {
      assertThat(lab.onFx(() -> new ActionSearch(lab.window().actions()).find(SHELL.text(key))))
          .as(key)
          .noneMatch(result -> CartCommandsOnScreenTest.isUnder(result, key));
    }

    Files.writeString(file, RULE.replace("100", "200"));
    lab.until(() -> lab.text("#ruleVersion").equals(Texts.of(RuleStrip.class).get("older")));
    lab.run(() -> lab.robot().lookup("#ruleRestart").queryButton().fire());
    lab.until(() -> !lab.isShown("#ruleVersion"));

    lab.run(() -> lab.viewModel().choice().startOver(Rule.PN));
    lab.until(() -> !lab.isShown("#ruleStrip") && lab.stage().getTitle().equals("Hearsay"));
  }
}
