package hearsay.ui.model.narration.claim;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.merge.Recovery;
import hearsay.journal.recent.ManualStep;
import hearsay.journal.recent.RecentEvents;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.Exchange;
import hearsay.journal.spread.LatestUpdates;
import hearsay.journal.spread.Spread;
import hearsay.ui.model.narration.claim.ClusterClaim.Down.Cause;
import java.util.List;
import java.util.Optional;

/// Everything that the `Status` is derived from: the journal up to the time shown, and the lesson.
///
/// @param arrival the delivery whose turn it is to be read
/// @param step the latest step of manual delivery, whose delivery is then the `arrival`
/// @param askedAt the journal position at which the latest lesson question opened, or 0
/// @param event the diagram's latest event, if it shows clocks, versions or empty boxes
/// @param exchange the latest exchange that the *Inside* stage took up; empty on other stages
/// @param isExchangeTold whether that exchange is still running or being read
/// @param recovery what the picture shows of a heal
public record StatusInput(
    ClusterSnapshot now,
    RecentEvents recent,
    List<Spread> updates,
    Optional<LatestUpdates.ExternalUpdates> external,
    Optional<Arrival> arrival,
    Optional<ManualStep> step,
    long askedAt,
    Audience audience,
    Optional<LabelledEvent> event,
    Optional<Exchange> exchange,
    boolean isExchangeTold,
    Recovery recovery) {
  /// Whether the paths that the latest updates took still exist, or an update is only in flight.
  public boolean isSpreadCurrent() {
    return recent.isUpdateNewer()
        || (updates.size() == 1
            && updates.getFirst().receipts().size() == 1
            && updates.getFirst().cost().inFlight() > 0
            && now.node(updates.getFirst().origin()).filter(node -> node.isDown()).isPresent());
  }

  /// Whether a node on the same side has a higher version.
  public boolean isBehindItsPeers(String node) {
    var own = now.node(node).orElseThrow().state().version();
    return now.groups().stream()
        .map(Group::members)
        .filter(members -> members.contains(node))
        .flatMap(members -> members.stream().flatMap(name -> now.node(name).stream()))
        .anyMatch(member -> member.state().version().compareTo(own) > 0);
  }

  /// The crash, failure or erasure that is the latest news.
  public Optional<ClusterClaim.Down> down() {
    return recent
        .nodeChange()
        .map(change ->
            switch (change) {
              case JournalEvent.NodeCrashed _ ->
                  new ClusterClaim.Down(recent.crashes(), Cause.CRASH);
              case JournalEvent.NodeFailed it ->
                  new ClusterClaim.Down(List.of(it.node()), Cause.FAILURE);
              case JournalEvent.DiskErased it ->
                  new ClusterClaim.Down(List.of(it.node()), Cause.ERASURE);
              case JournalEvent _ -> null;
            });
  }

  /// The restart that is the latest news.
  public Optional<JournalEvent.NodeStarted> restart() {
    return recent.nodeChange().orElse(null) instanceof JournalEvent.NodeStarted back
        ? Optional.of(back)
        : Optional.empty();
  }
}
