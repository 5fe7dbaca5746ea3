package hearsay.ui.model.narration;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.StatusInput;
import java.util.Collections;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Leads a new user from the first convergence to a healed partition. A hint ends for good once the
/// user has done what it asks, in whatever order. Application thread only.
public final class FirstHints {
  private static final Texts TEXTS = Texts.of(FirstHints.class);

  /// The largest cluster whose links and buttons are all easy to click.
  private static final int MAX_NODES = 12;

  /// The settings file stores the lower-case names.
  private enum Hint {
    CUT,
    DETOUR,
    RECONNECT,
    PARTITION,
    DIVERGE,
    HEAL;

    final String id = name().toLowerCase(Locale.ROOT);
  }

  private final Set<String> followed;
  private final ReadOnlyObjectWrapper<Optional<Phrase>> due =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<Boolean> splitDue = new ReadOnlyObjectWrapper<>(false);

  /// @param followed the IDs of the hints that have ended, to which this object adds
  public FirstHints(Set<String> followed) {
    this.followed = followed;
  }

  public ReadOnlyObjectProperty<Optional<Phrase>> dueProperty() {
    return due.getReadOnlyProperty();
  }

  /// Whether an update has converged, and the user has yet to cut anything.
  public ReadOnlyObjectProperty<Boolean> splitDueProperty() {
    return splitDue.getReadOnlyProperty();
  }

  /// Whether a cluster is too large for its links to be seen and clicked one by one.
  public static boolean isCrowd(int nodes) {
    return nodes > MAX_NODES;
  }

  /// Follows a new status.
  ///
  /// @param isOwnRun whether the steps are the user's own, and not those of a story or a lesson
  public void accept(StatusInput situation, Status status, boolean isOwnRun) {
    var now = situation.now();
    var isOver = isFollowed(Hint.CUT) && isFollowed(Hint.HEAL);
    var kind = status.headline().kind();
    var hint = Optional.<Phrase>empty();
    if (!isOver && isOwnRun && situation.audience().isFree()) {
      noteProgress(situation);
      if (isPlainCounter(now)) {
        hint = isCrowd(now.nodes().size()) ? nextInCrowd(now, kind) : next(now, kind);
      }
    }
    StatusFollower.setIfChanged(due, hint);
    StatusFollower.setIfChanged(
        splitDue,
        hint.isPresent()
            && kind == Kind.CONVERGED
            && !now.operations().acknowledged().isEmpty()
            && !isFollowed(Hint.CUT)
            && !isFollowed(Hint.PARTITION));
  }

  private void noteProgress(StatusInput situation) {
    var now = situation.now();
    var isSplit = now.groups().size() > 1;
    // A crowd has too many links to search in every frame, and no hint about single ones.
    long cuts = isCrowd(now.nodes().size()) && !isSplit ? 0 : cutsUpToTwo(now);
    endIf(Hint.CUT, cuts == 1 || (cuts > 1 && !isSplit));
    endIf(Hint.DETOUR, cuts > 0 && (isSplit || situation.recent().isUpdateNewer()));
    endIf(Hint.RECONNECT, isFollowed(Hint.DETOUR) && (cuts == 0 || isSplit));
    endIf(Hint.PARTITION, cuts > 0 && isSplit);
    var isTwoWay = now.groups().stream().allMatch(it -> it.reachableFrom().isEmpty());
    var staysApart = isSplit && ((isTwoWay && situation.recent().isUpdateNewer()) || isAtRest(now));
    endIf(Hint.DIVERGE, cuts > 0 && staysApart && !now.isAgreed());
    endIf(Hint.HEAL, isFollowed(Hint.DIVERGE) && !isSplit && situation.recovery().exists());
  }

  private static long cutsUpToTwo(ClusterSnapshot now) {
    return now.links().values().stream()
        .filter(it -> it.faults().isSevered())
        .map(it -> it.link().undirected())
        .distinct()
        .limit(2)
        .count();
  }

  /// Whether the cluster would behave as the hints promise.
  private static boolean isPlainCounter(ClusterSnapshot now) {
    return now.rule().isStateBasedCounter()
        && now.consistency().isEventual()
        && now.environment().bug() == InjectedBug.NONE
        && !now.isManual()
        && !now.rounds().isOn()
        && !now.links().isEmpty()
        && now.nodes().values().stream().allMatch(NodeSnapshot::isRunning);
  }

  private Optional<Phrase> next(ClusterSnapshot now, Kind kind) {
    // A node's first update floods. A later one follows its broadcast tree, and may wait at a cut.
    var unusedFirst =
        Comparator.comparing((String node) -> hasUpdated(node, now)).thenComparing(NodeNames.ORDER);
    var cutEnd = now.cutLinks().stream().map(Link::from).min(unusedFirst);
    if (kind == Kind.PARTITIONED && cutEnd.isPresent() && isAtRest(now)) {
      // In a one-way partition, only an update on the receiving side stays there.
      var side =
          Collections.max(now.groups(), Comparator.comparingInt(it -> it.reachableFrom().size()));
      return offer(Hint.DIVERGE, Collections.min(side.members(), unusedFirst))
          .or(() -> offer(Hint.HEAL));
    }
    return kind != Kind.CONVERGED
        ? Optional.empty()
        : offer(Hint.CUT)
            .or(() -> cutEnd.flatMap(node -> offer(Hint.DETOUR, node)))
            // A cut inside one half would split the cluster into three.
            .or(() -> cutEnd.flatMap(_ -> offer(Hint.RECONNECT)))
            .or(() -> offer(Hint.PARTITION));
  }

  /// A crowd's hints name no link and no node, which would be hard to find.
  private Optional<Phrase> nextInCrowd(ClusterSnapshot now, Kind kind) {
    if (kind == Kind.PARTITIONED && isFollowed(Hint.PARTITION) && !isFollowed(Hint.HEAL)) {
      return isAtRest(now) ? offerCrowd(Hint.DIVERGE).or(() -> offer(Hint.HEAL)) : Optional.empty();
    }
    return kind == Kind.CONVERGED ? offerCrowd(Hint.PARTITION) : Optional.empty();
  }

  private Optional<Phrase> offerCrowd(Hint hint) {
    return offer(hint).map(_ -> TEXTS.phrase("invite.crowd." + hint.id));
  }

  private static boolean hasUpdated(String node, ClusterSnapshot now) {
    return now.operations().acknowledged().keySet().stream().anyMatch(it -> it.name().equals(node));
  }

  /// Whether the updates have spread as far as the partition lets them.
  private static boolean isAtRest(ClusterSnapshot now) {
    return now.groups().stream().allMatch(side -> isAgreed(side, now))
        && now.flights().values().stream().noneMatch(now::wouldChangeReceiver);
  }

  private static boolean isAgreed(Group side, ClusterSnapshot now) {
    return side.members().stream()
            .flatMap(name -> now.node(name).stream())
            .map(NodeSnapshot::shownHash)
            .distinct()
            .count()
        == 1;
  }

  private Optional<Phrase> offer(Hint hint, Object... arguments) {
    return isFollowed(hint)
        ? Optional.empty()
        : Optional.of(TEXTS.phrase("invite." + hint.id, arguments));
  }

  private boolean isFollowed(Hint hint) {
    return followed.contains(hint.id);
  }

  private void endIf(Hint hint, boolean isDone) {
    if (isDone) {
      followed.add(hint.id);
    }
  }
}
