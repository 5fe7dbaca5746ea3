package hearsay.story;

import hearsay.base.text.ProcessNames;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.migration.OldRuleNames;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Command;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Step.Intercept.Action;
import hearsay.journal.event.Topology;
import hearsay.story.syntax.SyntaxException;
import hearsay.story.syntax.Token;
import hearsay.story.syntax.TokenStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The parser for one [Command] that starts with a verb.
public final class CommandParser {
  public static final List<String> VERBS =
      List.of(
          "add",
          "subtract",
          "remove",
          "together",
          "clock",
          "read",
          "timeout",
          "consistency",
          "cut",
          "split",
          "isolate",
          "heal",
          "lose",
          "faults",
          "crash",
          "restart",
          "erase",
          "join",
          "visit",
          "leave",
          "amnesia",
          "topology",
          "start",
          "manual",
          "gossip",
          "round",
          "hold",
          "receive",
          "drop",
          "duplicate",
          "pause",
          "play",
          "wait",
          "remember");

  private static final BigDecimal MAX_PERCENT = BigDecimal.valueOf(100);

  /// The limit of a link's latency and of its jitter: one hour.
  private static final long MAX_DELAY_MILLIS = 3_600_000;

  private static final List<String> FAULTS =
      List.of("none", "cut", "latency", "jitter", "loss", "duplication", "reordering");

  private static final List<String> ITEMS = Stream.of(Item.values()).map(Item::keyword).toList();

  private final String text;
  private final TokenStream line;
  private final ProcessNames processes;
  private final Function<Token, String> nodeNames;

  /// Creates a parser that reads `line`, which has the tokens of `text`.
  ///
  /// @param nodeNames gives the standard name of a node, or throws a [SyntaxException]
  CommandParser(
      String text, TokenStream line, ProcessNames processes, Function<Token, String> nodeNames) {
    this.processes = processes;
    this.text = text;
    this.line = line;
    this.nodeNames = nodeNames;
  }

  /// Parses a command, or throws a [SyntaxException] that explains the error. It does not check the
  /// condition of `wait until`.
  public static Command parse(String text) {
    try {
      return parseNotation(text);
    } catch (SyntaxException wrong) {
      try {
        return parseNotation(StepPhrases.notation(ShortNotation.plain(text).strip()).orElse(text));
      } catch (SyntaxException _) {
        throw wrong; // its column is one of the text
      }
    }
  }

  private static Command parseNotation(String text) {
    SideLabels labels;
    try {
      labels = SideLabels.read(text, ProcessNames.NONE);
    } catch (StoryException malformed) {
      throw new SyntaxException(1, String.valueOf(malformed.getMessage()));
    }
    var line = new TokenStream(labels.command());
    var command =
        new CommandParser(text, line, ProcessNames.NONE, Token::text).command(line.oneOf(VERBS));
    if (line.peek().is(",")) {
      throw new SyntaxException(
          line.peek().column(), "put multiple commands in a list, such as [join, pause]");
    }
    line.expectEnd();
    return labels.addTo(command);
  }

  /// Parses a line of short steps that continues a run, such as `n1+1>m1 m1>n2`. It may let
  /// messages arrive that it does not send. A message that arrives nowhere waits for every
  /// neighbour, and if no update has a time, the nodes' clocks apply.
  public static List<Command> parseSteps(String text) {
    try {
      return StoryParser.parseContinuation(text);
    } catch (StoryException malformed) {
      throw new SyntaxException(1, String.valueOf(malformed.getMessage()));
    }
  }

