package hearsay.ui.model.settings;

import hearsay.base.text.Printable;
import hearsay.base.text.Quantities;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.migration.OldRuleNames;
import hearsay.ui.model.settings.migration.OldSettings;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;

/// The JSON form of [LabSettings]. Missing and invalid settings get their defaults, and unknown
/// ones are ignored.
final class SettingsJson {
  private static final Texts SETTINGS = Texts.of(SettingsJson.class, "settings");
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
          .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .enable(SerializationFeature.INDENT_OUTPUT)
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .addModule(
              new SimpleModule()
                  .addSerializer(ClusterSettings.class, new ClusterWriter())
                  .addDeserializer(ClusterSettings.class, new ClusterReader())
                  .addSerializer(Rule.class, new RuleWriter())
                  .addDeserializer(Rule.class, new RuleReader())
                  .addSerializer(DetailLevel.class, new LevelWriter())
                  .addDeserializer(DetailLevel.class, new LevelReader())
                  .addDeserializer(Boolean.class, new Flag())
                  .addDeserializer(boolean.class, new Flag()))
          .build();

  /// A boolean deserializer that also accepts words such as "yes" and "off".
  private static final class Flag extends ValueDeserializer<Boolean> {
    @Override
    public Boolean deserialize(JsonParser parser, DeserializationContext context) {
      return Quantities.flag(parser.getString())
          .orElseThrow(() -> DatabindException.from(parser, "not a boolean"));
    }
  }

  private static final class ClusterWriter extends ValueSerializer<ClusterSettings> {
    @Override
    public void serialize(
        ClusterSettings cluster, JsonGenerator out, SerializationContext context) {
      context.writeValue(out, ClusterJson.of(cluster));
    }
  }

  private static final class ClusterReader extends ValueDeserializer<ClusterSettings> {
    @Override
    public ClusterSettings deserialize(JsonParser parser, DeserializationContext context) {
      return context.readValue(parser, ClusterJson.class).settings();
    }
  }

  private static final class RuleWriter extends ValueSerializer<Rule> {
    @Override
    public void serialize(Rule rule, JsonGenerator out, SerializationContext context) {
      out.writeString(rule.keyword().toUpperCase(Locale.ROOT));
    }
  }

  private static final class RuleReader extends ValueDeserializer<Rule> {
    @Override
    public Rule deserialize(JsonParser parser, DeserializationContext context) {
      return rule(parser.getString())
          .orElseThrow(() -> DatabindException.from(parser, "not a rule"));
    }
  }

  private static final class LevelWriter extends ValueSerializer<DetailLevel> {
    @Override
    public void serialize(DetailLevel level, JsonGenerator out, SerializationContext context) {
      out.writeString(level.keyword().toUpperCase(Locale.ROOT));
    }
  }

  private static final class LevelReader extends ValueDeserializer<DetailLevel> {
    @Override
    public DetailLevel deserialize(JsonParser parser, DeserializationContext context) {
      return DetailLevel.parse(OldSettings.upgradeLevel(parser.getString().strip()))
          .orElseThrow(() -> DatabindException.from(parser, "not a level"));
    }
  }

  private SettingsJson() {}

  private static Optional<Rule> rule(String name) {
    return Rule.parse(OldRuleNames.upgrade(name.strip()));
  }

  /// Returns a file with the settings, and with any progress that has yet to be migrated.
  static byte[] write(LabSettings settings, Optional<ObjectNode> progress) {
    ObjectNode file = MAPPER.valueToTree(settings);
    progress.ifPresent(file.withObject("/activity")::setAll);
    return MAPPER.writeValueAsBytes(file);
  }

  /// Returns `stored` with the changes that lead from `before` to `after`.
  static LabSettings merge(LabSettings before, LabSettings after, LabSettings stored) {
    ObjectNode merged = MAPPER.valueToTree(stored);
    SettingsMerge.apply(MAPPER.valueToTree(before), MAPPER.valueToTree(after), merged);
    return MAPPER.treeToValue(merged, LabSettings.class);
  }

  /// Returns the valid settings of a file. `refused` hears of each other value, in words for users.
  static LabSettings read(ObjectNode file, Consumer<String> refused) {
    try {
      return convert(file);
    } catch (IllegalArgumentException _) {
      var accepted = MAPPER.createObjectNode();
      accept(file, accepted, () -> convert(accepted), refused);
      return convert(accepted);
    }
  }

  /// Copies what passes `check`. A section is taken whole if possible, because some of its values
  /// are valid only together.
  private static void accept(
      JsonNode from, ObjectNode to, Runnable check, Consumer<String> refused) {
    from.forEachEntry((name, value) -> {
      to.set(name, value);
      if (passes(check)) {
        return;
      }
      var section = to.putObject(name);
      if (value.isObject() && passes(check)) {
        accept(value, section, check, refused);
      } else {
        to.remove(name);
        var text = value.isString() ? value.asString() : value.toString();
        refused.accept(
            SETTINGS.get("value", name, value.isObject() ? "{…}" : Printable.shortened(text)));
      }
    });
  }

  private static boolean passes(Runnable check) {
    try {
      check.run();
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /// Converts a file, or throws [IllegalArgumentException] if any value is invalid.
  private static LabSettings convert(ObjectNode file) {
    ObjectNode tree = MAPPER.valueToTree(LabSettings.DEFAULT);
    overlay(tree, OldSettings.moved(file));
    overlay(tree, file.deepCopy());
    if (!file.path("start").path("cluster").hasNonNull("count")) {
      var cluster = tree.withObject("/start/cluster");
      rule(cluster.path("rule").asString(""))
          .ifPresent(rule -> cluster.put("count", rule.defaultNodes()));
    }
    tree.withObject("/looks/keys/changed")
        .retain(Stream.of(KeyCommand.values()).map(Enum::name).toList())
        .removeIf(JsonNode::isContainer);
    try {
      var settings = MAPPER.treeToValue(tree, LabSettings.class);
      if (!OldSettings.hasTabForStage(file)) {
        return settings;
      }
      var stage = settings.panes().impliedStage(settings.start().level());
      tree.withObject("/start").put("stage", stage.name());
      return MAPPER.treeToValue(tree, LabSettings.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e);
    }
  }

  /// Parses a file, or throws [IllegalArgumentException] with a user-facing message.
  static ObjectNode parse(String text) {
    try (var parser = MAPPER.createParser(text)) {
      JsonNode root = MAPPER.readTree(parser);
      if (root instanceof ObjectNode object && parser.nextToken() == null) {
        return object;
      }
      throw error("object");
    } catch (JacksonException e) {
      int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
      throw error("syntax", line);
    }
  }

  private static void overlay(ObjectNode defaults, JsonNode file) {
    file.forEachEntry((name, value) -> {
      if (defaults.get(name) instanceof ObjectNode section && value.isObject()) {
        overlay(section, value);
      } else if (defaults.path(name).isObject() || (value.isNull() && defaults.hasNonNull(name))) {
        throw new IllegalArgumentException(name);
      } else if (!value.isNull()) {
        defaults.set(name, value);
      }
    });
  }

  private static IllegalArgumentException error(String key, Object... arguments) {
    return new IllegalArgumentException(SETTINGS.get(key, arguments));
  }
}
