package hearsay.ui.model.settings;

import hearsay.base.text.Printable;
import hearsay.base.text.Quantities;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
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
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;

/// The JSON form of [LabSettings]. Missing settings get their defaults; unknown ones are ignored.
final class SettingsJson {
  private static final Texts TEXTS = Texts.of(SettingsJson.class, "settings");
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
      out.writeString(rule.storedName().toUpperCase(Locale.ROOT));
    }
  }

  private static final class RuleReader extends ValueDeserializer<Rule> {
    @Override
    public Rule deserialize(JsonParser parser, DeserializationContext context) {
      return Rule.parse(parser.getString().strip())
          .orElseThrow(() -> DatabindException.from(parser, "not a rule"));
    }
  }

  private static final class LevelReader extends ValueDeserializer<DetailLevel> {
    @Override
    public DetailLevel deserialize(JsonParser parser, DeserializationContext context) {
      return DetailLevel.parse(parser.getString())
          .orElseThrow(() -> DatabindException.from(parser, "not a level"));
    }
  }

  private SettingsJson() {}

  static byte[] write(LabSettings settings) {
    return MAPPER.writeValueAsBytes(settings);
  }

  /// Returns `stored` with the changes that lead from `before` to `after`.
  static LabSettings merge(LabSettings before, LabSettings after, LabSettings stored) {
    ObjectNode merged = MAPPER.valueToTree(stored);
    SettingsMerge.apply(MAPPER.valueToTree(before), MAPPER.valueToTree(after), merged);
    return MAPPER.treeToValue(merged, LabSettings.class);
  }

  /// Parses the settings, or throws [IllegalArgumentException] with a user-facing message.
  static LabSettings read(String text) {
    var file = parse(text);
    if (file.path("activity") instanceof ObjectNode activity) {
      activity.set("attempts", MAPPER.valueToTree(attempts(activity.path("attempts"))));
    }
    ObjectNode tree = MAPPER.valueToTree(LabSettings.DEFAULT);
    overlay(tree.withObject("/looks"), file.deepCopy()); // older files have these at the top level
    overlay(tree, file);
    if (!file.path("activity").has("study")) {
      passFullScores(tree.withObject("/activity"));
    }
    if (!file.path("start").path("cluster").hasNonNull("count")) {
      var cluster = tree.withObject("/start/cluster");
      Rule.parse(cluster.path("rule").asString(""))
          .ifPresent(rule -> cluster.put("count", rule.defaultNodes()));
    }
    tree.withObject("/looks/keys/changed")
        .retain(Stream.of(KeyCommand.values()).map(Enum::name).toList())
        .removeIf(JsonNode::isContainer);
    try {
      var settings = MAPPER.treeToValue(tree, LabSettings.class);
      if (file.path("start").has("stage") || !file.path("panes").has("bottomTab")) {
        return settings;
      }
      var stage = settings.panes().impliedStage(settings.start().level());
      tree.withObject("/start").put("stage", stage.name());
      return MAPPER.treeToValue(tree, LabSettings.class);
    } catch (JacksonException e) {
      if (e instanceof ValueInstantiationException
          && e.getCause() instanceof IllegalArgumentException outOfRange) {
        throw outOfRange;
      }
      var name = "";
      JsonNode value = tree;
      for (var step : e.getPath()) {
        name = Objects.requireNonNullElse(step.getPropertyName(), name);
        value = value.isArray() ? value.path(step.getIndex()) : value.path(name);
      }
      throw invalid(name, value);
    }
  }

  /// A damaged attempt must not cost the other settings, and a missing field is never guessed.
  private static List<SavedAttempt> attempts(JsonNode stored) {
    var attempts = new ArrayList<SavedAttempt>();
    for (var attempt : stored) {
      if (attempt.path("key").isString()) {
        try {
          attempts.add(
              MAPPER
                  .readerFor(SavedAttempt.class)
                  .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                  .readValue(attempt));
        } catch (JacksonException e) {
          attempts.add(SavedAttempt.damaged(attempt.path("key").asString()));
        }
      }
    }
    return attempts;
  }

  /// Earlier releases did not record hints, so their full scores count as passed.
  private static void passFullScores(ObjectNode activity) {
    var passed = activity.withArray("/study/passedLessons");
    for (var score : activity.path("lessonScores")) {
      if (score.path("lesson").isString() && score.path("points").equals(score.path("total"))) {
        passed.add(score.path("lesson"));
      }
    }
  }

  private static ObjectNode parse(String text) {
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
    file.forEachEntry(
        (name, value) -> {
          if (defaults.get(name) instanceof ObjectNode section && value.isObject()) {
            overlay(section, value);
          } else if (defaults.path(name).isObject()
              || (value.isNull() && defaults.hasNonNull(name))) {
            throw invalid(name, value);
          } else if (!value.isNull()) {
            defaults.set(name, value);
          }
        });
  }

  private static IllegalArgumentException invalid(String name, JsonNode value) {
    var text = value.isString() ? value.asString() : value.toString();
    return error("value", name, value.isObject() ? "{…}" : Printable.shortened(text));
  }

  private static IllegalArgumentException error(String key, Object... arguments) {
    return new IllegalArgumentException(TEXTS.get(key, arguments));
  }
}