  Command command(String verb) {
    return switch (verb) {
      case "add" -> operate(operation(false));
      case "subtract" -> operate(new Operation.Decrement(amount()));
      case "remove" -> operate(new Operation.Remove(item()));
      case "clock" -> clock();
      case "together" -> together();
      case "read" -> read();
      case "timeout" -> new Step.Timeout();
      case "consistency" -> new Step.SetConsistency(consistency());
      case "cut" -> new Step.Cut(links());
      case "split" -> split();
      case "isolate" -> new Step.Isolate(node());
      case "heal" -> heal();
      case "lose" -> lose();
      case "faults" -> faults();
      case "crash" -> takeServer() ? new Step.CrashDiscovery() : new Step.Crash(node());
      case "restart" -> takeServer() ? new Step.RestartDiscovery() : new Step.Restart(node());
      case "erase" -> new Step.Erase(node());
      case "join" -> new Step.Join(joining());
      case "visit" -> new Command.StartExternalNode();
      case "leave" -> new Step.Leave(nodes(new HashSet<>()));
      case "amnesia" -> new Step.Amnesia(isOn());
      case "topology" -> new Step.Rewire(topology());
      case "start" -> startOver();
      case "manual" -> new Step.SetManual(isOn());
      case "gossip" -> new Step.SetGossip(GossipNotation.read(line));
      case "round" -> round();
      case "hold" -> intercept(Action.HOLD);
      case "receive" -> intercept(Action.RECEIVE);
      case "drop" -> isAtLink() ? intercept(Action.DROP) : new Step.Drop(message(), receiver());
      case "duplicate" ->
          isAtLink() ? intercept(Action.DUPLICATE) : new Step.Duplicate(message(), receiver());
      case "pause" -> new Step.Pause();
      case "play" -> new Step.Play();
      case "wait" -> line.takeIf("until") ? new Command.Wait(condition()) : new Command.Wait();
      default -> new Command.Remember(line.word("a name for the snapshot").text());
    };
  }

  /// Takes the word for the discovery server, unless a process has that name.
  private boolean takeServer() {
    return processes.node("discovery").isEmpty() && line.takeIf("discovery");
  }

  private Command operate(Operation operation) {
    line.expect("at");
    return new Step.Operate(node(), operation, time());
  }

  private @Nullable Long time() {
    if (!line.takeIf("@")) {
      return null;
    }
    int sign = line.takeIf("-") ? -1 : 1;
    return sign * line.number(0, Story.MAX_TIME_MILLIS);
  }

  boolean isOn() {
    return line.oneOf(List.of("on", "off")).equals("on");
  }

  private Command round() {
    boolean isAtNode =
        line.peek().kind() != Token.Kind.END
            && line.oneOf(List.of("at", "everywhere")).equals("at");
    return new Step.Round(isAtNode ? node() : null);
  }

  private Command heal() {
    // A process may be called All, as in `heal All-Bob`.
    boolean isEverything = line.takeIf("everything") || (!isAtLink() && line.takeIf("all"));
    return new Step.Heal(isEverything ? Set.of() : links());
  }

  private boolean isAtLink() {
    return line.peekSecond().is("->") || line.peekSecond().is("-");
  }

  private Command intercept(Action action) {
    var from = node();
    line.expect("->");
    return new Step.Intercept(action, linkFrom(from), null);
  }

  /// Reads the amount or the item of an update.
  private Operation operation(boolean isMinus) {
    if (line.peek().kind() == Token.Kind.WORD && !line.peek().is("at")) {
      return isMinus ? new Operation.Remove(item()) : new Operation.Add(item());
    }
    return Operation.of(isMinus ? -amount() : amount());
  }

  private Item item() {
    return Item.parse(line.oneOf(ITEMS)).orElseThrow();
  }

  private Command clock() {
    var node = node();
    if (line.takeIf("correct")) {
      return new Step.SetClock(node, 0);
    }
    if (line.peek().kind() != Token.Kind.NUMBER) {
      throw line.unexpected("'correct' or an offset, such as 30 s fast");
    }
    var span = line.take();
    int unitMillis = line.oneOf(List.of("s", "min")).equals("s") ? 1_000 : 60_000;
    var millis = new BigDecimal(span.text()).multiply(BigDecimal.valueOf(unitMillis));
    if (millis.stripTrailingZeros().scale() > 0
        || millis.compareTo(BigDecimal.valueOf(ClusterSettings.MAX_CLOCK_OFFSET_MILLIS)) > 0) {
      throw new SyntaxException(
          span.column(),
          "expected whole milliseconds, up to %d min"
              .formatted(ClusterSettings.MAX_CLOCK_OFFSET_MILLIS / 60_000));
    }
    int sign = line.oneOf(List.of("fast", "slow")).equals("fast") ? 1 : -1;
    return new Step.SetClock(node, sign * millis.longValueExact());
  }

