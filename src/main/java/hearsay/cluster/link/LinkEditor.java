package hearsay.cluster.link;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.CommandLock;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.net.transport.FrameId;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Undoable commands that change link faults or messages in flight. Undo never reverts updates that
/// nodes have already received. Thread-safe.
public final class LinkEditor {
  /// The result of an undo or redo.
  ///
  /// @param isTooLate whether the attempt failed because the affected message or its link is gone
  public record UndoResult(String caption, boolean isTooLate) {}

  /// What has happened since a step and cannot be undone.
  public enum Since {
    NOTHING,
    /// A change of the nodes, the topology or the consistency level, but no update.
    SETUP,
    UPDATE
  }

  private static final Texts TEXTS = Texts.of(LinkEditor.class);

  private final CommandLock commands;
  private final LinkTable links;
  private final LinkHistory history;

  /// The links of earlier topologies since the last edit. Such a link returns as it was, so that
  /// switching back to a topology restores it exactly.
  private final Set<Link> earlier = new HashSet<>();

  private volatile boolean keepsPartitions = true;

  /// Creates an editor with its own lock, for a cluster in which nothing else changes link faults.
  public LinkEditor(LinkTable links, Journal journal) {
    this(new CommandLock(() -> {}), links, journal);
  }

  public LinkEditor(CommandLock commands, LinkTable links, Journal journal) {
    this.commands = commands;
    this.links = links;
    history = new LinkHistory(journal::latest);
  }

  /// Takes over the links of the earlier topologies of a run that this cluster continues.
  public void continueAfter(Set<Link> earlierLinks) {
    earlier.addAll(earlierLinks);
  }

  /// Gives new links no faults, as in a simulation, even if they bridge a partition.
  public void letNewLinksBridge() {
    keepsPartitions = false;
  }

  /// Returns the cuts that the new links of topology `next` need so that they bridge no partition.
  /// The caller must apply them. They become part of the undo step that separated the sides.
  public Map<Link, LinkFaults> extendPartition(Set<Link> next) {
    return commands.call(
        () -> keepsPartitions && !links.faultyLinks().isEmpty() ? extend(next) : Map.of());
  }

  private Map<Link, LinkFaults> extend(Set<Link> next) {
    var local =
        links.links().stream()
            .filter(link -> !NodeNames.isAddress(link.from()) && !NodeNames.isAddress(link.to()))
            .toList();
    if (local.isEmpty()) {
      return Map.of();
    }
    earlier.addAll(local);
    var sides = new Sides(local, link -> isPassable(links.faults(link)));
    sides.admit(next);
    var dormant = links.dormant();
    var cuts =
        each(
            next.stream()
                .filter(link -> !earlier.contains(link) && sides.crossing(link).isPresent())
                .toList(),
            link -> dormant.getOrDefault(link, LinkFaults.NONE).withSevered(true));
    var rest = new HashMap<>(cuts);
    history.amend(
        step -> step instanceof LinkStep.FaultsSet set ? extended(set, rest, sides) : step);
    return cuts;
  }

  /// Moves into a step those of `cuts` that lie between sides which the step separated.
  private static LinkStep extended(
      LinkStep.FaultsSet step, Map<Link, LinkFaults> cuts, Sides sides) {
    if (cuts.isEmpty()) {
      return step;
    }
    var separated =
        step.after().entrySet().stream()
            .filter(change -> !isPassable(change.getValue()))
            .map(Map.Entry::getKey)
            .filter(link -> isPassable(step.before().getOrDefault(link, LinkFaults.NONE)))
            .flatMap(link -> sides.crossing(link).stream())
            .collect(Collectors.toSet());
    var before = new HashMap<>(step.before());
    var after = new HashMap<>(step.after());
    for (var cut : Map.copyOf(cuts).entrySet()) {
      if (sides.crossing(cut.getKey()).filter(separated::contains).isPresent()) {
        before.putIfAbsent(cut.getKey(), cut.getValue().withSevered(false));
        after.put(cut.getKey(), cut.getValue());
        cuts.remove(cut.getKey());
      }
    }
    return new LinkStep.FaultsSet(step.caption(), before, after);
  }

  private static boolean isPassable(LinkFaults faults) {
    return !faults.isSevered() && faults.loss() < 1;
  }

  /// Sets the faults of directed links and records one undo step if anything changed. The sockets
  /// of cut links are closed before this method returns. Healed links reconnect immediately.
  public void setFaults(Map<Link, LinkFaults> faults, String caption) {
    commands.run(() -> set(faults, caption));
  }

  private void set(Map<Link, LinkFaults> after, String caption) {
    links.require(after);
    var changed = new LinkedHashMap<Link, LinkFaults>();
    var before = new LinkedHashMap<Link, LinkFaults>();
    after.forEach(
        (link, wanted) -> {
          var faults = link.supportedFaults(wanted);
          if (!links.faults(link).equals(faults)) {
            changed.put(link, faults);
            before.put(link, links.faults(link));
          }
        });
    if (!changed.isEmpty()) {
      // This step also clears the faults of links outside the topology. Undo restores them.
      var hidden = links.dormant();
      before.putAll(hidden);
      hidden.keySet().forEach(link -> changed.put(link, LinkFaults.NONE));
      history.add(new LinkStep.FaultsSet(caption, before, changed));
      apply(changed);
    }
  }

