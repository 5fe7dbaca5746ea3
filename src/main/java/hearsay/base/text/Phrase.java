package hearsay.base.text;

import java.util.List;

/// A translatable message, consisting of a resource bundle key and arguments. Phrases are stored
/// and compared in this form, and are translated only for display.
///
/// @param arguments immutable values for `{0}`, `{1}` and so on; an argument may itself be a phrase
public record Phrase(Texts bundle, String key, List<Object> arguments) {
  public Phrase {
    arguments = List.copyOf(arguments);
  }

  /// Returns the text in the current language.
  @Override
  public String toString() {
    return bundle.get(key, arguments.toArray());
  }
}