  /// Takes the rest of the line as a condition.
  private String condition() {
    int start = line.peek().column() - 1;
    while (line.peek().kind() != Token.Kind.END) {
      line.take();
    }
    var condition = text.substring(start).stripTrailing();
    if (condition.isEmpty()) {
      throw line.unexpected("a condition");
    }
    return condition;
  }

  private Command together() {
    var operations = new LinkedHashMap<String, Operation>();
    do {
      var token = line.peek();
      var node = node();
      boolean isMinus = line.takeIf("-");
      if (!isMinus) {
        line.expect("+");
      }
      if (operations.put(node, operation(isMinus)) != null) {
        throw twice(token);
      }
    } while (line.takeIf(","));
    return new Step.Together(operations, time());
  }

  private Command read() {
    line.expect("at");
    return new Step.Read(node());
  }

  Consistency consistency() {
    return switch (line.oneOf(List.of("eventual", "majority", "write"))) {
      case "eventual" -> Consistency.EVENTUAL;
      case "majority" -> Consistency.MAJORITY;
      default -> {
        var write = level(List.of("majority", "all"));
        line.expect("read");
        yield new Consistency(write, level(List.of("majority", "all", "linearizable")));
      }
    };
  }

  private ConsistencyLevel level(List<String> names) {
    if (line.peek().kind() == Token.Kind.NUMBER) {
      return ConsistencyLevel.of(number(ClusterSettings.MAX_NODES));
    }
    if (!names.contains(line.peek().text())) {
      throw line.unexpected("a number of replicas or one of " + String.join(", ", names));
    }
    return ConsistencyLevel.parse(line.take().text()).orElseThrow();
  }

  private Command split() {
    var groups = new ArrayList<Set<String>>();
    var all = new HashSet<String>();
    do {
      var group = new HashSet<>(nodes(all));
      // In a lesson, a comma before a verb is an attempt to write two commands.
      while (!isVerb(line.peekSecond().text()) && line.takeIf(",")) {
        group.addAll(nodes(all));
      }
      groups.add(group);
    } while (line.takeIf("|"));
    if (groups.size() < 2) {
      throw line.unexpected("'|' and the nodes on the other side");
    }
    return new Step.Split(groups);
  }

  private boolean isVerb(String word) {
    return VERBS.contains(word) && processes.node(word).isEmpty();
  }

  /// Reads one or more nodes that are not in `seen`, and adds them to it.
  List<String> nodes(Set<String> seen) {
    var nodes = new ArrayList<String>();
    do {
      var token = line.peek();
      nodes.add(node());
      if (!seen.add(nodes.getLast())) {
        throw twice(token);
      }
    } while (line.peek().kind() == Token.Kind.WORD);
    return nodes;
  }

  private double probability() {
    var token = line.peek();
    var percent = token.kind() == Token.Kind.NUMBER ? new BigDecimal(token.text()) : null;
    if (percent == null || percent.compareTo(MAX_PERCENT) > 0) {
      throw line.unexpected("a number from 0 to 100");
    }
    line.take();
    line.expect("%");
    return percent.movePointLeft(2).doubleValue();
  }

  private Command lose() {
    double loss = probability();
    var isEverywhere = line.takeIf("everywhere");
    if (!isEverywhere && !line.takeIf("on")) {
      throw line.unexpected("'everywhere' or 'on' and a link");
    }
    return new Step.Lose(loss, isEverywhere ? Set.of() : links());
  }

  private Command faults() {
    var groups = new ArrayList<Step.SetFaults.Group>();
    do {
      var links = line.takeIf("everywhere") ? Set.<Link>of() : links();
      groups.add(new Step.SetFaults.Group(links, linkFaults()));
    } while (line.takeIf("|"));
    return new Step.SetFaults(groups);
  }

