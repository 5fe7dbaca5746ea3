package hearsay.ui.export.page;

import hearsay.ui.draw.SvgSurface;
import java.util.regex.Pattern;

/// An author's text as HTML, in which web addresses are links and all other text stays text.
final class LinkedText {
  private static final String LETTERS = "\\p{L}\\p{M}\\p{N}";
  private static final String HOST =
      "(?:[%1$s](?:[%1$s._-]*[%1$s])?|\\[[0-9A-Fa-f:]+\\])(?::[0-9]+)?".formatted(LETTERS);

  /// What may end an address. Other punctuation at its end belongs to the sentence.
  private static final String LAST = "[" + LETTERS + "/=+_~$-]";

  /// Wikipedia's titles also have en dashes and, in Persian, zero-width non-joiners.
  private static final String INNER = "[" + LETTERS + "/=+_~$.,:;!?#@&%*'\\u2013\\u200c-]";

  /// A closing bracket belongs to an address only if the opening one does.
  private static final String BRACKETS = "(?:\\(%1$s*\\)|\\[%1$s*\\])".formatted(INNER);

  /// `links.js` uses it too, so it must mean the same in JavaScript and capture no group.
  static final Pattern ADDRESS =
      Pattern.compile(
          "\\b[Hh][Tt][Tt][Pp][Ss]?://%1$s(?:(?=[/?#])(?:%2$s*%3$s)*(?:%2$s*%4$s)?)?"
              .formatted(HOST, INNER, BRACKETS, LAST));

  private LinkedText() {}

  static String html(String text) {
    var html = new StringBuilder();
    var parts = ADDRESS.splitWithDelimiters(text, -1);
    for (int index = 0; index < parts.length; index++) {
      var part = SvgSurface.escaped(parts[index]);
      html.append(index % 2 == 0 ? part : link(part));
    }
    return html.toString();
  }

  /// A new tab keeps the reader's place, and also shows a site that refuses to be in a frame.
  private static String link(String address) {
    return "<a href=\"%1$s\" target=\"_blank\" rel=\"noreferrer\" dir=\"ltr\">%1$s</a>"
        .formatted(address);
  }
}
