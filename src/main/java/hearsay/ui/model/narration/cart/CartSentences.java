package hearsay.ui.model.narration.cart;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Update;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.stream.Collectors;

/// Words [CartReason]s with the replica labels, vectors and dots that the cards show.
public final class CartSentences {
  private static final Texts CART = Texts.of(CartSentences.class, "cart");

  /// The length up to which further sentences join the first one in the status bar.
  private static final int MAX_LINE_CHARACTERS = 116;

  /// The most entries with which a vector still spells out its zeros.
  private static final int MAX_ALIGNED_ENTRIES = 4;

  private final Replicas replicas;

  public CartSentences(ClusterSnapshot now) {
    replicas = Replicas.of(now);
  }

  /// Joins as many reasons as fit in the status bar, and at least one.
  public String line(List<CartReason> reasons) {
    var line = new StringBuilder(sentence(reasons.getFirst()));
    for (var reason : reasons.subList(1, reasons.size())) {
      var next = " " + sentence(reason);
      if (line.length() + next.length() > MAX_LINE_CHARACTERS) {
        break;
      }
      line.append(next);
    }
    return line.toString();
  }

  public String sentence(CartReason reason) {
    return switch (reason) {
      case CartReason.Latest(var stamp) ->
          CART.get("latest", replicas.label(stamp.writer()), CartNames.time(stamp.timeMillis()));
      case CartReason.Replaced(var winner, var loser) ->
          contest(winner.writer().equals(loser.writer()) ? "rewritten" : "replaced", winner, loser);
      case CartReason.Outdated(var winner, var loser) -> contest("outdated", winner, loser);
      case CartReason.Ignored(var write, var held) ->
          CART.get(
              write.timeMillis() == held.timeMillis() ? "ignored.tie" : "ignored",
              update(write),
              CartNames.time(write.timeMillis()),
              CartNames.time(held.timeMillis()),
              tieBreak(held.writer(), write.replica()));
      case CartReason.Sole(var vector) -> CART.get("sole", vector(vector, vector));
      case CartReason.Dominates(var newer, var older) ->
          CART.get("dominates", vector(newer, older), vector(older, newer));
      case CartReason.Concurrent(var siblings) ->
          siblings.size() == 2
              ? CART.get(
                  "concurrent",
                  vector(siblings.getFirst().vector(), siblings.getLast().vector()),
                  vector(siblings.getLast().vector(), siblings.getFirst().vector()))
              : CART.get("concurrent.many", siblings.size());
      case CartReason.Inherited(var item, var remover) ->
          CART.get("inherited", replicas.label(remover), CartNames.item(item));
      case CartReason.Dropped(var dots, var by, var isItemGone) ->
          CART.get(
              isItemGone ? "dropped" : "dropped.dot",
              replicas.label(by),
              NodeNames.namesOrCount(dots.stream().map(this::dot).toList(), CART.get("dots")),
              dots.size(),
              CartNames.item(dots.getFirst().item()),
              grammaticalNumber(dots.getFirst().item()));
      case CartReason.Unseen(var dot) ->
          CART.get("unseen", dot(dot), CartNames.item(dot.item()), grammaticalNumber(dot.item()));
      case CartReason.AddWins(var dot, var remover) ->
          CART.get(
              "add.wins",
              dot(dot),
              CartNames.item(dot.item()),
              grammaticalNumber(dot.item()),
              replicas.label(remover));
    };
  }

  private String contest(String key, Basis.Timestamp winner, Basis.Timestamp loser) {
    var isTie = winner.timeMillis() == loser.timeMillis();
    return CART.get(
        isTie ? "tie" : key,
        CartNames.time(winner.timeMillis()),
        CartNames.time(loser.timeMillis()),
        replicas.label(winner.writer()),
        replicas.label(loser.writer()),
        tieBreak(winner.writer(), loser.writer()));
  }

  /// Returns "n1’s +milk".
  String update(Update update) {
    return CART.get(
        "update", replicas.label(update.replica()), CartNames.operation(update.operation()));
  }

  /// Returns "(n1:2, n9:0)". The zeros stand for the entries that only `other` has.
  String vector(PnCounter vector, PnCounter other) {
    var both = vector.merge(other);
    return replicas.entries(both.size() <= MAX_ALIGNED_ENTRIES ? both : vector).stream()
        .map(it -> it.label() + ":" + vector.tally(it.actor()).increments())
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /// Says why a tie goes to `winner`. Two IDs of one node differ only in a random number.
  private String tieBreak(ActorId winner, ActorId loser) {
    return CART.get(
        winner.name().equals(loser.name()) ? "tie.restart" : "tie.names",
        replicas.label(winner),
        replicas.label(loser));
  }

  private String dot(Basis.Dot dot) {
    return replicas.label(dot.replica()) + "·" + dot.number();
  }

  private static int grammaticalNumber(Item item) {
    return switch (item) {
      case MILK, BREAD -> 1;
      case EGGS -> 2;
    };
  }
}
