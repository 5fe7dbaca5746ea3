package hearsay.ui.model.race;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Topology;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ExplainedClaim;
import hearsay.ui.model.narration.claim.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of one update on both sides of a comparison. The winner is the side that has reached
/// all its nodes in fewer rounds, or the only one that has reached them.
///
/// @param hasFaults whether a crash, a cut or loss may have affected the race
public record RaceResult(Side left, Side right, boolean hasFaults) implements ExplainedClaim {
  private static final Texts TEXTS = Texts.of(RaceResult.class);

  /// One of the two clusters.
  ///
  /// @param name what tells it from the other, as it appears within a sentence
  public record Side(String name, Finish finish) {}

  /// Why the sides took the rounds that they did.
  enum Speed {
    DIED_OUT,
    FAULTS,
    TOPOLOGY,
    SAME_CALLS,
    BOTH_WAYS,
    LATE_PUSHES,
    LUCK
  }

  /// Why the sides sent the messages that they did.
  enum Cost {
    STOPPING,
    OTHER_UPDATES,
    FEW_CALLERS,
    FEWER_ROUNDS,
    COUNTED
  }

  private record Line(RaceResult result) implements Claim {
    @Override
    public String text() {
      return result.speedText() + " " + result.costText();
    }
  }

  static RaceResult of(List<String> names, List<Finish> finishes, boolean hasFaults) {
    return new RaceResult(
        new Side(names.getFirst(), finishes.getFirst()),
        new Side(names.getLast(), finishes.getLast()),
        hasFaults);
  }

  private Stream<Side> sides() {
    return Stream.of(left, right);
  }

  private Side other(Side side) {
    return side.equals(left) ? right : left;
  }

  /// Whether a side has won. In a tie, and if both have missed nodes, neither has.
  public boolean hasWon(Side side) {
    var rival = other(side).finish;
    return side.finish.hasReachedAll()
        && (!rival.hasReachedAll() || side.finish.rounds() < rival.rounds());
  }

  Optional<Side> winner() {
    return sides().filter(this::hasWon).findFirst();
  }

  Optional<Side> cheaper() {
    return sides().filter(it -> it.finish.messages() < other(it).finish.messages()).findFirst();
  }

  private boolean haveBothReachedAll() {
    return sides().allMatch(it -> it.finish.hasReachedAll());
  }

  /// Returns the heading of a side, which tells the result without the message bar.
  public String heading(Side side) {
    var finish = side.finish;
    var key = hasWon(side) ? "heading.won" : winner().isEmpty() ? "heading.tied" : "heading.lost";
    return sentence(
        finish.hasReachedAll()
            ? TEXTS.get(key, side.name, rounds(finish.rounds()))
            : TEXTS.get(
                "heading.missed", side.name, finish.last().running() - finish.last().informed()));
  }

  @Override
  public String text() {
    var winner = winner().orElse(null);
    if (winner == null) {
      var draw =
          haveBothReachedAll()
              ? TEXTS.get("tie", rounds(left.finish.rounds()))
              : TEXTS.get("neither");
      return cheaper().map(it -> TEXTS.get("draw.cheaper", draw, it.name)).orElse(draw);
    }
    var win =
        haveBothReachedAll()
            ? TEXTS.get(
                "sooner",
                winner.name,
                rounds(other(winner).finish.rounds() - winner.finish.rounds()))
            : TEXTS.get("only", winner.name);
    var key = cheaper().map(it -> it.equals(winner) ? "win.fewer" : "win.more").orElse("win.same");
    return sentence(TEXTS.get(key, win));
  }

  @Override
  public Kind kind() {
    return sides().anyMatch(it -> it.finish.hasReachedAll()) ? Kind.CONVERGED : Kind.UNAVAILABLE;
  }

  @Override
  public Claim line() {
    return new Line(this);
  }

  /// A style gets the credit only if the curves bear it out. Any other lead is luck.
  Speed speed() {
    if (hasFaults) {
      return Speed.FAULTS;
    } else if (sides().anyMatch(it -> it.finish.mode().stops() && !it.finish.hasReachedAll())) {
      return Speed.DIED_OUT;
    } else if (!left.finish.topology().equals(right.finish.topology())) {
      return Speed.TOPOLOGY;
    } else if (left.finish.curve().modes().equals(right.finish.curve().modes())
        && left.finish.rounds() == right.finish.rounds()) {
      return Speed.SAME_CALLS;
    }
    return winner().map(it -> advantage(it.finish, other(it).finish)).orElse(Speed.LUCK);
  }

  private static Speed advantage(Finish winner, Finish loser) {
    if (winner.style() == GossipStyle.PUSH_PULL && loser.style() != GossipStyle.PUSH_PULL) {
      return Speed.BOTH_WAYS;
    }
    boolean hasFasterEnd =
        winner.rounds() - winner.roundOfHalf() < loser.rounds() - loser.roundOfHalf();
    return winner.style() == GossipStyle.PULL
            && loser.style() == GossipStyle.PUSH
            && winner.topology().equals(Topology.MESH.text())
            && hasFasterEnd
        ? Speed.LATE_PUSHES
        : Speed.LUCK;
  }

  Cost cost() {
    var cheap = cheaper().map(Side::finish).orElse(null);
    if (cheap == null) {
      return Cost.COUNTED;
    }
    var dear = other(cheaper().orElseThrow()).finish;
    if (cheap.mode().stops() && !dear.mode().stops()) {
      return Cost.STOPPING;
    } else if (dear.pushesOtherUpdates() && cheap.style() != GossipStyle.PUSH) {
      return Cost.OTHER_UPDATES;
    } else if (cheap.style() == GossipStyle.PUSH && dear.style() != GossipStyle.PUSH) {
      return cheap.pushesOtherUpdates() ? Cost.COUNTED : Cost.FEW_CALLERS;
    }
    return cheap.curve().rounds() < dear.curve().rounds() ? Cost.FEWER_ROUNDS : Cost.COUNTED;
  }

  private String speedText() {
    return TEXTS.get("speed." + speed().name().toLowerCase(Locale.ROOT));
  }

  private String costText() {
    return TEXTS.get("cost." + cost().name().toLowerCase(Locale.ROOT));
  }

  @Override
  public List<String> explanation() {
    var lines = new ArrayList<String>();
    sides().map(RaceResult::account).forEach(lines::add);
    lines.add(speedText());
    lines.add(costText());
    if (left.finish.style() != right.finish.style()) {
      lines.add(TEXTS.get("why.rounds"));
    }
    return lines;
  }

  private static String account(Side side) {
    var finish = side.finish;
    var last = finish.last();
    return sentence(
        finish.hasReachedAll()
            ? TEXTS.get(
                "why.all", side.name, finish.roundOfHalf(), finish.rounds(), last.messages())
            : TEXTS.get("why.some", side.name, last.informed(), last.running(), last.messages()));
  }

  private static String rounds(int count) {
    return TEXTS.get("rounds", count);
  }

  private static String sentence(String text) {
    return text.substring(0, 1).toUpperCase(Language.current()) + text.substring(1);
  }
}
