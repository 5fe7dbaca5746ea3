package hearsay.teach.lesson.file;

import hearsay.base.text.Quantities;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.migration.OldRuleNames;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.event.Topology;
import hearsay.story.NameList;
import hearsay.story.StoryException;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The converter from a YAML tree to a [Lesson].
final class LessonReader {
  static final int FORMAT = 1;

  private static final int MAX_MINUTES = 15;

  /// The maximum cluster size in a lesson, limited so that an audience can tell the nodes apart.
  private static final int MAX_NODES = 100;

  private static final long DEFAULT_HOP_NANOS = 1_200_000_000L;
  private static final long MAX_HOP_NANOS = 5_000_000_000L;

  private static final Pattern ID = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*");

  private final ParseContext context;
  private final YamlValue file;
  private boolean asksForLog;

  LessonReader(YamlValue file) {
    this.file = file;
    this.context = file.context();
  }

  boolean checkFormat() {
    var format = file.entries().get("format");
    if (format == null) {
      return true;
    }
    int number = format.integer(0, Integer.MAX_VALUE);
    if (number < FORMAT) {
      context.fail(
          format.place(), "format %d does not exist: use format %d".formatted(number, FORMAT));
    }
    if (number > FORMAT) {
      context.fail(
          format.place(),
          "format %d is too new (this version supports format %d): update Hearsay"
              .formatted(number, FORMAT));
    }
    return number == FORMAT;
  }

  Lesson lesson(long seed) {
    context.setVariant(Variant.of(choices(), seed));
    var lesson = file.section(KnownKeys.LESSON);
    if (lesson.has("steps") && lesson.list("steps").isEmpty()) {
      context.fail(
          file.placeOf("steps"),
          "the lesson has no steps: add at least one step with a 'say' text");
    }
    var read = read(lesson);
    lesson
        .find("vary")
        .ifPresent(vary -> vary.entries().keySet().forEach(name -> checkUse(vary, name)));
    return read;
  }

  private void checkUse(YamlValue vary, String name) {
    if (!context.isUsed(name)) {
      context.warn(
          vary.placeOf(name),
          "variable '%s' is unused: use {%s} in a text or command, or remove it"
              .formatted(name, name));
    }
  }

  private Lesson read(YamlSection lesson) {
    return context.recordPlace(
        new Lesson(
            id(lesson),
            lesson.localizedText("title"),
            lesson.get("minutes", 1, value -> value.integer(1, MAX_MINUTES)),
            lesson.get("kind", Lesson.Kind.LESSON, value -> value.constant(Lesson.Kind.values())),
            lesson.localizedText("idea"),
            lesson.localizedText("misconception"),
            lesson.localizedText("teacher"),
            needs(lesson),
            lesson.list("steps").stream().map(step -> new StepReader(step).page()).toList(),
            lesson.remarks("harm"),
            lesson.list("claims").stream().map(this::claim).toList(),
            lesson.list("wrong").stream().map(this::failingScenario).toList(),
            lesson.get(
                "show", Lesson.Figure.GRAPH, value -> value.constant(Lesson.Figure.values())),
            summary(lesson)),
        lesson.place());
  }

  private static Lesson.Summary summary(YamlSection lesson) {
    var terms =
        lesson.list("terms").stream()
            .map(value -> value.section(KnownKeys.TERM))
            .map(term ->
                new Lesson.Term(term.localizedText("term"), term.localizedText("definition")))
            .toList();
    var exam = lesson.find("exam").map(value -> value.section(KnownKeys.EXAM));
    return new Lesson.Summary(
        terms,
        exam.map(section -> section.localizedText("question")).orElse(LocalizedText.NONE),
        exam.map(section -> section.localizedText("answer")).orElse(LocalizedText.NONE),
        lesson.localizedText("reference"));
  }

  /// Returns the number of variants, capped at [Long#MAX_VALUE].
  long variants() {
    return choices().values().stream()
        .mapToLong(List::size)
        .reduce(1, (count, size) -> count > Long.MAX_VALUE / size ? Long.MAX_VALUE : count * size);
  }

  long nextSeed(long seed) {
    return Variant.nextSeed(choices(), seed);
  }

  /// Returns the possible values of each variable. Values cannot contain other variables.
  private Map<String, List<String>> choices() {
    var choices = new TreeMap<String, List<String>>();
    var vary = file.entries().get("vary");
    if (vary != null) {
      vary.entries()
          .forEach((name, values) -> {
            var texts = values.list().stream().map(YamlValue::text).toList();
            if (texts.isEmpty()) {
              context.fail(
                  values.place(), "this variable has no values: list some, such as [1, 2, 3]");
            } else {
              choices.put(name, texts);
            }
          });
    }
    return choices;
  }

  private String id(YamlSection lesson) {
    var id = lesson.text("id");
    if (!id.isEmpty() && !ID.matcher(id).matches()) {
      context.fail(
          file.placeOf("id"),
          "'" + id + "' is not a valid id: use lower-case letters, digits and hyphens");
    }
    if (!id.isEmpty() && !context.isNamed(id)) {
      context.warn(
          file.placeOf("id"),
          "the id does not match the file name: rename the file to " + id + ".yaml");
    }
    return id;
  }

