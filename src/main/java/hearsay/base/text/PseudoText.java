package hearsay.base.text;

/// Pseudo-localization of English text; see [Language#PSEUDO].
final class PseudoText {
  private static final String PLAIN = "AEIOUYCNSZaeiouycnsz";
  private static final String ACCENTED = "ÅÉÎÖÛÝÇÑŠŽåéîöûýçñšž";

  /// Every third letter is doubled, to approximate the length of German and Turkish.
  private static final int DOUBLED = 3;

  private PseudoText() {}

  /// Lengthens the text and adds accents and brackets. Placeholders such as `{0}` are unchanged.
  static String of(String text) {
    var pseudo = new StringBuilder("[");
    int depth = 0;
    int letters = 0;
    for (int i = 0; i < text.length(); i++) {
      char letter = text.charAt(i);
      depth += letter == '{' ? 1 : 0;
      int place = depth == 0 ? PLAIN.indexOf(letter) : -1;
      char accented = place < 0 ? letter : ACCENTED.charAt(place);
      pseudo.append(accented);
      if (depth == 0 && Character.isLetter(letter) && ++letters % DOUBLED == 0) {
        pseudo.append(accented);
      }
      depth -= letter == '}' ? 1 : 0;
    }
    return pseudo.append(']').toString();
  }
}
