package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static hearsay.engine.crdt.Item.EGGS;
import static hearsay.engine.crdt.Item.MILK;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.format.ConsistencyText;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ClusterChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Follows "A first demo" in the README with the mouse, and checks that each step names exactly the
/// controls that it needs, as the window does. A long test plays the demos that usually follow.
class FirstDemoTest {
  private static final long HOP_NANOS = 100_000_000;

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(
          new ClusterSettings(5, Rule.PN, Topology.MESH, HOP_NANOS, 1), DetailLevel.LECTURE);

  /// The labels of the controls that the current step has used.
  private final List<String> used = new ArrayList<>();

  private String otherSide = "";

  @Test
  void everyStepHasTheResultThatTheReadmePromises() throws IOException {
    List<Runnable> steps = List.of(this::increment, this::cutALink, this::diverge, this::heal);
    var texts = stepsOfTheReadme();
    assertThat(texts).hasSameSizeAs(steps);

    for (int index = 0; index < steps.size(); index++) {
      used.clear();
      steps.get(index).run();
      assertThat(namedControls(texts.get(index))).as(texts.get(index)).hasSameElementsAs(used);
    }
  }

  @Test
  @Tag("long")
  void theOtherDataTypesManualModeAndQuorumsWorkByMouse() {
    loseAnUpdate();
    bringBackAnItem();
    beTheNetwork();
    seeTheCapTheorem();
  }

  private void increment() {
    clickOnCard("plus", "n1");
    untilValues(1, 1);
  }

  private void cutALink() {
    var link = new Link("n1", "n2");
    lab.click(lab.middle(link));
    lab.until(() -> lab.severed().equals(Set.of(link, link.reversed())) && lab.sockets(link) == 0);
    clickOnCard("plus", "n1");
    untilValues(2, 2);
    lab.click(lab.middle(link));
    lab.until(() -> lab.severed().isEmpty() && lab.sockets(link) > 0);
  }

  private void diverge() {
    partition();
    clickOnCard("plus", "n1");
    clickOnCard("plus", otherSide);
    clickOnCard("plus", otherSide);
    untilValues(3, 4);
  }

  private void heal() {
    click("#healAll");
    untilValues(5, 5);
  }

  private void loseAnUpdate() {
    switchTo(Rule.VERSIONED);
    lab.choose("#menu-cluster", SHELL.text("name.concurrent"));
    lab.untilSnapshot(now -> now.operations().value().intValue() == 2);
    untilValues(1, 1);
  }

  private void bringBackAnItem() {
    removeMilkDuringAPartition(Rule.SIBLINGS, Set.of(MILK, EGGS));
    switchTo(Rule.OR_SET); // plays the same steps again
    untilCarts(3, Set.of(EGGS));
  }

  private void beTheNetwork() {
    click("#manual");
    lab.untilSnapshot(ClusterSnapshot::isManual);
    clickOnCard("add-bread", "n1");
    lab.click("#waiting-m1-n2");
    lab.untilSnapshot(now -> now.waiting().size() == 1);
    click("#stepBack");
    lab.untilSnapshot(now -> now.waiting().size() == 2);
    click("#stepNext");
    lab.untilSnapshot(now -> now.waiting().size() == 1);
  }

  private void seeTheCapTheorem() {
    lab.choose("#menu-cluster", SHELL.text("menu.resetAll"));
    lab.untilSnapshot(now -> now.rule() == Rule.PN && now.running().size() == 5);
    // First screen has restored the default delay, with which a timeout takes 15 s.
    lab.run(() -> lab.viewModel().pace().setHopNanos(HOP_NANOS));

    lab.choose(
        "#consistency",
        SHELL.text("consistency.majority", ConsistencyText.sizes(Consistency.MAJORITY, 5)));
    lab.until(() -> lab.text("#consistency").equals(ConsistencyText.name(Consistency.MAJORITY, 5)));

    partition();
    clickOnCard("plus", "n1");
    clickOnCard("plus", otherSide);
    lab.untilSnapshot(now -> now.requests().confirmed() == 1 && now.requests().unknown() == 1);

    click("#healAll");
    untilValues(2, 2);
  }

  private void removeMilkDuringAPartition(Rule rule, Set<Item> result) {
    switchTo(rule);
    clickOnCard("add-milk", "n1");
    untilCarts(1, Set.of(MILK));
    partition();
    clickOnCard("remove-milk", "n1");
    clickOnCard("add-eggs", otherSide);
    lab.untilSnapshot(now -> now.cartLedger().entries().size() == 3);
    click("#healAll");
    untilCarts(3, result);
  }

  private static List<String> stepsOfTheReadme() throws IOException {
    var readme = Files.readString(Path.of("README.md")).replace("\r\n", "\n");
    var list = readme.split("## A first demo\\s+", -1)[1].split("\n\n", -1)[0];
    return List.of(list.split("\n(?=\\d\\. )", -1));
  }

  /// Returns the names that a step sets in italics.
  private static List<String> namedControls(String step) {
    return Pattern.compile("(?<!\\*)\\*([^*\\s][^*]*)\\*(?!\\*)")
        .matcher(step)
        .results()
        .flatMap(name -> Pattern.compile(" → ").splitAsStream(name.group(1)))
        .toList();
  }

  /// Splits the network, and sets [#otherSide] to a node that n1 cannot reach.
  private void partition() {
    click("#partition");
    click("#halves");
    lab.untilSnapshot(now -> now.groups().size() == 2);
    otherSide =
        lab.onFx(() ->
            lab.now().nodes().keySet().stream()
                .filter(node -> !lab.groupOf("n1").contains(node))
                .findFirst()
                .orElseThrow());
  }

  private void switchTo(Rule rule) {
    var name = ClusterChoice.name(rule);
    lab.choose("#rule", SHELL.text("rule." + rule.keyword(), name));

    lab.untilSnapshot(now ->
        now.rule().equals(rule)
            && now.groups().size() == 1
            && now.running().size() == rule.defaultNodes());
  }

  private void click(String id) {
    use(id);
    lab.click(id);
  }

  /// Notes a control's label, without an explanation in parentheses.
  private void use(String id) {
    lab.until(() -> lab.isShown(id));
    used.add(lab.onFx(() -> lab.text(id)).replaceFirst(" \\(.*", ""));
  }

  private void clickOnCard(String button, String node) {
    lab.center(node); // waits until the card stands still
    lab.click("#" + button + "-" + node);
  }

  private void untilValues(int besideN1, int elsewhere) {
    lab.until(() ->
        LabOnScreen.NODES.stream()
            .allMatch(node ->
                lab.text("#value-" + node)
                    .equals("" + (lab.groupOf("n1").contains(node) ? besideN1 : elsewhere))));
  }

  private void untilCarts(int updates, Set<Item> items) {
    lab.untilSnapshot(now ->
        now.running().stream()
            .map(node -> (CartState) node.state())
            .allMatch(cart -> cart.version().intValue() == updates && cart.items().equals(items)));
  }
}
