package hearsay.ui.model.settings;

import hearsay.base.text.NearestWord;
import hearsay.base.text.Printable;
import hearsay.base.text.Quantities;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.migration.OldRuleNames;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.event.Consistency;
import hearsay.story.GossipNotation;
import hearsay.story.syntax.SyntaxException;
import hearsay.ui.model.format.PaceScale;
import hearsay.ui.model.settings.LabSettings.Panes;
import hearsay.ui.model.settings.LabSettings.Start;
import hearsay.ui.model.settings.migration.OldSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The text format of presets: one setting per line, such as `nodes: 7`. Omitted settings have
/// their defaults, and `#` starts a comment.
record PresetText(Map<String, Line> entries) {
  private static final Texts TEXTS = Texts.of(PresetText.class);

  private static final List<String> NAMES =
      List.of(
          "level",
          "stage",
          "projector",
          "dark",
          "inspector",
          "timeline",
          "tab",
          "hide",
          "nodes",
          "rule",
          "delivery",
          "topology",
          "gossip",
          "hop",
          "log",
          "lesson");

  private static final Pattern QUOTED = Pattern.compile("[\"'“„‘](.*?)[\"'”“’](?: +#.*)?");

  /// Matches a line up to its comment, if no invalid bytes come before it.
  static final Pattern COMMENTED = Pattern.compile("\\h*#|[^\"'\\x{fffd}]*\\h#\\D");

  /// Matches a trailing comment, but not the `#` in a file name such as `week #3.yaml`.
  private static final Pattern COMMENT = Pattern.compile("(^| )#(?!\\d[^#]*\\.ya?ml).*");

  /// The bottom pane's tabs by number. For the first, see [Panes#impliedStage].
  private static final List<String> TABS = List.of("space-time", "values", "traffic", "events");

  private static final double SECOND_NANOS = 1e9;
  private static final double LONGEST_HOP = PaceScale.SLOWEST_NANOS / SECOND_NANOS;

  /// A value and its one-based line number.
  private record Line(int number, String value) {
    IllegalArgumentException error(String words, String... parts) {
      Object[] shown = Stream.of(parts).map(Printable::shortened).toArray();
      return new IllegalArgumentException(
          TEXTS.get("preset.line", "" + number, TEXTS.get(words, shown)));
    }

    String oneOf(List<String> words, String written) {
      return words.stream()
          .filter(written::equalsIgnoreCase)
          .findFirst()
          .orElseThrow(() -> unknown(words, written));
    }

    private IllegalArgumentException unknown(List<String> words, String written) {
      return NearestWord.of(written, words)
          .map(meant -> error("preset.near", written, meant))
          .orElseGet(() -> error("preset.choice", written, String.join(", ", words)));
    }

    Rule rule() {
      var keywords = Rule.BUILT_IN.stream().map(Rule::keyword).toList();
      return Rule.parse(OldRuleNames.upgrade(value)).orElseThrow(() -> unknown(keywords, value));
    }

    DetailLevel level() {
      var keywords = Stream.of(DetailLevel.values()).map(DetailLevel::keyword).toList();
      return DetailLevel.parse(OldSettings.upgradeLevel(value.strip()))
          .orElseThrow(() -> unknown(keywords, value));
    }

    GossipMode gossip() {
      try {
        return GossipNotation.parse(value);
      } catch (SyntaxException wrong) {
        throw new IllegalArgumentException(
            TEXTS.get("preset.line", "" + number, String.valueOf(wrong.getMessage())), wrong);
      }
    }

    long nodes(Rule rule) {
      return Quantities.wholeNumber(value)
          .filter(count -> count >= 1)
          .orElseThrow(() -> error("preset.number", "nodes", "1", "" + rule.maxNodes(), value));
    }

    /// Parses the message delay. A number without a unit means seconds.
    long hopNanos() {
      Optional<Duration> time;
      try {
        time = Quantities.duration(value).or(() -> Quantities.duration(value + " s"));
      } catch (IllegalArgumentException ambiguous) {
        throw new IllegalArgumentException(
            TEXTS.get("preset.line", "" + number, String.valueOf(ambiguous.getMessage())),
            ambiguous);
      }
      return time.map(Duration::toNanos)
          .filter(nanos -> nanos <= PaceScale.SLOWEST_NANOS)
          .orElseThrow(() -> error("preset.number", "hop", "0", "" + (long) LONGEST_HOP, value));
    }

    /// Parses a yes-or-no value. The error message for a misspelled value suggests no correction,
    /// because the most similar word could have the opposite meaning.
    boolean isOn() {
      return Quantities.flag(value).orElseThrow(() -> error("preset.choice", value, "yes, no"));
    }
  }

  /// Parses a preset, or throws [IllegalArgumentException] with the line number and a remedy.
  static WindowPreset read(String text) {
    var entries = new HashMap<String, Line>();
    var lines = text.split("\\R", -1);
    for (int number = 1; number <= lines.length; number++) {
      var plain = lines[number - 1].replaceAll("\\h", " ").strip();
      if (!plain.isEmpty() && !plain.startsWith("#") && !plain.equals("---")) {
        parseLine(new Line(number, plain), entries);
      }
    }
    return new PresetText(entries).preset();
  }

  private static void parseLine(Line line, Map<String, Line> entries) {
    var parts = line.value().split("[:=]", 2);
    var value = parts.length < 2 ? "" : bareValue(parts[1].strip());
    if (value.isEmpty()) {
      throw line.error("preset.form", line.value());
    }
    var name = line.oneOf(NAMES, parts[0].strip());
    if (entries.putIfAbsent(name, new Line(line.number(), value)) != null) {
      throw line.error("preset.twice", name);
    }
  }

