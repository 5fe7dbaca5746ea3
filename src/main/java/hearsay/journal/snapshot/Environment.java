package hearsay.journal.snapshot;

import hearsay.base.text.ProcessNames;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.PVector;

/// The cluster's configuration and supporting services.
///
/// @param isLogged whether the nodes have write-ahead logs
/// @param isAmnesiac whether the amnesia bug is active
/// @param initialBug the bug injected at the start, or null; [#bug] returns the current bug
/// @param customGossip null for the default gossip settings
/// @param departed external nodes that have left, oldest first, or null if there are none
/// @param ruleName the name of a custom rule, and null for a built-in one
/// @param ruleFaults null until a custom rule first fails
/// @param manualSince the journal position at which manual delivery began, or null while delivery
///   is automatic
/// @param names what figures call n1, n2 and so on, or null
/// @param sideNames the name that a split last gave to each node's side, or null if no split has
///   named one. It is empty for a node of another side, and missing for one that joined later.
public record Environment(
    boolean isLogged,
    boolean isAmnesiac,
    @Nullable DiscoverySnapshot discovery,
    @Nullable InjectedBug initialBug,
    @Nullable GossipSettings customGossip,
    @Nullable PVector<Departed> departed,
    @Nullable String ruleName,
    @Nullable RuleFaults ruleFaults,
    @Nullable Long manualSince,
    @Nullable List<String> names,
    @Nullable Map<String, String> sideNames) {
  public static final Environment NONE =
      new Environment(false, false, null, null, null, null, null, null, null, null, null);

  public static Environment of(JournalEvent.ClusterStarted start) {
    return new Environment(
        start.isLogged(),
        false,
        null,
        start.bug(),
        start.customGossip(),
        null,
        start.ruleName(),
        null,
        null,
        start.names(),
        null);
  }

  /// An external node that left at the given journal position. Another node may reuse the address.
  public record Departed(String address, String name, long position) {}

  List<Departed> departedFrom(String address) {
    return departed == null
        ? List.of()
        : departed.stream().filter(node -> node.address().equals(address)).toList();
  }

  Environment withNames(List<String> other) {
    return new Environment(
        isLogged,
        isAmnesiac,
        discovery,
        initialBug,
        customGossip,
        departed,
        ruleName,
        ruleFaults,
        manualSince,
        other.isEmpty() ? null : List.copyOf(other),
        sideNames);
  }

  ProcessNames processNames() {
    return names == null ? ProcessNames.NONE : new ProcessNames(names);
  }

  /// Whether a node has stopped, and has a log to restart from.
  public boolean isRecoverable(NodeSnapshot node) {
    return isLogged && node.isDown() && !node.isErased();
  }

  /// Returns the active injected bug. Only the amnesia bug can be toggled while the cluster runs.
  public InjectedBug bug() {
    if (isAmnesiac) {
      return InjectedBug.AMNESIA;
    }
    return initialBug == InjectedBug.AMNESIA
        ? InjectedBug.NONE
        : Objects.requireNonNullElse(initialBug, InjectedBug.NONE);
  }

  public GossipSettings gossip() {
    return Objects.requireNonNullElse(customGossip, GossipSettings.DEFAULT);
  }
}
