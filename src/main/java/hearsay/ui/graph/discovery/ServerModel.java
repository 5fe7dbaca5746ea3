package hearsay.ui.graph.discovery;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.ui.model.setup.DiscoveryControl;
import java.util.Locale;
import java.util.Set;

/// The immutable state of the discovery server.
///
/// @param registered the displayed nodes that believe they are registered
/// @param isSilent whether the server is not responding
record ServerModel(State state, String address, Set<String> registered, boolean isSilent) {
  private static final Texts TEXTS = Texts.of(ServerModel.class);

  enum State {
    RUNNING,
    STOPPED,
    /// The discovery server runs in another process, so the window cannot stop or start it.
    EXTERNAL;

    String text() {
      return TEXTS.get("server." + name().toLowerCase(Locale.ROOT));
    }
  }

  ServerModel {
    registered = Set.copyOf(registered);
  }

  static ServerModel of(DiscoverySnapshot discovery) {
    var state =
        !discovery.isEmbedded()
            ? State.EXTERNAL
            : discovery.isRunning() ? State.RUNNING : State.STOPPED;
    return new ServerModel(
        state,
        DiscoveryControl.shortUrl(discovery.url()),
        registered(discovery),
        discovery.isUnreachable());
  }

  private static Set<String> registered(DiscoverySnapshot discovery) {
    if (!discovery.isRunning() || discovery.isUnreachable()) {
      return Set.of();
    }
    return discovery.registeredNodes();
  }

  boolean isStopped() {
    return state == State.STOPPED;
  }

  boolean isAnswering() {
    return !isStopped() && !isSilent;
  }

  String registeredText() {
    return isSilent
        ? TEXTS.get("server.silent")
        : TEXTS.get("server.registered", registered.size());
  }

  String accessibleText() {
    return TEXTS.get("server.spoken", address, state.text(), registeredText());
  }
}
