package hearsay.verify.rule.project;

/// String literals, which Java and Python delimit alike.
final class Literals {
  private Literals() {}

  /// Returns the index after the literal whose quotation mark is at `start`. Unless it has three
  /// marks, an unclosed literal ends with its line.
  static int end(String text, int start) {
    var mark = text.substring(start, start + 1);
    var closing = text.startsWith(mark.repeat(3), start) ? mark.repeat(3) : mark;
    for (int i = start + closing.length(); i < text.length(); i++) {
      if (text.startsWith(closing, i)) {
        return i + closing.length();
      } else if (text.charAt(i) == '\n' && closing.length() == 1) {
        return i;
      } else if (text.charAt(i) == '\\') {
        i++;
      }
    }
    return text.length();
  }
}
