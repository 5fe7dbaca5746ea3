package hearsay.story;

import hearsay.base.text.ProcessNames;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.story.syntax.TokenStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads and writes the commands that give a story's setup. Each may stand once before the first
/// step. Anywhere else, `topology`, `consistency`, `gossip` and `manual` are steps.
final class Opening {
  static final List<String> VERBS =
      List.of(
          "rule",
          "nodes",
          NameList.VERB,
          "topology",
          "seed",
          "log",
          "bug",
          "consistency",
          GossipNotation.VERB,
          "manual");

  private final Set<String> given = new HashSet<>();
  private final Map<String, Integer> lines = new HashMap<>();
  private @Nullable Rule rule;
  private @Nullable Integer nodes;
  private Topology topology = Topology.MESH;
  private @Nullable Long seed;
  private boolean isLogged;
  private InjectedBug bug = InjectedBug.NONE;
  private Consistency consistency = Consistency.EVENTUAL;
  private GossipMode gossip = GossipMode.TREE;
  private boolean isManual = true;
  private ProcessNames names = ProcessNames.NONE;

  boolean accepts(String verb) {
    return VERBS.contains(verb) && !given.contains(verb);
  }

  boolean isEmpty() {
    return given.isEmpty();
  }

  /// See [Prose#setupLines].
  Map<String, Integer> lines() {
    return lines;
  }

  @Nullable Rule rule() {
    return rule;
  }

  @Nullable Long seed() {
    return seed;
  }

  Consistency consistency() {
    return consistency;
  }

  GossipMode gossip() {
    return gossip;
  }

  boolean isManual() {
    return isManual;
  }

  ProcessNames names() {
    return names;
  }

  void read(ProcessNames given, int line) {
    lines.put(NameList.VERB, line);
    this.given.add(NameList.VERB);
    names = given;
  }

  void read(String verb, int line, CommandParser parser, TokenStream tokens) {
    switch (verb) {
      case "rule" -> rule = parser.rule();
      case "nodes" -> nodes = count(parser, tokens);
      case "topology" -> topology = parser.topology();
      case "seed" -> seed = (tokens.takeIf("-") ? -1 : 1) * tokens.number(0, Long.MAX_VALUE);
      case "log" -> isLogged = parser.isOn();
      case "bug" -> bug = bug(tokens);
      case "consistency" -> consistency = parser.consistency();
      case GossipNotation.VERB -> gossip = GossipNotation.read(tokens);
      default -> isManual = parser.isOn();
    }
    tokens.expectEnd();
    lines.put(verb, line);
    given.add(verb);
  }

  /// Leaves a count that is too large to [#setup], because its limit depends on later commands.
  private static int count(CommandParser parser, TokenStream tokens) {
    boolean isCount = tokens.peek().text().matches("[1-9]\\d{0,8}");
    return parser.number(isCount ? Integer.MAX_VALUE : Story.MAX_NODES_IN_ROUNDS);
  }

  private static InjectedBug bug(TokenStream tokens) {
    if (tokens.takeIf("early")) { // a hyphen is a token of its own
      tokens.expect("-");
      tokens.expect("ack");
      return InjectedBug.EARLY_ACK;
    }
    var keywords = Stream.of(InjectedBug.values()).map(InjectedBug::keyword).toList();
    return InjectedBug.valueOf(tokens.oneOf(keywords).toUpperCase(Locale.ROOT));
  }

  /// Returns the setup, with `highestNode` nodes unless the story says otherwise.
  ///
  /// @param chosen see [Lecture#parse(String, Rule)]
  ClusterSettings setup(int highestNode, @Nullable Rule chosen) throws StoryException {
    if (!bug.appliesTo(Rule.PN, isLogged)) {
      throw StoryException.of("story.bug", bug.keyword(), isLogged ? "off" : "on")
          .orAtLine(lines.getOrDefault("bug", 0));
    }
    int size = nodes == null ? Math.max(highestNode, names.list().size()) : nodes;
    if (size > Story.maxNodes(gossip.hasRounds())) {
      throw tooMany(size, chosen == null ? rule : chosen).orAtLine(lines.getOrDefault("nodes", 0));
    }
    var refusal = ClusterSettings.gossipRefusal(gossip, Rule.PN, bug, consistency);
    if (refusal.isPresent()) {
      throw StoryException.of("story.command", new Step.SetGossip(gossip), refusal.get())
          .orAtLine(lines.getOrDefault(GossipNotation.VERB, 0));
    }
    return ClusterSettings.of(size)
        .withTopology(topology)
        .withLog(isLogged)
        .withBug(bug)
        .withConsistency(consistency)
        .withGossipMode(gossip)
        .withManual(isManual)
        .withNames(names.list());
  }

  /// Advises gossip in rounds only if neither the rule nor the setup forbids it. The advice names
  /// the rules that can follow it, because a story without a rule plays on the one in use.
  private StoryException tooMany(int size, @Nullable Rule known) {
    var played = known == null ? Rule.PN : known;
    if (!played.supports(Feature.GOSSIP_ROUNDS)) {
      var reason = ClusterSettings.nodesRefusal(played, size).orElseThrow();
      return StoryException.of("story.nodes.rule", size, reason);
    }
    var rounds = GossipMode.of(GossipStyle.PUSH);
    return gossip.hasRounds()
            || ClusterSettings.gossipRefusal(rounds, played, bug, consistency).isPresent()
        ? StoryException.of("story.nodes.setup", size, Story.maxNodes(gossip.hasRounds()))
        : StoryException.of("story.nodes", size, Story.MAX_NODES, Story.MAX_NODES_IN_ROUNDS);
  }

  /// Returns the commands for what differs from the defaults.
  static List<String> write(
      @Nullable Rule rule, @Nullable Long seed, ClusterSettings setup, int highestNode) {
    var commands = new ArrayList<String>();
    if (rule != null) {
      commands.add("rule " + rule.notation());
    }
    if (setup.nodes() != Math.max(highestNode, setup.names().size())) {
      commands.add("nodes " + setup.nodes());
    }
    if (!setup.names().isEmpty()) {
      commands.add(NameList.VERB + " " + String.join(" ", setup.names()));
    }
    if (setup.topology() != Topology.MESH) {
      commands.add(new Step.Rewire(setup.topology()).toString());
    }
    if (seed != null) {
      commands.add("seed " + seed);
    }
    if (setup.isLogged()) {
      commands.add("log on");
    }
    if (setup.bug() != InjectedBug.NONE) {
      commands.add("bug " + setup.bug().keyword());
    }
    if (!setup.consistency().isEventual()) {
      commands.add(new Step.SetConsistency(setup.consistency()).toString());
    }
    if (setup.gossipMode().hasRounds()) {
      commands.add(new Step.SetGossip(setup.gossipMode()).toString());
    }
    if (!setup.isManual()) {
      commands.add(new Step.SetManual(false).toString());
    }
    return commands;
  }
}
