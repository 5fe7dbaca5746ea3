package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.text.GossipText;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import java.util.ArrayList;
import java.util.List;

/// The entries of *Compare side by side*: the races first. Only the search lists injected bugs.
record ComparisonMenu(LabViewModel lab, ClusterMenus cluster) {
  private static final Texts TEXTS = Texts.of(ComparisonMenu.class);

  List<MenuEntry> entries() {
    var choice = lab.choice();
    if (lab.comparison().shownProperty().get() != null) {
      return List.of(Action.of("twin.end", choice::askToEndComparison));
    } else if (lab.presentation().hides(Concealed.SETUP)) {
      return List.of();
    }
    var own = choice.setup();
    var entries = new ArrayList<MenuEntry>();
    var push = GossipMode.of(GossipStyle.PUSH);
    if (!own.gossipMode().hasRounds()
        && push.missingFeature(own.rule()).isEmpty()
        && lab.engine().can(Capability.GOSSIP)) {
      var pull = GossipMode.of(GossipStyle.PULL);
      entries.add(action(race(push, pull), () -> choice.askForRace(push, pull.style())));
    }
    var bugs = new ArrayList<MenuEntry>();
    for (var variant : lab.comparison().variants()) {
      var other = variant.otherSettings(own);
      var label =
          other.gossipMode().equals(own.gossipMode())
              ? lab.comparison().label(variant)
              : race(own.gossipMode(), other.gossipMode());
      boolean addsBug = other.bug() != InjectedBug.NONE && other.bug() != own.bug();
      (addsBug ? bugs : entries).add(action(label, () -> choice.askFor(variant)));
    }
    if (!bugs.isEmpty()) {
      entries.add(MenuEntry.SEARCH_ONLY);
      entries.add(ActionGroup.dynamic("twin.bugs", () -> bugs));
    }
    return List.copyOf(entries);
  }

  private static String race(GossipMode own, GossipMode other) {
    return TEXTS.get("twin.race", GossipText.of(own), GossipText.of(other));
  }

  private Action action(String label, Runnable compare) {
    return Action.named(label, compare).enabledIf(cluster.allows(Control.EVERYTHING));
  }
}
