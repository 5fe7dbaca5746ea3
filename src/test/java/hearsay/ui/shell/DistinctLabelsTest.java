package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.engine.crdt.Rule;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.Prompts;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.setup.ComparisonVariant;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// No two visible buttons have one label and different effects, in any language. A button on a card
/// or in one half of a comparison may have a namesake in another, since its place names its target.
@Tag("long")
class DistinctLabelsTest {
  /// Pairs of IDs whose buttons run the same command.
  private static final Set<Set<String>> SAME_EFFECT = Set.of(Set.of("leavePast", "livePill"));

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  private final Set<String> clashes = new TreeSet<>();

  @Test
  void visibleButtonsWithDifferentEffectsHaveDifferentLabels() {
    var model = lab.viewModel();
    var choice = model.choice();
    lab.increment();
    check("lecture", () -> {});
    check("end prompt", () -> Prompts.ask(lab.viewModel(), () -> {}));
    check("partition menu", () -> lab.window().actions().get("partition.choose").run());
    check("partition", () -> lab.robot().lookup("#halves").queryButton().fire());
    check("explanation", () -> model.verdict().whyShownProperty().set(true));
    check("explore", () -> model.appearance().levelProperty().set(DetailLevel.EXPLORE));
    check("crash", () -> model.nodes().crash("n2"));
    check("paused", model.pace()::togglePause);
    check("history", () -> model.timeline().seek(model.timeline().journal().end() - 1));
    check("live", model.timeline()::backToLive);
    check("comparison", () -> choice.askFor(ComparisonVariant.of(Rule.VERSIONED)));
    check("switch prompt", () -> choice.askFor(Rule.OR_SET));
    check("stop prompt", choice::askToEndComparison);
    check("lesson list", model.lessons()::choose);
    lab.run(() -> model.lessons().opener().resume("one-click"));
    lab.until(() -> model.lessons().viewProperty().get() instanceof Lessons.View.Playing);
    check("lesson", () -> {});
    check("lesson prompt", model.run()::startOver);

    assertThat(clashes).isEmpty();
  }

  private void check(String state, Runnable enter) {
    var model = lab.viewModel();
    lab.run(enter);
    lab.until(() -> !model.isBusy());
    lab.run(() -> {
      for (var language : Language.ALL.reversed()) {
        model.appearance().setLanguage(language.toLanguageTag());
        model.pulse(System.nanoTime());
        lab.stage().getScene().getRoot().applyCss();
        findClashes(state);
      }
    });
  }

  private void findClashes(String state) {
    var seen = new HashMap<List<Object>, ButtonBase>();
    for (var button :
        lab.robot()
            .from(lab.stage().getScene().getRoot())
            .lookup((Node node) -> node instanceof ButtonBase)
            .queryAllAs(ButtonBase.class)) {
      var label = button.getText();
      if (label != null && !label.isBlank() && Visibility.isShowing(button)) {
        var other = seen.put(List.of(label, target(button)), button);
        if (other != null
            && !SAME_EFFECT.contains(
                new TreeSet<>(List.of("" + other.getId(), "" + button.getId())))) {
          clashes.add(
              "%s: \"%s\" on #%s and #%s".formatted(state, label, other.getId(), button.getId()));
        }
      }
    }
  }

  /// Returns the card, the topic or the second cluster that contains a node, or else the window's
  /// root.
  private static Node target(Node node) {
    var isTarget =
        node.getStyleClass().contains("card")
            || node.getStyleClass().contains("study-topic")
            || "twin".equals(node.getId());
    return isTarget || node.getParent() == null ? node : target(node.getParent());
  }
}
