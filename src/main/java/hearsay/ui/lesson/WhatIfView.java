package hearsay.ui.lesson;

import static hearsay.ui.lesson.PageParts.label;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.text.GossipText;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Page.Option;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.ArrayList;
import java.util.Optional;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The page that describes how a what-if scenario differs from the lesson and why the student's
/// answer was wrong. The page does not praise an answer that is correct in the what-if scenario,
/// because that may be a coincidence.
record WhatIfView(Lessons lessons, Option shown) {
  private static final Texts TEXTS = Texts.of(WhatIfView.class);

  Region body() {
    var column =
        new VBox(
            label(TEXTS.get("world"), "lesson-world"),
            label(TEXTS.get("world.differs", differences(shown.scenario())), "lesson-say"));
    var parts = column.getChildren();
    Optional.ofNullable(shown.scenario().rule())
        .flatMap(WhatIfView::note)
        .ifPresent(note -> parts.add(label(note, "lesson-say")));
    if (!shown.feedback().isEmpty()) {
      parts.add(label(TEXTS.get("world.because"), "quiet"));
      parts.add(label(lessons.text(shown.feedback()), "lesson-say"));
    }
    parts.add(PageParts.wide("worldBack", TEXTS.get("world.back"), lessons.comparison()::leave));
    column.getStyleClass().add("lesson-body");
    return column;
  }

  private static Optional<String> note(Rule rule) {
    return switch (rule.type()) {
      case VERSIONED -> Optional.of(TEXTS.get("world.versioned"));
      case PN, CART, CUSTOM_COUNTER -> Optional.empty();
    };
  }

  static String differences(AlternativeSetup scenario) {
    var all = new ArrayList<String>();
    if (scenario.rule() != null) {
      all.add(ClusterChoice.name(scenario.rule()));
    }
    if (scenario.isLogged() != null) {
      all.add(TEXTS.get(scenario.isLogged() ? "world.log" : "world.no_log"));
    }
    if (scenario.topology() != null) {
      all.add(ClusterChoice.name(scenario.topology()));
    }
    if (scenario.gossip() != null) {
      all.add(GossipText.of(scenario.gossip()));
    }
    scenario.commands().stream()
        .filter(command -> !(command instanceof Command.Wait))
        .forEach(command -> all.add(command.toString()));
    return String.join(", ", all);
  }
}
