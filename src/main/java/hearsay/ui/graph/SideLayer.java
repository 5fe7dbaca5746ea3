package hearsay.ui.graph;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.Group;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.group.GroupText;
import hearsay.ui.graph.group.HullLayout;
import hearsay.ui.graph.group.HullPane;
import hearsay.ui.graph.group.SideQuorum;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Map;

/// The outlines and labels of the sides of a partition. JavaFX thread only.
final class SideLayer {
  private final HullPane pane;
  private final ShownPresentation presentation;
  private List<Group> groups = List.of();
  private Map<Integer, SideQuorum> quorums = Map.of();
  private List<Box> labelBounds = List.of();

  SideLayer(HullPane pane, ShownPresentation presentation) {
    this.pane = pane;
    this.presentation = presentation;
  }

  List<Group> groups() {
    return groups;
  }

  List<Box> labelBounds() {
    return labelBounds;
  }

  /// Lays out the sides within `area`, keeping their labels off the navigation `tools`.
  void plan(ShownMoment now, CardPlan plan, LinkFrame links, Box area, double em, Box tools) {
    var snapshot = now.snapshot();
    groups = List.copyOf(snapshot.external().addToGroups(snapshot.sides()));
    var label = GroupText.labelSize(groups, em);
    var around =
        new HullLayout.Surroundings(plan, links, area, label, List.of(tools))
            .withRequestLabels(snapshot)
            .withCorrections(snapshot);
    quorums = presentation.hides(Concealed.STATUS) ? Map.of() : SideQuorum.ofSides(snapshot);
    var found = HullLayout.hulls(groups, side -> titles(snapshot, side), around);
    labelBounds =
        found.stream().flatMap(hull -> hull.labelBounds(label.width(), label.height())).toList();
    pane.setRightEdge(area.right());
    pane.show(found, now.isJump());
  }

  private List<String> titles(ClusterSnapshot snapshot, Group side) {
    var quorum = quorums.get(side.index());
    return quorum == null ? List.of(GroupText.title(side)) : quorum.titles(snapshot, side);
  }

  void updateLabels(ClusterSnapshot snapshot) {
    pane.updateLabels(snapshot, groups, quorums, presentation.hides(Concealed.STATUS));
  }
}