  /// Cuts the directed links and keeps their other faults.
  public void sever(Set<Link> severed, String caption) {
    commands.run(() -> set(each(severed, link -> links.faults(link).withSevered(true)), caption));
  }

  /// Cuts the links of a partition, including links that external nodes could open later.
  public void sever(Partitions.Cut cut) {
    commands.run(() -> cutAlong(cut));
  }

  private void cutAlong(Partitions.Cut cut) {
    var all = new HashSet<>(cut.links());
    all.addAll(links.addPotentialLinks(cut.rule()));
    set(each(all, link -> links.faults(link).withSevered(true)), cut.caption());
  }

  /// Clears all faults of the directed links.
  public void heal(Set<Link> healed, String caption) {
    commands.run(() -> set(each(healed, link -> LinkFaults.NONE), caption));
  }

  public void healAll() {
    commands.run(
        () -> set(each(links.faultyLinks(), link -> LinkFaults.NONE), TEXTS.get("healed.all")));
  }

  /// Cuts every link between different groups of local or external nodes. Nodes that are not in
  /// `groups` form one additional group.
  public void partition(List<Set<String>> groups, String caption) {
    groups.forEach(group -> group.forEach(links::requireNode));
    commands.run(() -> cutAlong(Partitions.between(groups, links.links(), caption)));
  }

  private static Map<Link, LinkFaults> each(
      Collection<Link> links, Function<Link, LinkFaults> faults) {
    return links.stream().collect(Collectors.toMap(link -> link, faults));
  }

  /// Drops a message in flight to a local node. Undoing the drop resends the message.
  ///
  /// @return false if the message was no longer in flight
  public boolean dropFrame(FrameKey frame) {
    return commands.call(
        () -> step(frame, FrameHandle::drop, "dropped", LinkStep.FrameDropped::new));
  }

  /// Duplicates a delayed message. Undo drops the copy if it has not arrived yet.
  ///
  /// @return false if the message was no longer in flight
  public boolean duplicateFrame(FrameKey frame) {
    return commands.call(
        () -> step(frame, FrameHandle::resend, "duplicated", LinkStep.FrameDuplicated::new));
  }

  private boolean step(
      FrameKey key,
      Predicate<FrameHandle> action,
      String done,
      BiFunction<String, FrameHandle, LinkStep> step) {
    var id = new FrameId(key.connection(), key.ordinal(), key.copy());
    var frame = links.held(id).filter(action);
    frame.ifPresent(stepped -> history.add(step.apply(TEXTS.get(done, stepped.text()), stepped)));
    return frame.isPresent();
  }

  /// Runs an action. If it records no undo step, an empty step is added, so that two clusters being
  /// compared keep the same number of undo steps. No other link edit may run concurrently.
  public <T> T asOneStep(String caption, Supplier<T> action) {
    var before = history.added();
    try {
      return action.get();
    } finally {
      if (history.added() == before) {
        history.add(new LinkStep.FaultsSet(caption, Map.of(), Map.of()));
      }
    }
  }

  /// Copies the undo history to a new cluster that has the same links as this one.
  public void copyHistoryTo(LinkEditor successor) {
    history.copyTo(successor.history);
    links.dormant().forEach(successor.links::setDormant);
  }

  public Optional<UndoResult> undo() {
    return commands.call(() -> history.undo().map(this::revert));
  }

  private UndoResult revert(LinkStep step) {
    return switch (step) {
      case LinkStep.FaultsSet(var caption, var before, _) -> restored(caption, before);
      case LinkStep.FrameDropped(var caption, var frame) -> result(caption, frame.resend());
      case LinkStep.FrameDuplicated(var caption, var copy) -> result(caption, copy.drop());
      case LinkStep.Expired(var caption) -> result(caption, false);
    };
  }

  public Optional<UndoResult> redo() {
    return commands.call(() -> history.redo().map(this::repeat));
  }

  private UndoResult repeat(LinkStep step) {
    return switch (step) {
      case LinkStep.FaultsSet(var caption, _, var after) -> restored(caption, after);
      case LinkStep.FrameDropped(var caption, var frame) -> result(caption, frame.drop());
      case LinkStep.FrameDuplicated(var caption, var copy) -> result(caption, copy.resend());
      case LinkStep.Expired(var caption) -> result(caption, false);
    };
  }

  private UndoResult restored(String caption, Map<Link, LinkFaults> faults) {
    apply(faults);
    return new UndoResult(caption, false);
  }

  private void apply(Map<Link, LinkFaults> faults) {
    earlier.clear();
    var present = new LinkedHashMap<>(faults);
    present.keySet().retainAll(links.links());
    links.apply(present);
    faults.forEach(
        (link, its) -> {
          if (!present.containsKey(link)) {
            links.setDormant(link, its);
          }
        });
  }

  private static UndoResult result(String caption, boolean isDone) {
    return new UndoResult(caption, !isDone);
  }

  /// Returns the caption of the next step to undo, without taking the `CommandLock`.
  public Optional<String> undoable() {
    return history.undoable();
  }

  /// Returns what has happened since the next step to undo, or since the start if there is none.
  public Since sinceUndoable() {
    return history.sinceUndoable();
  }

  /// Returns what has happened since the next step to redo was undone.
  public Since sinceRedoable() {
    return history.sinceRedoable();
  }

  /// Returns the caption of the next step to redo, without taking the `CommandLock`.
  public Optional<String> redoable() {
    return history.redoable();
  }
}
