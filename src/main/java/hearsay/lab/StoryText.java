package hearsay.lab;

import hearsay.crdt.CounterRule;
import hearsay.crdt.PnCounter;
import hearsay.journal.event.Click;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.OperationLedger;
import hearsay.journal.event.OperationSet;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.snapshot.PnOperations;
import hearsay.journal.trace.LatestNews;
import hearsay.journal.trace.Rumour;
import hearsay.journal.trace.Spread;
import hearsay.journal.verdict.Verdict;
import hearsay.node.Mistake;
import hearsay.text.Texts;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// Who told whom, in one sentence for people who have never heard of gossip.
///
/// @param words what must be read; empty if there is nothing to tell
/// @param more what follows where there is room
public record StoryText(String words, String more) {
  private static final Texts TEXTS = Texts.of(StoryText.class);

  static final StoryText NONE = new StoryText("", "");

  /// @param news the latest operation, after those that it crossed
  static StoryText of(List<Spread> news, ClusterSnapshot now) {
    return switch (news.size()) {
      case 0 -> crowd(now);
      // While nodes are apart, who can hear whom says more.
      case 1 ->
          now.groups().size() < 2 && isLost(news.getFirst(), now)
              ? lostAlone(news.getFirst(), now)
              : new Teller(news.getFirst(), now).tell();
      default -> concurrent(news, now);
    };
  }

  /// "ada counted +5 in another process"; of what she only passes on: "ada brought news of bob".
  static StoryText of(LatestNews.Brought brought, ClusterSnapshot now) {
    var teller = now.title(brought.teller());
    var own = brought.operations().get(teller);
    return new StoryText(
        own != null && brought.operations().size() == 1
            ? TEXTS.say("story.foreign", teller, NodeNames.signed(own))
            : TEXTS.say("story.brought", teller, names(brought.operations().keySet(), now)),
        "");
  }

  /// How it ended is what matters: all count, or one is lost.
  private static StoryText concurrent(List<Spread> news, ClusterSnapshot now) {
    // Of so many there may be more, of which nothing is known here.
    var isPart = news.size() >= OperationLedger.MAX_CLICKS;
    var who =
        isPart ? TEXTS.say("story.many") : names(news.stream().map(Spread::origin).toList(), now);
    var lost =
        news.stream()
            .filter(spread -> isLost(spread, now))
            .map(spread -> whose(spread, now))
            .toList();
    if (isPart && !lost.isEmpty()) {
      return new StoryText(TEXTS.say("story.lost.some", who), "");
    }
    if (!lost.isEmpty()) {
      var which =
          lost.size() > NodeNames.MAX_NAMED
              ? TEXTS.say("story.clicks", lost.size())
              : NodeNames.sentence(lost);
      return new StoryText(TEXTS.say("story.lost", who, which, lost.size()), "");
    }
    var all = present(now);
    // Where a law is broken, to have heard of an operation is not to count it, or not once.
    return now.environment().mistake() == Mistake.NONE
            && (!isPart || isWholeSum(now))
            && news.stream().allMatch(spread -> spread.heard().keySet().containsAll(all))
        ? new StoryText(TEXTS.say("story.count", who, news.size()), sum(news, now))
        : new StoryText(
            TEXTS.say("story.concurrent", who), TEXTS.say("story.concurrent.more", news.size()));
  }

  /// What a thousand clicks cause pushes them out of the journal, and of what a jump reads again.
  /// The snapshot still knows that the last ones were fired together.
  private static StoryText crowd(ClusterSnapshot now) {
    var clicks = now.operations().recentClicks();
    if (!now.operations().isCrowdFired()
        || clicks.stream().anyMatch(click -> click.applied() == null)) {
      return NONE;
    }
    var who = TEXTS.say("story.many");
    var lost = now.operations().lineages().lost();
    if (clicks.stream().anyMatch(click -> isLost(click, lost))) {
      return new StoryText(TEXTS.say("story.lost.some", who), "");
    }
    return now.environment().mistake() == Mistake.NONE
            && isWholeSum(now)
            && Verdict.of(now) instanceof Verdict.Converged
        ? new StoryText(TEXTS.say("story.count", who, clicks.size()), "")
        : new StoryText(TEXTS.say("story.concurrent", who), "");
  }

  private static boolean isWholeSum(ClusterSnapshot now) {
    var sum = now.operations().value();
    return now.running().stream().allMatch(node -> node.state().value().equals(sum));
  }

  private static StoryText lostAlone(Spread spread, ClusterSnapshot now) {
    return new StoryText(TEXTS.say("story.lost.one", whose(spread, now)), "");
  }

  private static String whose(Spread spread, ClusterSnapshot now) {
    return TEXTS.say("whose", now.title(spread.origin()), NodeNames.signed(spread.amount()));
  }

