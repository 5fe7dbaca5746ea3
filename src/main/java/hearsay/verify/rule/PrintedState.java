package hearsay.verify.rule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// A printed state or a part of one, read as text with lists of parts in brackets. Any text can be
/// read.
///
/// @param key the key or name of an entry or field with its `: ` or `=`, or an empty string
/// @param texts the text before, between and after the groups, including their brackets
record PrintedState(String key, List<String> texts, List<List<PrintedState>> groups) {
  /// Brackets below this depth are read as plain text.
  private static final int MAX_DEPTH = 50;

  static PrintedState parse(String text) {
    return new Parser(text).part("", 0);
  }

  /// Prints the part with each list of elements rearranged.
  String print(UnaryOperator<List<String>> arrange) {
    return key + value(arrange);
  }

  /// Prints the part without its key.
  String value() {
    return value(UnaryOperator.identity());
  }

  private String value(UnaryOperator<List<String>> arrange) {
    var printed = new StringBuilder(texts.getFirst());
    for (int i = 0; i < groups.size(); i++) {
      var elements = groups.get(i).stream().map(part -> part.print(arrange)).toList();
      printed.append(String.join(", ", arrange.apply(elements))).append(texts.get(i + 1));
    }
    return printed.toString();
  }

  private static final class Parser {
    private final String text;
    private int at;

    Parser(String text) {
      this.text = text;
    }

    PrintedState part(String key, int depth) {
      var texts = new ArrayList<String>();
      var groups = new ArrayList<List<PrintedState>>();
      while (isAt(" ")) {
        at++;
      }
      int start = at;
      int from = at;
      while (at < text.length() && !(depth > 0 && isAt(",)]}"))) {
        char c = text.charAt(at++);
        if (c == '"' || c == '\'') {
          skipString(c);
        } else if ((c == ':' || c == '=') && depth > 0 && key.isEmpty()) {
          return part(text.substring(start, at) + (c == ':' ? " " : ""), depth);
        } else if ("([{".indexOf(c) >= 0 && depth < MAX_DEPTH) {
          texts.add(text.substring(from, at));
          groups.add(group(depth + 1));
          from = at;
          at = Math.min(at + 1, text.length());
        }
      }
      texts.add(text.substring(from, at).stripTrailing());
      return new PrintedState(key, texts, groups);
    }

    private List<PrintedState> group(int depth) {
      var parts = new ArrayList<PrintedState>();
      while (at < text.length() && !isAt(")]}")) {
        if (isAt(", ")) {
          at++;
        } else {
          parts.add(part("", depth));
        }
      }
      return parts;
    }

    private void skipString(char quote) {
      for (int i = at; i < text.length(); i += text.charAt(i) == '\\' ? 2 : 1) {
        if (text.charAt(i) == quote) {
          at = i + 1;
          return;
        }
      }
    }

    private boolean isAt(String characters) {
      return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
    }
  }
}
