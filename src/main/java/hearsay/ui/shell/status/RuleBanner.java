package hearsay.ui.shell.status;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CounterRule;
import hearsay.engine.node.InjectedBug;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.Twin;
import hearsay.ui.model.lesson.OpenQuestion;
import hearsay.ui.model.settings.PaneChoice;
import hearsay.ui.model.settings.PaneChoice.Maximized;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.setup.ShownSetup;
import java.util.ArrayList;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.scene.control.Label;

/// A banner that names a non-default counter type or an injected bug. The banner is outside the
/// toolbar, so that no detail level, preset or window size can hide it.
public final class RuleBanner extends Label {
  private static final Texts TEXTS = Texts.of(RuleBanner.class);

  public RuleBanner(
      OpenQuestion question,
      ReadOnlyObjectProperty<ShownSetup> setup,
      Twin twin,
      PaneChoice panes) {
    setId("ruleBanner");
    getStyleClass().add("rule-banner");
    setMaxWidth(Double.MAX_VALUE);
    setWrapText(true);
    LocalizedBindings.bind(
        textProperty(),
        () ->
            question.setupHiddenProperty().get() || isInTwinHeadings(setup.get(), twin, panes)
                ? ""
                : text(setup.get()),
        setup,
        question.setupHiddenProperty(),
        twin.shownProperty().flatMap(other -> other.setupProperty()),
        twin.visibleProperty(),
        panes.maximizedProperty());
    textProperty().subscribe(text -> Visibility.set(this, !text.isEmpty()));
  }

  private static String text(ShownSetup setup) {
    var parts = new ArrayList<String>();
    if (setup.rule() != CounterRule.PN) {
      parts.add(TEXTS.get("rule.part0", ClusterChoice.name(setup.rule())));
    }
    if (setup.bug() != InjectedBug.NONE) {
      parts.add(TEXTS.get("rule.broken", setup.ruleName()));
    }
    return parts.isEmpty() ? "" : TEXTS.get("rule.banner", String.join(" · ", parts));
  }

  private static boolean isInTwinHeadings(ShownSetup setup, Twin twin, PaneChoice panes) {
    var other = twin.shownProperty().get();
    return other != null
        && twin.visibleProperty().get()
        && panes.maximizedProperty().get() != Maximized.BOTTOM
        && !other.setupProperty().get().ruleName().equals(setup.ruleName());
  }
}