  private static boolean isLost(Spread spread, ClusterSnapshot now) {
    return spread.click() != null && isLost(spread.click(), now.operations().lineages().lost());
  }

  private static boolean isLost(Click click, OperationSet lost) {
    var applied = click.applied();
    return applied != null && !applied.numbers().isEmpty() && lost.containsAll(applied.numbers());
  }

  /// ": 5 → 7", where that is the whole story: each counted from the one, and all say the other.
  /// Else other clicks are part of the sum, and any number would mislead.
  private static String sum(List<Spread> news, ClusterSnapshot now) {
    var before = news.getFirst().operation().before().value();
    var after =
        news.stream()
            .map(Spread::amount)
            .map(amount -> BigInteger.valueOf(amount.increments() - amount.decrements()))
            .reduce(before, BigInteger::add);
    return news.stream().allMatch(spread -> spread.operation().before().value().equals(before))
            && now.running().stream().allMatch(node -> node.state().value().equals(after))
        ? ": " + NodeNames.number(before) + " → " + NodeNames.number(after)
        : "";
  }

  private static Set<String> present(ClusterSnapshot now) {
    return now.nodes().values().stream()
        .filter(node -> !node.isDown() && !now.isGone(node))
        .map(NodeSnapshot::name)
        .collect(Collectors.toSet());
  }

  private static String names(Collection<String> nodes, ClusterSnapshot now) {
    return NodeNames.few(nodes.stream().map(now::title).toList(), TEXTS.say("nodes"));
  }

  /// Tells of one operation.
  private static final class Teller {
    private final Spread spread;
    private final String origin;
    private final ClusterSnapshot now;
    private final Set<String> others;
    private final Set<String> heard;

    /// Who has not heard and can't.
    private final Set<String> deaf;

    Teller(Spread spread, ClusterSnapshot now) {
      this.spread = spread;
      this.now = now;
      origin = spread.origin();
      // Who has heard it stays in the story, whatever became of that node since.
      others = present(now);
      others.addAll(spread.heard().keySet());
      others.remove(origin);
      heard = new HashSet<>(others);
      heard.retainAll(spread.heard().keySet());
      deaf = new HashSet<>(others);
      deaf.removeAll(heard);
      deaf.removeAll(within());
      // Who is yet to be linked will hear it.
      deaf.retainAll(
          now.groups().stream()
              .flatMap(group -> group.members().stream())
              .collect(Collectors.toSet()));
    }

    /// Whom the news can reach, over whatever detour.
    private Set<String> within() {
      var sources =
          now.groups().stream()
              .filter(group -> group.members().stream().anyMatch(spread.heard()::containsKey))
              .map(group -> group.index())
              .collect(Collectors.toSet());
      return now.groups().stream()
          .filter(
              group ->
                  sources.contains(group.index())
                      || group.hears().stream().anyMatch(sources::contains))
          .flatMap(group -> group.members().stream())
          .collect(Collectors.toSet());
    }

    StoryText tell() {
      if (others.isEmpty()) {
        return NONE;
      }
      if (heard.isEmpty()
          && spread.cost().flying() > 0
          && now.node(origin).filter(NodeSnapshot::isDown).isPresent()) {
        return new StoryText(TEXTS.say("story.last_words", now.title(origin)), "");
      }
      if (deaf.equals(others)) {
        return new StoryText(
            TEXTS.say("story.alone", now.title(origin)),
            present(now).contains(origin) ? TEXTS.say("story.alone.more") : "");
      }
      var isDone = heard.size() + deaf.size() == others.size();
      if (!isDone && spread.cost().flying() == 0) {
        if (isLost(spread, now)) {
          return lostAlone(spread, now);
        }
        var waiting = new HashSet<>(others);
        waiting.removeIf(node -> heard.contains(node) || deaf.contains(node));
        if (waiting.stream().allMatch(this::hasRefused)) {
          return new StoryText(
              TEXTS.say("story.refused", whose(spread, now), names(waiting), waiting.size()), "");
        }
      }
      return isDone ? done() : isOnlyFromOrigin() ? beginning() : underWay();
    }

    /// Whether those who have not heard yet are told by the origin itself.
    private boolean isOnlyFromOrigin() {
      return others.stream()
          .filter(node -> !heard.contains(node) && !deaf.contains(node))
          .allMatch(spread.told()::contains);
    }

