package hearsay.ui.model.narration;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import java.util.Map;
import java.util.TreeMap;

/// Captions for external nodes that join or leave. Application thread only.
public final class ExternalReports {
  private static final Texts TEXTS = Texts.of(ExternalReports.class);

  private final Captions captions;

  /// The display names of the current external nodes, keyed by the node names used in the journal.
  private Map<String, String> titles = Map.of();

  private int links;
  private boolean wasBridged;

  public ExternalReports(Captions captions) {
    this.captions = captions;
  }

  /// Forgets the old cluster's nodes, so that they are not reported as having left.
  public void clusterChanged() {
    wasBridged = false;
    titles = Map.of();
  }

  public void onFrame(ClusterSnapshot snapshot) {
    var before = titles;
    titles = present(snapshot);
    // A new node's links appear one at a time, before or after its name is known.
    var hasGrown = snapshot.links().size() > links || titles.size() > before.size();
    var isBridged = snapshot.external().mayBridge();
    if (hasGrown && isBridged && !wasBridged) {
      captions.showText(TEXTS.phrase("foreign.bridging", NodeNames.list(titles.values())));
    } else if (!titles.keySet().equals(before.keySet())) {
      report(before, snapshot);
    }
    links = snapshot.links().size();
    wasBridged = isBridged;
  }

  private void report(Map<String, String> before, ClusterSnapshot snapshot) {
    var joined = new TreeMap<>(titles);
    joined.keySet().removeAll(before.keySet());
    var gone = new TreeMap<>(before);
    gone.keySet().removeAll(titles.keySet());
    if (!gone.isEmpty()) {
      captions.showText(TEXTS.phrase("foreign.left", gone.size(), gone.firstEntry().getValue()));
    } else if (joined.keySet().stream().anyMatch(node -> usesOtherRule(snapshot, node))) {
      joined.keySet().removeIf(node -> !usesOtherRule(snapshot, node));
      var rule = TEXTS.get("rule.versioned");
      captions.showText(TEXTS.phrase("foreign.rule", joined.firstEntry().getValue(), rule));
    } else {
      captions.show(
          Caption.of(
              TEXTS.phrase("foreign.joined", joined.size(), joined.firstEntry().getValue())));
    }
  }

  /// Whether an external node sends PN-counter digests while this cluster uses another counter
  /// type.
  private static boolean usesOtherRule(ClusterSnapshot snapshot, String node) {
    return !snapshot.rule().type().hasHistory()
        && snapshot.node(node).filter(it -> it.reported() != null).isPresent();
  }

  /// Returns the display names of the external nodes that have reported a value and have not left.
  private static Map<String, String> present(ClusterSnapshot snapshot) {
    var present = new TreeMap<String, String>();
    snapshot.nodes().values().stream()
        .filter(NodeSnapshot::isExternal)
        .filter(node -> node.hasKnownValue() && !snapshot.isGone(node))
        .forEach(node -> present.put(node.name(), snapshot.displayName(node.name())));
    return present;
  }
}
