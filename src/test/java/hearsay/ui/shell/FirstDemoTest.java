package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ClusterChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Follows "A first demo" in the README with the mouse, and checks that it names each control as
/// the window does.
class FirstDemoTest {
  private static final long HOP_NANOS = 100_000_000;

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(5, Rule.PN, Topology.MESH, HOP_NANOS, 1), DetailLevel.LECTURE);

  /// The labels of the controls that the test has used.
  private final List<String> used = new ArrayList<>();

  @Test
  void everyStepHasTheResultThatTheReadmePromises() throws IOException {
    clickOnCard("plus", "n1");
    untilValues(1, 1);

    var other = partition();
    clickOnCard("plus", "n1");
    clickOnCard("plus", other);
    clickOnCard("plus", other);
    untilValues(2, 3);

    click("#healAll");
    untilValues(4, 4);

    switchTo(Rule.VERSIONED);
    click("#concurrent");
    lab.untilSnapshot(now -> now.operations().value().intValue() == 2);
    untilValues(1, 1);

    removeMilkDuringAPartition(Rule.SIBLINGS, Set.of(MILK, EGGS));
    removeMilkDuringAPartition(Rule.OR_SET, Set.of(EGGS));

    click("#manual");
    lab.untilSnapshot(now -> now.isManual());
    clickOnCard("add-bread", "n1");
    lab.click("#waiting-m1-n2");
    lab.untilSnapshot(now -> now.waiting().size() == 1);
    lab.robot().push(KeyCode.SHORTCUT, KeyCode.Z);
    lab.untilSnapshot(now -> now.waiting().size() == 2);

    assertThat(namedControls())
        .isNotEmpty()
        .allSatisfy(
            name ->
                assertThat(used)
                    .anyMatch(label -> label.equals(name) || label.startsWith(name + " (")));
  }

  private void removeMilkDuringAPartition(Rule rule, Set<Item> result) {
    switchTo(rule);
    clickOnCard("add-milk", "n1");
    untilCarts(1, Set.of(MILK));
    var other = partition();
    clickOnCard("remove-milk", "n1");
    clickOnCard("add-eggs", other);
    lab.untilSnapshot(now -> now.cartLedger().entries().size() == 3);
    click("#healAll");
    untilCarts(3, result);
  }

  /// Returns the names that the numbered steps set in italics.
  private static List<String> namedControls() throws IOException {
    var readme = Files.readString(Path.of("README.md"));
    var steps = readme.split("## A first demo\\s+", -1)[1].split("\\R\\R", -1)[0];
    return Pattern.compile("(?<!\\*)\\*([^*\\s][^*]*)\\*(?!\\*)")
        .matcher(steps)
        .results()
        .flatMap(name -> Pattern.compile(" → ").splitAsStream(name.group(1)))
        .toList();
  }

  /// Returns a node on the other side from n1.
  private String partition() {
    click("#partition");
    click("#halves");
    lab.untilSnapshot(now -> now.groups().size() == 2);
    return lab.onFx(
        () ->
            lab.now().nodes().keySet().stream()
                .filter(node -> !lab.groupOf("n1").contains(node))
                .findFirst()
                .orElseThrow());
  }

  private void switchTo(Rule rule) {
    var name = ClusterChoice.name(rule);
    used.addAll(List.of(lab.onFx(() -> lab.text("#rule")), name));
    lab.choose("#rule", SHELL.text("rule." + rule.keyword(), name));

    lab.untilSnapshot(
        now ->
            now.rule().equals(rule)
                && now.groups().size() == 1
                && now.running().size() == rule.defaultNodes());
  }

  private void click(String id) {
    lab.until(() -> lab.isShown(id));
    used.add(lab.onFx(() -> lab.text(id)));
    lab.click(id);
  }

  private void clickOnCard(String button, String node) {
    lab.center(node); // waits until the card stands still
    lab.click("#" + button + "-" + node);
  }

  private void untilValues(int besideN1, int elsewhere) {
    lab.until(
        () ->
            LabOnScreen.NODES.stream()
                .allMatch(
                    node ->
                        lab.text("#value-" + node)
                            .equals(
                                "" + (lab.groupOf("n1").contains(node) ? besideN1 : elsewhere))));
  }

  private void untilCarts(int updates, Set<Item> items) {
    lab.untilSnapshot(
        now ->
            now.running().stream()
                .map(node -> (CartState) node.state())
                .allMatch(
                    cart -> cart.version().intValue() == updates && cart.items().equals(items)));
  }
}
