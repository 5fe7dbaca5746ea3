package hearsay.journal.snapshot;

import hearsay.node.Mistake;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/// What the nodes rely on besides each other.
///
/// @param isLogged whether they keep a log
/// @param isAmnesiac whether they come back from a crash under their old incarnation without their
///   history: broken on purpose
/// @param discovery the server they register with, null if there is none
/// @param begunWith the mistake that the cluster started with, null if none. What is broken now
///   [#mistake] tells
/// @param departed the names of foreign nodes that have left, by their addresses; null if none has
public record Environment(
    boolean isLogged,
    boolean isAmnesiac,
    @Nullable DiscoverySnapshot discovery,
    @Nullable Mistake begunWith,
    @Nullable PMap<String, String> departed) {
  public static final Environment NONE = new Environment(false, false, null, null);

  /// Nobody has left yet.
  public Environment(
      boolean isLogged,
      boolean isAmnesiac,
      @Nullable DiscoverySnapshot discovery,
      @Nullable Mistake begunWith) {
    this(isLogged, isAmnesiac, discovery, begunWith, null);
  }

  /// What a foreign node that has left was called; else the words themselves.
  String formerName(String address) {
    return departed == null ? address : departed.getOrDefault(address, address);
  }

  /// Which law the nodes break on purpose. Amnesia comes and goes while they run.
  public Mistake mistake() {
    if (isAmnesiac) {
      return Mistake.AMNESIA;
    }
    return begunWith == Mistake.AMNESIA
        ? Mistake.NONE
        : Objects.requireNonNullElse(begunWith, Mistake.NONE);
  }
}