  private static String bareValue(String written) {
    var quoted = QUOTED.matcher(written);
    return quoted.matches() ? quoted.group(1) : COMMENT.matcher(written).replaceFirst("").strip();
  }

  private WindowPreset preset() {
    var first = LabSettings.DEFAULT.start();
    var level = find("level").map(Line::level).orElse(first.level());
    var tab = find("tab").map(line -> TABS.indexOf(line.oneOf(TABS, line.value())));
    var panes =
        new Panes(
            isOn("inspector", true),
            isOn("timeline", true),
            Panes.DEFAULT.rightWidth(),
            Panes.DEFAULT.bottomHeight(),
            tab.orElse(Panes.NO_TAB));
    return new WindowPreset(
        new Start(
            level,
            word("stage", tab.isPresent() ? panes.impliedStage(level) : first.stage()),
            find("dark").map(Line::isOn).orElse(null),
            isOn("projector", false),
            first.size(),
            cluster(first.cluster()),
            first.sight()),
        panes,
        find("hide").map(PresetText::parts).orElse(Set.of()),
        find("lesson").map(Line::value).orElse(""));
  }

  private ClusterSettings cluster(ClusterSettings first) {
    var usual = first.switchedTo(rule(first.rule()));
    var rule = usual.rule();
    long count = find("nodes").map(line -> line.nodes(rule)).orElse((long) usual.nodes());
    if (count > rule.maxNodes()) {
      throw unsupported(
          "nodes", TEXTS.get("preset.nodes", usual.rule().keyword(), rule.maxNodes()));
    }
    var isLogged = isOn("log", usual.isLogged());
    if (isLogged && !rule.supportsLog()) {
      throw unsupported("log", TEXTS.get("preset.log", usual.rule().keyword()));
    }
    return usual
        .withNodes((int) count)
        .withTopology(word("topology", usual.topology()))
        .withHopNanos(find("hop").map(Line::hopNanos).orElse(usual.hopNanos()))
        .withGossipMode(gossip(rule))
        .withLog(isLogged);
  }

  private GossipMode gossip(Rule rule) {
    var mode = find("gossip").map(Line::gossip).orElse(GossipMode.TREE);
    var refusal = ClusterSettings.gossipRefusal(mode, rule, InjectedBug.NONE, Consistency.EVENTUAL);
    if (refusal.isPresent()) {
      throw unsupported("gossip", refusal.get());
    }
    return mode;
  }

  /// As on the command line, a delivery order implies the rule `operations`.
  private Rule rule(Rule first) {
    var named = find("rule").map(Line::rule);
    if (find("delivery").isEmpty()) {
      return named.orElse(first);
    }
    var order = word("delivery", DeliveryOrder.CAUSAL);
    var rule = named.orElse(order.rule());
    return rule.withOrder(order)
        .orElseThrow(() -> unsupported("delivery", TEXTS.get("preset.delivery", rule.keyword())));
  }

  private IllegalArgumentException unsupported(String name, String reason) {
    return new WindowPreset.UnsupportedSettingException(
        TEXTS.get("preset.line", "" + find(name).orElseThrow().number(), reason));
  }

  private Optional<Line> find(String name) {
    return Optional.ofNullable(entries.get(name));
  }

  private boolean isOn(String name, boolean first) {
    return find(name).map(Line::isOn).orElse(first);
  }

  private <E extends Enum<E>> E word(String name, E first) {
    var all = List.of(first.getDeclaringClass().getEnumConstants());
    var words = all.stream().map(PresetText::word).toList();
    return find(name)
        .map(line -> all.get(words.indexOf(line.oneOf(words, line.value()))))
        .orElse(first);
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private static Set<String> parts(Line line) {
    return Stream.of(line.value().split("[\\s,;\\[\\]]+"))
        .filter(part -> !part.isEmpty())
        .map(part -> line.oneOf(WindowPreset.PARTS, part))
        .collect(Collectors.toUnmodifiableSet());
  }

  static String of(WindowPreset preset) {
    var start = preset.start();
    var cluster = start.cluster();
    var panes = preset.panes();
    var text =
        """
        # %s
        level: %s
        stage: %s
        projector: %s
        inspector: %s
        timeline: %s
        nodes: %d
        rule: %s
        topology: %s
        hop: %s s
        log: %s
        """
            .formatted(
                TEXTS.get("preset.title"),
                start.level().keyword(),
                word(start.stage()),
                yes(start.isProjector()),
                yes(panes.isRightShown()),
                yes(panes.isBottomShown()),
                cluster.nodes(),
                cluster.rule().listedAs().keyword(),
                word(cluster.topology()),
                cluster.hopNanos() / SECOND_NANOS,
                yes(cluster.isLogged()));
    var hidden = WindowPreset.PARTS.stream().filter(preset.hidden()::contains).toList();
    var isDark = start.isDark();
    return text
        + cluster.rule().deliveryOrder().map(order -> "delivery: " + word(order) + "\n").orElse("")
        + (cluster.gossipMode().hasRounds() ? "gossip: " + cluster.gossipMode() + "\n" : "")
        + (panes.bottomTab() == Panes.NO_TAB ? "" : "tab: " + TABS.get(panes.bottomTab()) + "\n")
        + (isDark == null ? "" : "dark: " + yes(isDark) + "\n")
        + (hidden.isEmpty() ? "" : "hide: " + String.join(", ", hidden) + "\n")
        + (preset.lesson().isEmpty() ? "" : "lesson: " + preset.lesson() + "\n");
  }

  private static String yes(boolean isOn) {
    return isOn ? "yes" : "no";
  }
}