  /// Whether `needs` says `log: on`. If the rule has no log, the lesson's setup leaves it out, and
  /// [DataTypeCheck] reports it.
  boolean asksForLog() {
    return asksForLog;
  }

  private ClusterSettings needs(YamlSection lesson) {
    var defaults = ClusterSettings.of(Rule.PN.defaultNodes()).withHopNanos(DEFAULT_HOP_NANOS);
    return lesson.get(
        "needs",
        defaults,
        value -> {
          var needs = value.section(KnownKeys.NEEDS);
          var rule = rule(needs).orElse(defaults.rule());
          int maxNodes = Math.min(MAX_NODES, rule.maxNodes());
          asksForLog = needs.isOn("log");
          var names = needs.get("names", List.<String>of(), this::names);
          int usualNodes = names.isEmpty() ? rule.defaultNodes() : names.size();
          var setup =
              defaults
                  .withRule(rule)
                  .withNodes(needs.get("nodes", usualNodes, nodes -> nodes.integer(1, maxNodes)))
                  .withNames(names)
                  .withTopology(needs.get("topology", defaults.topology(), LessonReader::topology))
                  .withLog(asksForLog && rule.supportsLog())
                  .withGossipMode(needs.get("gossip", GossipMode.TREE, mode -> gossip(mode, rule)))
                  .withSeed(needs.get("seed", defaults.seed(), this::seed))
                  .withHopNanos(needs.get("hop", DEFAULT_HOP_NANOS, this::hopNanos));
          return context.recordPlace(setup, value.place());
        });
  }

  private List<String> names(YamlValue value) {
    var words = value.list().stream().map(YamlValue::text).toList();
    try {
      var names = NameList.parse(String.join(" ", words)).list();
      if (words.size() == 1 && words.getFirst().matches("(?=.*,).*[^, ] +[^, ].*")) {
        context.warn(
            value.place(), "each word names a node: write a name as one, such as New_York");
      }
      if (words.size() == 1 || names.size() == words.size()) {
        return names;
      }
      context.fail(value.place(), "a name has several words: write it as one, such as New_York");
    } catch (StoryException refused) {
      context.fail(value.place(), String.valueOf(refused.getMessage()));
    }
    return List.of();
  }

  private GossipMode gossip(YamlValue value, Rule rule) {
    var mode = value.gossip();
    var missing = mode.missingFeature(rule);
    missing.ifPresent(it -> context.fail(value.place(), it.reason().text()));
    return missing.isPresent() ? GossipMode.TREE : mode;
  }

  private long seed(YamlValue value) {
    var seed = Quantities.wholeNumber(value.text());
    if (seed.isEmpty()) {
      context.fail(value.place(), "expected a whole number, found '" + value.text() + "'");
    }
    return seed.orElse(1L);
  }

  private long hopNanos(YamlValue value) {
    try {
      var time = Quantities.duration(value.text());
      if (time.isPresent() && time.get().toNanos() <= MAX_HOP_NANOS) {
        return time.get().toNanos();
      }
      context.fail(value.place(), "expected a delay of up to 5 s, such as 1.2 s or 150 ms");
    } catch (IllegalArgumentException ambiguous) {
      context.fail(value.place(), String.valueOf(ambiguous.getMessage()));
    }
    return DEFAULT_HOP_NANOS;
  }

  /// Reads the keys `rule` and `delivery`. A delivery order implies `rule: operations`.
  private static Optional<Rule> rule(YamlSection section) {
    var named = section.find("rule").map(LessonReader::namedRule);
    var delivery = section.find("delivery");
    if (delivery.isPresent() && named.filter(rule -> rule.deliveryOrder().isEmpty()).isPresent()) {
      var message = "only operations have a delivery order: use 'rule: operations', or remove it";
      section.mapping().context().fail(delivery.get().place(), message);
      return named;
    }
    return delivery.map(value -> value.constant(DeliveryOrder.values()).rule()).or(() -> named);
  }

  private static Rule namedRule(YamlValue value) {
    return Rule.parse(OldRuleNames.upgrade(value.text()))
        .filter(Rule.LISTED::contains)
        .orElseGet(() -> value.oneOf(Rule.LISTED, Rule::keyword));
  }

  private static Topology topology(YamlValue value) {
    return value.oneOf(List.of(Topology.values()), Topology::text);
  }

  private Lesson.Claim claim(YamlValue value) {
    var claim = value.section(KnownKeys.CLAIM);
    return context.recordPlace(
        new Lesson.Claim(claim.text("id"), claim.localizedText("says"), claim.condition("holds")),
        value.place());
  }

  private Lesson.FailingScenario failingScenario(YamlValue value) {
    var wrong = value.section(KnownKeys.WRONG);
    return context.recordPlace(
        new Lesson.FailingScenario(scenario(wrong), wrong.text("fails")), value.place());
  }

  static AlternativeSetup scenario(YamlSection section) {
    var scenario =
        new AlternativeSetup(
            rule(section).orElse(null),
            section.find("log").map(YamlValue::isOn).orElse(null),
            section.find("topology").map(LessonReader::topology).orElse(null),
            section.find("gossip").map(YamlValue::gossip).orElse(null),
            section.commands("do"));
    return section.mapping().context().recordPlace(scenario, section.place());
  }
}