    private StoryText beginning() {
      var told = new HashSet<>(spread.told());
      told.retainAll(others);
      if (told.isEmpty()) {
        return new StoryText(TEXTS.say("story.counted", now.title(origin)), "");
      }
      if (heard.isEmpty()
          && spread.cost().flying() == 0
          && told.stream().allMatch(this::hasItsNumber)) {
        return new StoryText(
            TEXTS.say("story.mistaken", now.title(origin), names(told), told.size()), "");
      }
      if (told.size() + deaf.size() >= others.size()) {
        return new StoryText(
            TEXTS.say("story.tells", now.title(origin), names(told), all(told)), cutOff());
      }
      if (isSilent()) {
        return new StoryText(TEXTS.say("story.tells", now.title(origin), names(told), 0), "");
      }
      return told.size() == 1
          ? new StoryText(TEXTS.say("story.tells.one", now.title(origin), names(told)), "")
          : new StoryText(TEXTS.say("story.tells.some", now.title(origin), names(told)), cutOff());
    }

    private StoryText done() {
      var direct = heardFrom(Set.of(origin));
      if (direct.size() == heard.size()) {
        return new StoryText(
            TEXTS.say("story.told", now.title(origin), names(heard), all(heard)),
            deaf.isEmpty() ? again() : cutOff());
      }
      var hops = heard.stream().mapToInt(node -> hearing(node).hop()).max().orElse(0);
      if (hops > 2 || direct.isEmpty()) {
        var told = names(direct.isEmpty() ? spread.told() : direct);
        return new StoryText(
            TEXTS.say("story.reached", now.title(origin), names(heard), all(heard), hops),
            TEXTS.say("story.reached.more", told));
      }
      var later = new HashSet<>(heard);
      later.removeAll(direct);
      var passers = new HashSet<>(direct);
      passers.removeIf(node -> heardFrom(Set.of(node)).isEmpty());
      return new StoryText(
          TEXTS.say(
              "story.passed",
              now.title(origin),
              names(direct),
              passers.equals(direct) && direct.size() > 1 ? 2 : 1,
              names(later),
              names(passers.isEmpty() ? direct : passers)),
          deaf.isEmpty() ? again() : cutOff());
    }

    private StoryText underWay() {
      var direct = heardFrom(Set.of(origin));
      return direct.isEmpty()
          ? beginning()
          : new StoryText(
              TEXTS.say(
                  isSilent() ? "story.keeping" : isStalled() ? "story.waiting" : "story.passing",
                  now.title(origin),
                  names(direct),
                  direct.size()),
              cutOff());
    }

    /// Whether no frame carries it. What nodes of other processes send each other is not seen.
    private boolean isStalled() {
      return spread.cost().flying() == 0
          && now.nodes().values().stream().noneMatch(NodeSnapshot::isForeign);
    }

    /// Who has not heard of an operation holds its number for another, which its node forgot.
    private boolean hasItsNumber(String node) {
      var operation = spread.operation();
      return operation.after() instanceof PnCounter after
          && now.node(node).filter(NodeSnapshot::isRunning).orElse(null) instanceof NodeSnapshot it
          && PnOperations.of(it.state())
              .covers(after.deltaSince(PnOperations.of(operation.before())));
    }

    /// Under Part 0, who was told takes only a version that is higher than its own.
    private boolean hasRefused(String node) {
      var after = spread.operation().after();
      return after.rule() == CounterRule.PART0
          && spread.told().contains(node)
          && now.node(node)
              .filter(it -> it.isRunning() && it.shownVersion().compareTo(after.version()) >= 0)
              .isPresent();
    }

    private boolean isSilent() {
      return now.environment().mistake() == Mistake.SILENCE;
    }

    private Set<String> heardFrom(Set<String> senders) {
      return heard.stream()
          .filter(node -> hearing(node).from() instanceof String sender && senders.contains(sender))
          .collect(Collectors.toSet());
    }

    private Rumour.Heard hearing(String node) {
      return Objects.requireNonNull(spread.heard().get(node));
    }

    /// How many they are if it is nicer to say "all 4 others"; 0 if they are to be named.
    private int all(Set<String> nodes) {
      return nodes.size() == others.size() && nodes.size() > 2 ? nodes.size() : 0;
    }

    private String names(Collection<String> nodes) {
      return StoryText.names(nodes, now);
    }

    private String cutOff() {
      return deaf.isEmpty() ? "" : TEXTS.say("story.deaf", names(deaf));
    }

    /// Which of the others heard what it knew, as it does while the nodes find out who tells whom.
    private String again() {
      var again = new HashMap<>(spread.cost().again());
      again.keySet().retainAll(heard);
      if (again.isEmpty()) {
        return "";
      }
      var times = again.values().stream().distinct().toList();
      return TEXTS.say(
          "story.again",
          again.size() > 1 && again.size() == heard.size() ? 0 : again.size(),
          names(again.keySet()),
          times.size() > 1 ? 0 : times.getFirst() + 1);
    }
  }
}
