package hearsay.journal.merge;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NetworkChanges;
import hearsay.journal.event.OperationSet;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.PendingTie;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Finds the [Recovery] to show at any moment of one journal. It reads each entry once, and the
/// result does not depend on the moments asked for earlier. Not thread-safe.
///
/// A recovery begins with a heal between two sides. It outlasts updates and faults for as long as
/// the sides exchange their states. After that, any step ends it that is not a heal among its
/// nodes.
public final class MergeHistory {
  private static final Texts TEXTS = Texts.of(MergeHistory.class);

  /// The heal of the current recovery, by the first position at which it applies.
  private final NavigableMap<Long, Optional<Heal>> heals = new TreeMap<>();

  private final Journal journal;

  /// The position of the next entry to read.
  private long position;

  /// The furthest snapshot known, from which the next one is folded.
  private ClusterSnapshot near = ClusterSnapshot.EMPTY;

  /// The snapshot before the current step's first change of a link, or null if it has made none.
  private @Nullable ClusterSnapshot beforeStep;

  private boolean hasStepHealed;
  private boolean hasStepCrossedSides;

  /// Whether the recovery has been found to outlast the current step, and no state has changed
  /// since.
  private boolean outlastsStep;

  private @Nullable Inputs inputs;
  private Recovery recovery = Recovery.NONE;

  /// The only position for which `recovery` holds, or -1 if it holds for as long as its `inputs`
  /// do. Gossip between nodes that differ can end without a change of any state.
  private long onlyAt = -1;

  /// @param before the snapshot before the heal
  /// @param isUpdated whether an update has followed, which the sides do not explain
  /// @param crashed the node that has last crashed during the exchange, or empty
  private record Heal(ClusterSnapshot before, boolean isUpdated, String crashed) {}

  /// All that the result of a recovery depends on. Idle traffic changes none of it.
  private record Inputs(
      long since,
      List<Group> groups,
      List<StateHash> states,
      OperationSet lost,
      PendingTie tie,
      Locale language) {}

  public MergeHistory(Journal journal) {
    this.journal = journal;
  }

  /// Returns `known` if it reads this journal, and otherwise a new history.
  public static MergeHistory of(Journal journal, @Nullable MergeHistory known) {
    return known != null && known.journal.equals(journal) ? known : new MergeHistory(journal);
  }

  /// Returns what to show for a snapshot of the journal.
  public Recovery at(ClusterSnapshot now) {
    if (now.position() > position) {
      JournalPages.forward(journal, position, now.position()).forEach(this::read);
      near = now;
      var oldest = heals.floorKey(journal.begin());
      heals.headMap(oldest == null ? 0 : oldest).clear();
    }
    var heal = healAt(now.position()).orElse(null);
    if (heal == null) {
      return Recovery.NONE;
    }
    var next =
        new Inputs(
            Objects.requireNonNull(heals.floorKey(now.position())),
            now.groups(),
            now.nodes().values().stream().map(node -> node.state().hash()).toList(),
            now.operations().lineages().lost(),
            PendingTie.of(now),
            Language.current());
    if (!next.equals(inputs) || (onlyAt >= 0 && onlyAt != now.position())) {
      var sides = ShownSides.joined(heal.before(), now);
      inputs = next;
      onlyAt = sides.filter(ShownSides::differ).isPresent() ? now.position() : -1;
      recovery = recovery(heal, sides, now);
    }
    return recovery;
  }

  private Optional<Heal> healAt(long moment) {
    var heal = heals.floorEntry(moment);
    return heal == null ? Optional.empty() : heal.getValue();
  }

  private static Recovery recovery(Heal heal, Optional<ShownSides> sides, ClusterSnapshot now) {
    if (sides.filter(ShownSides::areExchanging).isPresent()) {
      return new Recovery(Optional.of(heal.before()), Optional.empty());
    }
    var table =
        Optional.of(heal)
            .filter(it -> !it.isUpdated() && it.crashed().isEmpty())
            .flatMap(it -> Merge.between(it.before(), now))
            .filter(Merge::isComplete)
            .map(MergeTable::of)
            .or(() -> note(heal, sides, now).map(MergeTable::ofNote));
    return new Recovery(Optional.empty(), table);
  }

