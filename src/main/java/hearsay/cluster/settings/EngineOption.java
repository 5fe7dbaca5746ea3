package hearsay.cluster.settings;

import hearsay.base.text.StoredTextTranslator;
import java.util.List;

/// A start-up option of a third-party engine.
///
/// @param label the display label, such as "notification interval"
/// @param values the allowed values, with the engine's default first
/// @param fastest the value that propagates updates fastest
public record EngineOption(
    String key, String label, List<String> values, String fastest, String chosen) {
  private static final StoredTextTranslator TRANSLATOR =
      StoredTextTranslator.of(EngineOption.class, "engines");

  public EngineOption {
    values = List.copyOf(values);
    if (!values.contains(chosen) || !values.contains(fastest)) {
      throw new IllegalArgumentException(
          "'%s' must be one of %s, not '%s'".formatted(key, String.join(", ", values), chosen));
    }
  }

  /// Returns the label in the current language.
  @Override
  public String label() {
    return TRANSLATOR.translate(label);
  }

  /// Returns a copy with `value` selected, or throws [IllegalArgumentException] if it is
  /// unsupported.
  public EngineOption with(String value) {
    return new EngineOption(key, label, values, fastest, value);
  }
}
