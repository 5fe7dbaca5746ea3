package hearsay.journal.fold;

import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.journal.snapshot.Environment;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.RuleFaults;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The part of [ClusterFold] that updates the [Environment]. No event reports that a node's
/// discovery registration has expired, so expiry is assumed once the node or the server stops.
final class EnvironmentFold {
  private static final int MAX_DEPARTED = 256;

  private Environment environment;

  EnvironmentFold(Environment environment) {
    this.environment = environment;
  }

  Environment environment() {
    return environment;
  }

  void amnesiaChanged(boolean isOn) {
    change(it -> it.isAmnesiac = isOn);
  }

  /// An earlier name stays unless the event uses it again, or renames one of its nodes.
  void sidesNamed(JournalEvent.SidesNamed event, Set<String> nodes) {
    var earlier = Objects.requireNonNullElse(environment.sideNames(), Map.<String, String>of());
    var replaced = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    replaced.addAll(event.names().values());
    event.names().keySet().forEach(node -> replaced.add(earlier.getOrDefault(node, "")));
    var names = new TreeMap<>(event.names());
    for (var node : nodes) {
      var name = earlier.getOrDefault(node, "");
      names.putIfAbsent(node, replaced.contains(name) ? "" : name);
    }
    change(it -> it.sideNames = Collections.unmodifiableMap(names));
  }

  /// The new cluster reports its own discovery server, which it stops if the old one was stopped.
  void continued(GossipSettings gossip) {
    var discovery = environment.discovery();
    boolean isKept = discovery != null && (!discovery.isRunning() || discovery.newcomers() != null);
    change(it -> {
      it.discovery = isKept ? discovery : null;
      it.customGossip = gossip.equals(GossipSettings.DEFAULT) ? null : gossip;
    });
  }

  void discoveryStarted(JournalEvent.DiscoveryStarted event) {
    var before = environment.discovery();
    var contacts =
        before == null
            ? HashTreePMap.<String, DiscoverySnapshot.Contact>empty()
            : before.withoutRegistrations().contacts();
    changed(
        new DiscoverySnapshot(
            event.url(),
            event.isEmbedded(),
            true,
            event.note(),
            contacts,
            HashTreePSet.empty(),
            before == null ? null : before.newcomers()));
  }

  /// A node that is added to a cluster with a discovery server has no peers at first.
  void added(String node) {
    var discovery = environment.discovery();
    if (discovery != null) {
      changed(discovery.withNewcomers(discovery.withoutPeers().plus(node)));
    }
  }

  /// A newcomer has its peers once it has a link. The only node on a server's list gets none.
  ///
  /// @return whether there were newcomers
  boolean rewired(Set<Link> links) {
    var discovery = environment.discovery();
    if (discovery == null || discovery.newcomers() == null) {
      return false;
    }
    var admitted =
        links.isEmpty()
            ? discovery.withoutPeers().stream().filter(discovery::isRegistered)
            : links.stream().map(Link::from).distinct();
    changed(discovery.withNewcomers(discovery.withoutPeers().minusAll(admitted.toList())));
    return true;
  }

  void discoveryStopped() {
    var discovery = environment.discovery();
    if (discovery != null) {
      changed(discovery.withoutRegistrations().withRunning(false));
    }
  }

  /// Records the outcome of a discovery request, unless its node has stopped in the meantime.
  void contacted(JournalEvent.DiscoveryContacted event, @Nullable NodeSnapshot node, long atNanos) {
    var discovery = environment.discovery();
    if (discovery == null || node == null || !node.isRunning()) {
      return;
    }
    var before = discovery.contacts().get(event.node());
    boolean wasRegistered = before != null && before.isRegistered();
    boolean isRegistered =
        switch (event.request()) {
          case REGISTER, HEARTBEAT -> event.isOk();
          case PEERS -> wasRegistered;
          case DEREGISTER -> wasRegistered && !event.isOk();
        };
    changed(
        discovery.withContact(
            event.node(),
            new DiscoverySnapshot.Contact(
                event.request(), event.isOk(), event.detail(), atNanos, isRegistered)));
  }

  void listed(JournalEvent.DiscoveryListed event, boolean isExternal) {
    var discovery = environment.discovery();
    if (discovery != null && isExternal) {
      var before = discovery.listed();
      changed(
          discovery.withListed(
              event.isListed() ? before.plus(event.node()) : before.minus(event.node())));
    }
  }

  void ruleFailed(JournalEvent.RuleFailed event) {
    update(faults().failed(event.node(), event.reason()));
  }

  void mergeRefused(String node, RuleFaults.Refusal refusal) {
    update(faults().refused(node, refusal));
  }

  void stateChanged(String node) {
    if (environment.ruleFaults() != null) {
      update(faults().changed(node));
    }
  }

  private void dropFaults(String node) {
    if (environment.ruleFaults() != null) {
      update(faults().stopped(node));
    }
  }

  void crashed(String node, long atNanos) {
    dropFaults(node);
    var discovery = environment.discovery();
    var before = discovery == null ? null : discovery.contacts().get(node);
    if (discovery != null && before != null && before.isRegistered()) {
      changed(discovery.withContact(node, DiscoverySnapshot.Contact.ofCrash(atNanos)));
    }
  }

  void removed(String node, String title, long position) {
    dropFaults(node);
    if (NodeNames.isAddress(node) && !title.equals(node)) {
      var known = environment.departed();
      var all =
          (known == null ? TreePVector.<Environment.Departed>empty() : known)
              .plus(new Environment.Departed(node, title, position));
      change(it -> it.departed = all.size() > MAX_DEPARTED ? all.minus(0) : all);
    }
    var discovery = environment.discovery();
    if (discovery != null) {
      changed(
          discovery
              .withContacts(discovery.contacts().minus(node))
              .withListed(discovery.listed().minus(node))
              .withNewcomers(discovery.withoutPeers().minus(node)));
    }
  }

  private void changed(DiscoverySnapshot discovery) {
    change(it -> it.discovery = discovery);
  }

  private RuleFaults faults() {
    return Objects.requireNonNullElse(environment.ruleFaults(), RuleFaults.NONE);
  }

  void setManualSince(@Nullable Long position) {
    change(it -> it.manualSince = position);
  }

  private void update(RuleFaults faults) {
    change(it -> it.ruleFaults = faults);
  }

  private void change(Consumer<Draft> change) {
    var it = new Draft();
    change.accept(it);
    environment =
        new Environment(
            environment.isLogged(),
            it.isAmnesiac,
            it.discovery,
            environment.initialBug(),
            it.customGossip,
            it.departed,
            environment.ruleName(),
            it.ruleFaults,
            it.manualSince,
            environment.names(),
            it.sideNames);
  }

  /// The parts of the environment that events change.
  private final class Draft {
    boolean isAmnesiac = environment.isAmnesiac();
    @Nullable DiscoverySnapshot discovery = environment.discovery();
    @Nullable GossipSettings customGossip = environment.customGossip();
    @Nullable PVector<Environment.Departed> departed = environment.departed();
    @Nullable RuleFaults ruleFaults = environment.ruleFaults();
    @Nullable Long manualSince = environment.manualSince();
    @Nullable Map<String, String> sideNames = environment.sideNames();
  }
}
