package hearsay.journal.snapshot;

import hearsay.base.text.Detail;
import hearsay.journal.event.JournalEvent;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/// The state of the discovery server, inferred from the nodes' requests.
///
/// @param isEmbedded whether the server runs in this process
/// @param isRunning false only for an embedded server that was stopped
/// @param note a notice for the user; may be empty
/// @param contacts the latest request of each local node
/// @param listed the external nodes in the server's latest peer list
/// @param newcomers the local nodes that were added later and have no peer list yet, including
///   crashed ones; null if there are none
public record DiscoverySnapshot(
    String url,
    boolean isEmbedded,
    boolean isRunning,
    Detail note,
    PMap<String, Contact> contacts,
    PSet<String> listed,
    @Nullable PSet<String> newcomers) {
  private static final Duration MIN_LIFETIME = Duration.ofSeconds(10);
  private static final Duration LIFETIME_PER_NODE = Duration.ofMillis(60);

  public DiscoverySnapshot {
    newcomers = newcomers == null || newcomers.isEmpty() ? null : newcomers;
  }

  /// Returns how long an embedded server keeps an entry without a heartbeat, in real time. It grows
  /// with the nodes that the cluster starts with, which limits them to about 50 heartbeats a
  /// second.
  public static Duration lifetime(int firstNodes) {
    return Collections.max(List.of(MIN_LIFETIME, LIFETIME_PER_NODE.multipliedBy(firstNodes)));
  }

  /// Returns [#newcomers], or an empty set.
  public PSet<String> withoutPeers() {
    return newcomers == null ? HashTreePSet.empty() : newcomers;
  }

  public Set<String> registeredNodes() {
    var own = contacts.keySet().stream().filter(this::isRegistered);
    return Stream.concat(own, listed.stream()).collect(Collectors.toUnmodifiableSet());
  }

  /// Whether the discovery server is external and every running node's latest request to it failed.
  public boolean isUnreachable() {
    return !isEmbedded
        && contacts.values().stream().noneMatch(Contact::isOk)
        && !contacts.values().stream().allMatch(Contact::isCrash);
  }

  public boolean isRegistered(String own) {
    var contact = contacts.get(own);
    return contact != null && contact.isRegistered();
  }

  public DiscoverySnapshot withRunning(boolean runs) {
    return new DiscoverySnapshot(url, isEmbedded, runs, note, contacts, listed, newcomers);
  }

  public DiscoverySnapshot withContact(String node, Contact contact) {
    return withContacts(contacts.plus(node, contact));
  }

  public DiscoverySnapshot withContacts(PMap<String, Contact> changed) {
    return new DiscoverySnapshot(url, isEmbedded, isRunning, note, changed, listed, newcomers);
  }

  public DiscoverySnapshot withListed(PSet<String> names) {
    return new DiscoverySnapshot(url, isEmbedded, isRunning, note, contacts, names, newcomers);
  }

  public DiscoverySnapshot withNewcomers(PSet<String> names) {
    return new DiscoverySnapshot(url, isEmbedded, isRunning, note, contacts, listed, names);
  }

  public DiscoverySnapshot withoutRegistrations() {
    var unknown = new HashMap<String, Contact>();
    contacts.forEach((node, contact) -> unknown.put(node, contact.unregistered()));
    return withContacts(HashTreePMap.from(unknown)).withListed(HashTreePSet.empty());
  }

  /// The outcome of a node's latest discovery request, at cluster time `atNanos`.
  public record Contact(
      JournalEvent.DiscoveryRequest request,
      boolean isOk,
      Detail detail,
      long atNanos,
      boolean isRegistered) {
    private static final Detail LAPSES = Detail.of("discovery.crashed");

    /// Returns a placeholder contact for a crashed node. The node's registration will later expire.
    public static Contact ofCrash(long atNanos) {
      return new Contact(JournalEvent.DiscoveryRequest.HEARTBEAT, false, LAPSES, atNanos, false);
    }

    private boolean isCrash() {
      return detail.equals(LAPSES);
    }

    Contact unregistered() {
      return new Contact(request, isOk, detail, atNanos, false);
    }
  }
}
