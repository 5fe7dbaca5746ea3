package hearsay.run;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Writes random stories with logs, crashes, erased disks, partitions, joins and pauses. None has a
/// race: no link loses messages at random, and equal versions of the versioned counter have equal
/// values.
public final class FaultStories {
  private static final int STEPS = 14;
  private static final int MAX_NODES = 6;
  private static final List<Rule> RULES =
      List.of(
          Rule.PN,
          Rule.PN,
          Rule.PN,
          Rule.VERSIONED,
          Rule.VERSIONED,
          Rule.OR_SET,
          Rule.LWW,
          Rule.OPERATIONS_CAUSAL);

  private final Random random;
  private final List<String> running = new ArrayList<>();
  private final List<String> crashed = new ArrayList<>();
  private final List<String> lines = new ArrayList<>();
  private final Rule rule;
  private boolean isManual;
  private boolean isSplit;
  private boolean isPaused;
  private boolean isServerDown;
  private boolean hasNewcomer;

  private FaultStories(long seed) {
    random = new Random(new Random(seed).nextLong());
    rule = RULES.get(random.nextInt(RULES.size()));
    isManual = random.nextInt(5) == 0;
  }

  /// Returns a scene whose second line is `stage`, such as `show inside`.
  public static String of(long seed, String stage) {
    return new FaultStories(seed).write(stage);
  }

  private String write(String stage) {
    int nodes = 2 + random.nextInt(3);
    IntStream.rangeClosed(1, nodes).forEach(it -> running.add("n" + it));
    lines.add("scene: Random");
    lines.add("rule " + rule.notation());
    lines.add("nodes " + nodes);
    if (rule.supportsLog() && random.nextInt(5) > 0) {
      lines.add(rule == Rule.PN && random.nextInt(5) == 0 ? "log on; bug early-ack" : "log on");
    }
    if (!isManual) {
      lines.add("manual off");
    }
    lines.add(stage);
    lines.add(update());
    for (int step = 0; step < STEPS; step++) {
      lines.add(step());
    }
    return String.join("\n", lines) + "\n";
  }

  private String step() {
    while (true) {
      var step =
          switch (random.nextInt(18)) {
            case 0, 1, 2 -> running.isEmpty() ? "" : update();
            case 3, 4, 5 -> running.isEmpty() ? "" : "crash " + move(running, crashed);
            case 6, 7 -> crashed.isEmpty() ? "" : "restart " + move(crashed, running);
            case 8 -> join();
            case 9 -> partition();
            case 10 -> running.isEmpty() || isManual ? "" : concurrentCrash();
            case 11 -> server();
            case 12 -> (isManual = !isManual) ? "manual on" : "manual off";
            case 14 -> crashed.isEmpty() ? "" : "erase " + pick(crashed);
            case 15, 16 -> (isPaused = !isPaused) ? "pause" : "play";
            case 13 ->
                rule != Rule.PN || isPaused || isManual || running.isEmpty()
                    ? ""
                    : "consistency majority; "
                        + update()
                        + "; read at "
                        + pick(running)
                        + "; consistency eventual";
            default -> isSplit || isManual ? "" : "faults everywhere latency " + latency();
          };
      if (!step.isEmpty()) {
        return step;
      }
    }
  }

  private String update() {
    var node = pick(running);
    var update =
        Rule.CARTS.contains(rule)
            ? node + pick(List.of("+milk", "+eggs", "+bread"))
            : node + "+" + (rule == Rule.VERSIONED ? 1 : 1 + random.nextInt(9));
    var peer = pick(running);
    return isManual
            && rule != Rule.OPERATIONS_CAUSAL
            && !isSplit
            && !hasNewcomer
            && !peer.equals(node)
        ? update + " " + node + ">" + peer
        : update;
  }

  private String concurrentCrash() {
    return update() + "; meanwhile crash " + move(running, crashed);
  }

  private String join() {
    int nodes = running.size() + crashed.size();
    if (nodes == MAX_NODES) {
      return "";
    }
    running.add("n" + (nodes + 1));
    hasNewcomer |= isServerDown;
    return "join";
  }

  private String partition() {
    if (hasNewcomer) {
      return "";
    }
    isSplit = !isSplit;
    if (!isSplit) {
      return "heal all";
    }
    var nodes = new ArrayList<>(running);
    nodes.addAll(crashed);
    Collections.shuffle(nodes, random);
    int first = 1 + random.nextInt(nodes.size() - 1);
    return List.of(nodes.subList(0, first), nodes.subList(first, nodes.size())).stream()
        .map(side -> String.join(" ", side))
        .collect(Collectors.joining(" | ", "split ", ""));
  }

  private String server() {
    if (!rule.supports(Feature.DISCOVERY) || random.nextBoolean()) {
      return ""; // without such a step, only some ways of playing have a server
    }
    isServerDown = !isServerDown;
    return isServerDown ? "crash discovery" : "restart discovery";
  }

  private String latency() {
    return random.nextBoolean() ? "200 ms" : "20 s";
  }

  private String move(List<String> from, List<String> to) {
    var node = from.remove(random.nextInt(from.size()));
    to.add(node);
    return node;
  }

  private String pick(List<String> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }
}
