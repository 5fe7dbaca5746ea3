package hearsay.lab;

import hearsay.cluster.Engine;
import hearsay.text.Texts;
import java.io.IOException;

/// Adds nodes to a running cluster, or removes those added last.
final class Resizing {
  private static final Texts TEXTS = Texts.of(Resizing.class);

  private Resizing() {}

  /// @return "n6 joined", "n60 removed", "3 nodes removed"; empty if nothing changed
  static String to(Engine cluster, int wanted) throws IOException {
    var names = cluster.nodes();
    if (wanted > names.size()) {
      int groups = cluster.journal().latest().groups().size();
      var joined = cluster.addNodes(wanted - names.size());
      var words = TEXTS.say("nodes.joined", joined.size(), joined.getFirst());
      var now = cluster.journal().latest();
      if (now.groups().size() < groups) {
        return TEXTS.say("nodes.bridging", words);
      }
      var server = now.environment().discovery();
      return server == null || server.isRunning() ? words : TEXTS.say("nodes.introduced", words);
    }
    if (wanted < names.size()) {
      var removed = names.subList(wanted, names.size()).reversed();
      cluster.removeNodes(removed);
      return TEXTS.say("nodes.removed", removed.size(), removed.getFirst());
    }
    return "";
  }
}
