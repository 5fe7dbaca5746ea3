package hearsay.ui.export.page;

import hearsay.ui.draw.SvgSurface;
import java.util.regex.Pattern;

/// An author's text as HTML, in which web addresses are links and all other text stays text.
final class LinkedText {
  /// `links.js` uses it too, so it must mean the same in JavaScript and capture no group.
  static final Pattern ADDRESS = Pattern.compile("https?://[A-Za-z0-9./_-]*[A-Za-z0-9/]");

  private LinkedText() {}

  static String html(String text) {
    var html = new StringBuilder();
    var parts = ADDRESS.splitWithDelimiters(text, -1);
    for (int index = 0; index < parts.length; index++) {
      var part = SvgSurface.escaped(parts[index]);
      html.append(index % 2 == 0 ? part : "<a href=\"%1$s\">%1$s</a>".formatted(part));
    }
    return html.toString();
  }
}
