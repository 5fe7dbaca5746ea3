package hearsay.ui.model.narration.counter;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.peer.Reception;
import hearsay.engine.protocol.Message;
import hearsay.journal.description.Entry;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.JournalEvent.FrameDelivered;
import hearsay.journal.event.NodeNames;
import hearsay.journal.merge.MergeTable;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.verdict.Verdict;
import hearsay.journal.verdict.VersionTie;
import hearsay.ui.model.narration.claim.RuleValue;
import hearsay.ui.model.narration.claim.UpdateSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Spells out the arithmetic of a counter's merge, with the figures that the node cards show.
public final class MergeText {
  private static final Texts TEXTS = Texts.of(MergeText.class);

  /// The maximum number of `max` terms in one line.
  private static final int MAX_TERMS = 2;

  private MergeText() {}

  /// One term of a merge: a replica's `own` count for an entry, and the count that it `received`.
  private record Maximum(Entry entry, boolean isDecrements, long own, long received) {
    String text() {
      // Digit grouping would make the comma between the arguments ambiguous.
      var formula = "max(" + own + ", " + received + ") = " + Math.max(own, received);
      return TEXTS.get(
          isDecrements ? "merge.decrements" : "merge.increments", entry.label(), formula);
    }
  }

  /// Lists the first few terms, and counts the others.
  static String listed(List<String> terms) {
    var first = String.join("; ", terms.subList(0, Math.min(MAX_TERMS, terms.size())));
    return terms.size() > MAX_TERMS
        ? TEXTS.get("merge.more", first, terms.size() - MAX_TERMS)
        : first;
  }

  /// Returns the nodes that [#listed] names, given the owner of each term.
  static List<String> named(Stream<String> owners) {
    return owners.limit(MAX_TERMS).filter(it -> !it.isEmpty()).distinct().toList();
  }

  /// Returns the sum in a heal's table once all nodes agree on it. For a versioned counter that has
  /// lost updates, names the version that won instead, if one did.
  static Optional<String> headline(MergeTable table, ClusterSnapshot now) {
    if (table.result().isEmpty()
        || now.groups().size() != 1
        || !hasCorrectMerge(now)
        || !now.isAgreed()) {
      return Optional.empty();
    }
    var state = now.running().getFirst().state();
    return switch (state) {
      case PnCounter counter -> Optional.of(merged(table, counter, now));
      case VersionedCounter _ ->
          Verdict.shown(now) instanceof Verdict.AgreeButWrong && VersionTie.of(now).isEmpty()
              ? Optional.of(TEXTS.get("merge.won", state.version().toString()))
              : Optional.empty();
      case CartState _, CustomCounterState _ -> Optional.empty();
    };
  }

  private static String merged(MergeTable table, PnCounter state, ClusterSnapshot now) {
    var merged = TEXTS.get(table.columns().size() > 1 ? "merge.sum" : "merge.single", table.sum());
    var updates = now.operations();
    var isComplete =
        now.external().isAllLocal()
            && state.value().equals(updates.value())
            && state.version().equals(updates.increments().add(updates.decrements()));
    var hasUnconfirmed =
        now.requests().unknown() + now.requests().pending() > 0
            && !now.confirmedState().history().covers(state);
    return isComplete
        ? TEXTS.get(hasUnconfirmed ? "merge.unconfirmed" : "merge.complete", merged)
        : merged;
  }

  /// Explains what a delivered message did to its receiver. The result is empty if nothing was
  /// merged, as with a digest, or if an injected bug has replaced the merge rule.
  public static Optional<UpdateSummary> narrate(
      FrameDelivered delivery, Message message, ClusterSnapshot now) {
    if (!hasCorrectMerge(now)) {
      return Optional.empty();
    }
    var receiver = UpdateSummary.names(List.of(delivery.link().to()), now);
    var isChange = delivery.reception() == Reception.CHANGED;
    if (isChange && !delivery.before().rule().type().hasHistory()) {
      return Optional.of(
          UpdateSummary.sentence(
              "merge.overwrite", receiver, pair(delivery.before()), pair(delivery.after())));
    }
    var before = delivery.before().history();
    var carried = PnOperations.carried(message);
    var isPlainMerge = isChange || delivery.reception() == Reception.KNEW;
    if (carried.isEmpty() || !isPlainMerge || !before.merge(carried).equals(delivery.after())) {
      return Optional.empty();
    }
    var terms = new ArrayList<Maximum>();
    for (var entry : Replicas.of(now).entries(carried)) {
      terms.addAll(terms(entry, before.tally(entry.actor()), isChange));
    }
    var all = listed(terms.stream().map(Maximum::text).toList());
    var owners = named(terms.stream().map(it -> it.entry().actor().name()));
    return terms.isEmpty()
        ? Optional.empty()
        : Optional.of(
            UpdateSummary.sentence(
                isChange ? "merge.changed" : "merge.redundant",
                receiver,
                new UpdateSummary(all, owners)));
  }

  private static boolean hasCorrectMerge(ClusterSnapshot now) {
    return !now.environment().bug().affectsMerge() && !now.isTraced();
  }

  /// Increments and decrements are merged separately, so each gets its own term.
  private static List<Maximum> terms(Entry sent, Tally own, boolean isChangesOnly) {
    var floor = isChangesOnly ? own : Tally.ZERO;
    var terms = new ArrayList<Maximum>();
    if (sent.increments() > floor.increments()) {
      terms.add(new Maximum(sent, false, own.increments(), sent.increments()));
    }
    if (sent.decrements() > floor.decrements()) {
      terms.add(new Maximum(sent, true, own.decrements(), sent.decrements()));
    }
    return terms;
  }

  private static String pair(ReplicaState state) {
    return TEXTS.get(
        "merge.pair", state.version().toString(), NodeNames.number(RuleValue.number(state)));
  }
}
