package hearsay.ui.model.bytes;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;

/// A field of an encoded message, in the current language.
///
/// @param name the full name, such as "entry 2 increments"
/// @param offset the index of its first byte in the frame
/// @param hex two digits per byte, without separators
/// @param node the colour index of the node that this field, or the latest before it, names
public record ByteField(String name, String value, int offset, String hex, Role role, int node) {
  private static final Texts TEXTS = Texts.of(ByteField.class);
  private static final int MAX_CAPTION_VALUE = 20;

  /// What a field is for, which decides its colour and its caption.
  public enum Role {
    /// The sender's address or its length, which precede the message.
    SENDER,
    TYPE,
    VERSION,
    VALUE,
    HASH,
    NODE,
    INCREMENTS,
    DECREMENTS,
    /// A node's entry in a vector of operations.
    COUNT,
    /// A length, an incarnation or another field that says little about the state.
    DETAIL
  }

  /// Whether the field says so little about the state that it has neither colour nor caption.
  public boolean isQuiet() {
    return role == Role.SENDER || role == Role.DETAIL;
  }

  public int length() {
    return hex.length() / 2;
  }

  /// Returns this field without the bytes from the frame's index `end` on.
  public ByteField until(int end) {
    var kept = hex.substring(0, 2 * Math.clamp(end - offset, 0, length()));
    return new ByteField(name, value, offset, kept, role, node);
  }

  /// Returns the two digits of the field's byte at `index`.
  public String digits(int index) {
    return hex.substring(2 * index, 2 * index + 2);
  }

  /// The number of zero bytes before the first significant one. The last byte always counts.
  public int leadingZeros() {
    int zeros = 0;
    while (zeros < length() - 1 && hex.startsWith("00", 2 * zeros)) {
      zeros++;
    }
    return zeros;
  }

  /// Returns the name and the value in a few words, such as "version 3".
  public String caption() {
    return switch (role) {
      case TYPE -> TEXTS.get("caption.type", shortCaption());
      case NODE -> TEXTS.get("caption.node", shortValue());
      case INCREMENTS -> TEXTS.get("caption.increments", shortValue());
      case DECREMENTS -> TEXTS.get("caption.decrements", shortValue());
      case COUNT -> TEXTS.get("caption.count", shortValue());
      case HASH -> name;
      case SENDER, VERSION, VALUE, DETAIL ->
          TEXTS.get(isNumber() ? "caption" : "caption.text", name, shortValue());
    };
  }

  /// Returns a caption for a place that is too narrow for [#caption].
  public String shortCaption() {
    return switch (role) {
      case TYPE -> value.substring(value.indexOf(' ') + 1).replace('_', ' ');
      case NODE, COUNT -> shortValue();
      case INCREMENTS -> "+" + shortValue();
      case DECREMENTS -> "−" + shortValue();
      case SENDER, VERSION, VALUE, HASH, DETAIL -> caption();
    };
  }

  private boolean isNumber() {
    return value.matches("[+-]?\\d+");
  }

  private String shortValue() {
    var text = NodeNames.printable(value);
    return text.codePointCount(0, text.length()) <= MAX_CAPTION_VALUE
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_CAPTION_VALUE - 1)) + "…";
  }
}