  private LinkFaults linkFaults() {
    var given = new HashSet<String>();
    var delays = new HashMap<String, Long>();
    var probabilities = new HashMap<String, Double>();
    do {
      var token = line.peek();
      var fault = line.oneOf(FAULTS);
      if (!given.add(fault)) {
        throw twice(token);
      }
      switch (fault) {
        case "none", "cut" -> {}
        case "latency", "jitter" -> delays.put(fault, delayNanos());
        default -> probabilities.put(fault, probability());
      }
    } while (line.peek().kind() == Token.Kind.WORD && !given.contains("none"));
    return new LinkFaults(
        given.contains("cut"),
        delays.getOrDefault("latency", 0L),
        delays.getOrDefault("jitter", 0L),
        probabilities.getOrDefault("loss", 0.0),
        probabilities.getOrDefault("duplication", 0.0),
        probabilities.getOrDefault("reordering", 0.0));
  }

  private long delayNanos() {
    if (line.peek().kind() != Token.Kind.NUMBER) {
      throw line.unexpected("a delay, such as 200 ms");
    }
    var span = line.take();
    int digits = line.oneOf(List.of("ms", "s")).equals("s") ? 3 : 0;
    var millis = new BigDecimal(span.text()).movePointRight(digits);
    if (millis.compareTo(BigDecimal.valueOf(MAX_DELAY_MILLIS)) > 0) {
      throw new SyntaxException(
          span.column(), "expected at most " + MAX_DELAY_MILLIS / 1_000 + " s");
    }
    return millis.movePointRight(6).longValue();
  }

  private int joining() {
    return line.peek().kind() == Token.Kind.NUMBER ? number(ClusterSettings.MAX_NODES) : 1;
  }

  private Command startOver() {
    line.expect("over");
    return new Command.StartOver(line.takeIf("with") ? rule() : null);
  }

  Rule rule() {
    var first = line.take();
    var name = new StringBuilder(first.text());
    while (line.takeIf("-")) { // a hyphen is a token of its own
      name.append('-').append(line.take().text());
    }
    var keyword = OldRuleNames.upgrade(name.toString());
    if (!Rule.NAMES.contains(keyword)) {
      throw TokenStream.unknown(
          new Token(first.kind(), name.toString(), first.column()), Rule.NAMES);
    }
    var rule = Rule.parse(keyword).orElseThrow();
    if (rule.deliveryOrder().isEmpty() || line.peek().kind() != Token.Kind.WORD) {
      return rule;
    }
    var orders = Stream.of(DeliveryOrder.values()).map(DeliveryOrder::keyword).toList();
    return DeliveryOrder.valueOf(line.oneOf(orders).toUpperCase(Locale.ROOT)).rule();
  }

  Topology topology() {
    var words = Arrays.stream(Topology.values()).map(Topology::text).toList();
    return Topology.parse(line.oneOf(words));
  }

  private Set<Link> links() {
    var links = new LinkedHashSet<Link>();
    do {
      var from = node();
      boolean isOneWay = line.takeIf("->");
      if (!isOneWay && !line.takeIf("-")) {
        throw line.unexpected("'-' or '->' and the other node of the link");
      }
      var link = linkFrom(from);
      links.add(link);
      if (!isOneWay) {
        links.add(link.reversed());
      }
    } while (line.takeIf(","));
    return links;
  }

  private Link linkFrom(String from) {
    var token = line.peek();
    var to = node();
    if (from.equals(to)) {
      throw new SyntaxException(token.column(), "a link must connect two different nodes");
    }
    return new Link(from, to);
  }

  String message() {
    if (!line.peek().text().matches("m[1-9]\\d*")) {
      throw line.unexpected("a message, such as m1");
    }
    return line.take().text();
  }

  private String receiver() {
    line.expect("to");
    return node();
  }

  private String node() {
    return nodeNames.apply(line.word("a node, such as n1"));
  }

  private int amount() {
    return (int) line.number(1, Tally.MAX_PER_REQUEST);
  }

  int number(int most) {
    return (int) line.number(1, most);
  }

  private static SyntaxException twice(Token node) {
    return new SyntaxException(
        node.column(), node.text() + " is listed twice: remove the duplicate");
  }
}