  private static Optional<String> note(Heal heal, Optional<ShownSides> sides, ClusterSnapshot now) {
    if (!heal.crashed().isEmpty()) {
      return Optional.of(TEXTS.get("note.crashed", now.names().name(heal.crashed())));
    }
    return sides
        .filter(it -> it.differ() && it.hasGossipEnded())
        .map(_ -> TEXTS.get("note.different"));
  }

  private void read(JournalEntry entry) {
    var isAfterGap = entry.position() > position;
    position = entry.position() + 1;
    if (isAfterGap || changesShape(entry.event())) {
      endRecovery();
      endStep();
      return;
    }
    switch (entry.event()) {
      case JournalEvent.LinkFaultsChanged(var link, var faults) when !faults.isSevered() ->
          opened(link, entry.position());
      case JournalEvent.FrameDelivered it when it.reception() == Reception.CHANGED ->
          outlastsStep = false;
      // A burst of updates must not cost a snapshot each.
      case JournalEvent.OperationsApplied _
          when healAt(position).filter(Heal::isUpdated).isPresent() ->
          endStep();
      case JournalEvent.OperationsApplied _ ->
          interrupted(it -> new Heal(it.before(), true, it.crashed()));
      case JournalEvent.NodeCrashed(var node) ->
          interrupted(it -> new Heal(it.before(), it.isUpdated(), node));
      case JournalEvent.NodeFailed(var node, _) ->
          interrupted(it -> new Heal(it.before(), it.isUpdated(), node));
      case JournalEvent.Stepped(_, long begin) -> stepped(begin);
      case JournalEvent.ActorRenewed _ -> interrupted(it -> it);
      case JournalEvent event when NetworkChanges.include(event) -> interrupted(it -> it);
      case JournalEvent _ -> {}
    }
  }

  private static boolean changesShape(JournalEvent event) {
    return event instanceof JournalEvent.ClusterStarted
        || event instanceof JournalEvent.TopologyChanged
        || event instanceof JournalEvent.NodeRemoved;
  }

  /// A step has many events, so all are judged by the moment before the first.
  private void interrupted(UnaryOperator<Heal> change) {
    var heal = healAt(position).orElse(null);
    var outlasts = heal != null && (outlastsStep || isExchanging(snapshotAt(position - 1)));
    endStep();
    outlastsStep = outlasts;
    if (heal == null || !outlasts) {
      endRecovery();
    } else if (!change.apply(heal).equals(heal)) {
      heals.put(position, Optional.of(change.apply(heal)));
    }
  }

  /// A step heals its links one event at a time, so all are judged by the moment before the first.
  private void opened(Link link, long at) {
    if (hasStepCrossedSides) {
      return;
    }
    var before = beforeStep == null ? snapshotAt(at) : beforeStep;
    beforeStep = before;
    if (before.link(link).filter(it -> !it.isPassable()).isEmpty()) {
      return;
    }
    hasStepHealed = true;
    hasStepCrossedSides =
        before.groups().stream()
                .filter(side -> leaves(link, side) || leaves(link.reversed(), side))
                .count()
            == 2;
    if (hasStepCrossedSides && !isExchanging(before)) {
      heals.put(position, Optional.of(new Heal(before, false, "")));
    }
  }

  private static boolean leaves(Link link, Group side) {
    return side.members().contains(link.from()) && !side.members().contains(link.to());
  }

  /// A step follows its effects, so it keeps the recovery that one of them has completed.
  private void stepped(long begin) {
    if (healAt(position).filter(it -> it.before().position() < begin).isPresent()
        && !hasStepHealed
        && !outlastsStep
        && !isExchanging(snapshotAt(Math.max(begin, journal.begin())))) {
      endRecovery();
    }
    endStep();
  }

  private boolean isExchanging(ClusterSnapshot now) {
    return healAt(position)
        .flatMap(heal -> ShownSides.joined(heal.before(), now))
        .filter(ShownSides::areExchanging)
        .isPresent();
  }

  private void endRecovery() {
    if (healAt(position).isPresent()) {
      heals.put(position, Optional.empty());
    }
  }

  private void endStep() {
    beforeStep = null;
    hasStepHealed = false;
    hasStepCrossedSides = false;
    outlastsStep = false;
  }

  private ClusterSnapshot snapshotAt(long moment) {
    near = journal.snapshotAt(moment, near);
    return near;
  }
}
