package hearsay.ui.export.page;

import hearsay.ui.draw.SvgSurface;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Finds the web addresses in an author's text. All other text stays text.
///
/// An address runs to the next space, without the punctuation at its end. It becomes a link unless
/// its last part could be a word of the sentence: no link is better than a wrong one. An author can
/// settle that by enclosing the address in `<` and `>`, as RFC 3986 suggests in appendix C.
final class LinkedText {
  private static final String SCHEME = "(?i:https?)://";
  private static final String LETTERS = "\\p{L}\\p{M}\\p{N}";

  /// Spaces and invisible characters, except the joiners that Persian and Indic words contain.
  private static final String BLANK = "[\\p{Z}\\p{Cc}\\p{Cf}&&[^\\u200c\\u200d]]";

  /// The scripts in which the next word or a particle follows without a space.
  private static final String UNSPACED =
      "\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}\\p{IsThai}\\p{IsLao}\\p{IsKhmer}"
          + "\\p{IsMyanmar}\\p{IsTibetan}";

  /// The most that an address can span. Another address ends it, unless that is a part of its path
  /// or query, as in a web archive.
  private static final Pattern SPAN =
      Pattern.compile("\\b%1$s(?:(?!(?<![/=?#])%1$s)[^%2$s\"。、，])++".formatted(SCHEME, BLANK));

  private static final Pattern FINAL_PUNCTUATION =
      Pattern.compile("[^%s/=+_~$\\p{Pe}>-]+$".formatted(LETTERS));

  /// A top-level domain has no hyphen, except in Punycode.
  private static final Pattern WELL_FORMED =
      Pattern.compile(
          "%1$s(?:(?:[%2$s_-]++\\.)*+(?:xn--[\\w-]+|[%2$s]+)|\\[[\\p{XDigit}:]+])(?::\\d+)?(?:[/?#].*)?"
              .formatted(SCHEME, LETTERS));

  /// A suffix after an apostrophe, a change of script within the last word, or a Japanese particle.
  private static final Pattern SUFFIX =
      Pattern.compile(
          "(?:['’][\\p{L}\\p{M}]+|(?:\\p{Alnum}-?[\\p{L}&&\\P{IsLatin}]|/\\p{IsHiragana})[^/_]*)$");

  /// What could also be the sentence: a script without spaces, a sign outside ASCII other than the
  /// en dash of Wikipedia's titles, a last word after punctuation or dots, and a remark in
  /// brackets.
  private static final Pattern PROSE =
      Pattern.compile(
          ("[%1$s]|[^\\p{ASCII}%2$s–\\u200c\\u200d]|[^%2$s/.=?#&%%+@_~\\u200c\\u200d-][\\p{L}\\p{M}]+$"
               + "|\\.\\.[^/]*$|(?<!_)[(\\[<{][^(\\[<{]*[)\\]>}]$")
              .formatted(UNSPACED, LETTERS));

  private static final Pattern BLANKS = Pattern.compile("%s*+".formatted(BLANK));

  private LinkedText() {}

  /// Splits a text so that the parts at odd indices are its links.
  static List<String> parts(String text) {
    var parts = new ArrayList<String>();
    int done = 0;
    var span = SPAN.matcher(text);
    while (span.find()) {
      int start = span.start();
      var address = balanced(span.group());
      if (!text.startsWith("<" + address + ">", start - 1)) {
        address = FINAL_PUNCTUATION.matcher(address).replaceFirst("");
        if (!hasClearEnd(address, isAloneOnLine(text, start, start + address.length()))) {
          continue;
        }
      }
      if (WELL_FORMED.matcher(address).matches()) {
        parts.add(text.substring(done, start));
        parts.add(address);
        done = start + address.length();
      }
    }
    parts.add(text.substring(done));
    return parts;
  }

  /// Cuts a span at the first closing bracket that it has not opened.
  private static String balanced(String span) {
    int depth = 0;
    for (int index = 0; index < span.length(); index++) {
      depth += nesting(span.charAt(index));
      if (depth < 0) {
        return span.substring(0, index);
      }
    }
    return span;
  }

  private static int nesting(char sign) {
    int type = Character.getType(sign);
    if (sign == '<' || type == Character.START_PUNCTUATION) {
      return 1;
    }
    return sign == '>' || type == Character.END_PUNCTUATION ? -1 : 0;
  }

  private static boolean hasClearEnd(String address, boolean isAlone) {
    return address.chars().map(it -> nesting((char) it)).sum() == 0
        && !SUFFIX.matcher(address).find()
        && (isAlone || !PROSE.matcher(address).find());
  }

  private static boolean isAloneOnLine(String text, int start, int end) {
    var before = text.substring(text.lastIndexOf('\n', start) + 1, start);
    var after = text.substring(end).lines().findFirst().orElse("");
    return BLANKS.matcher(before + after).matches();
  }

  static String html(String text) {
    var html = new StringBuilder();
    var parts = parts(text);
    for (int index = 0; index < parts.size(); index++) {
      var part = SvgSurface.escaped(parts.get(index));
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
