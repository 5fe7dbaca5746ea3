package hearsay.base.text;

import java.util.List;
import java.util.ResourceBundle;

/// A language-independent reason for an event, or a short description of the event. Unlike a
/// [Phrase], a detail can be stored in a recording. Creating and comparing details needs no I/O.
public sealed interface Detail {
  Detail NONE = new Literal("");

  /// A translatable detail, consisting of a key in `details.properties` and message arguments.
  record Keyed(String key, List<Detail> arguments) implements Detail {
    public Keyed {
      arguments = List.copyOf(arguments);
    }

    @Override
    public boolean hasKey(String other) {
      return key.equals(other);
    }

    @Override
    public boolean isEmpty() {
      return false;
    }

    @Override
    public String text() {
      return Texts.of(Detail.class, "details")
          .get(key, arguments.stream().map(Detail::text).toArray());
    }

    /// Returns the English text, for logs and API responses.
    @Override
    public String toString() {
      return Language.inEnglish(this::text);
    }
  }

  /// Text that is never translated: a name, a number, or a message from the OS, a peer or a trace.
  record Literal(String text) implements Detail {
    @Override
    public List<Detail> arguments() {
      return List.of();
    }

    @Override
    public boolean hasKey(String key) {
      return false;
    }

    @Override
    public boolean isEmpty() {
      return text.isEmpty();
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /// Creates a translatable detail, wrapping each non-`Detail` argument in a `Literal`.
  static Detail of(String key, Object... arguments) {
    var details = new Detail[arguments.length];
    for (int i = 0; i < details.length; i++) {
      details[i] =
          arguments[i] instanceof Detail detail ? detail : literal(arguments[i].toString());
    }
    return new Keyed(key, List.of(details));
  }

  static Detail literal(String text) {
    return text.isEmpty() ? NONE : new Literal(text);
  }

  /// Returns a literal containing the failure's message or, if there is none, its class name.
  static Detail messageOf(Throwable failure) {
    var message = failure.getMessage();
    return literal(message == null ? failure.getClass().getSimpleName() : message);
  }

  static boolean isKnown(String key) {
    return ResourceBundle.getBundle("hearsay.base.text.details").containsKey(key);
  }

  /// Returns the text in the current language.
  String text();

  List<Detail> arguments();

  // Not a default method, which would create an initialization cycle between NONE and Literal.
  boolean hasKey(String key);

  boolean isEmpty();
}
