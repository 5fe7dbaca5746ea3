package hearsay.journal.file;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import hearsay.engine.crdt.Basis;
import hearsay.engine.protocol.Message;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.file.migration.LegacySnapshots;
import hearsay.journal.snapshot.ClusterSnapshot;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/// The strict JSON mapper for recordings, which rejects unknown fields and does not coerce types.
public final class RecordingJson {
  /// The maximum JSON nesting depth, which no valid recording reaches.
  private static final int MAX_NESTING = 40;

  private static final int MAX_NUMBER_LENGTH = 400;
  private static final int MAX_NAME_LENGTH = 2_000;

  /// The shared mapper. It escapes non-ASCII characters because text received from peers can
  /// contain unpaired surrogates, which UTF-8 cannot encode.
  public static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(MAX_NESTING)
                          .maxNumberLength(MAX_NUMBER_LENGTH)
                          .maxNameLength(MAX_NAME_LENGTH)
                          .build())
                  .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                  .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
                  .build())
          .addModule(new RecordingTypes())
          .addMixIn(JournalEvent.class, TypeTagged.class)
          .addMixIn(Message.class, TypeTagged.class)
          .addMixIn(Basis.class, TypeTagged.class)
          .addMixIn(Step.class, TypeTagged.class)
          .withConfigOverride(
              ClusterSnapshot.class,
              type ->
                  type.setIgnorals(
                      JsonIgnoreProperties.Value.forIgnoredProperties(
                          LegacySnapshots.RETIRED_FIELDS)))
          .changeDefaultPropertyInclusion(
              parts -> parts.withValueInclusion(JsonInclude.Include.NON_NULL))
          .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .withCoercionConfig(
              LogicalType.Textual,
              text ->
                  text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                      .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          // Otherwise Jackson looks up constants by toString() and ignores their stored names.
          .disable(EnumFeature.READ_ENUMS_USING_TO_STRING)
          .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .build();

  private RecordingJson() {}

  /// A mix-in that tags each record of a sealed interface with the record's [StoredNames] name.
  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  private interface TypeTagged {}
}
