package hearsay.verify.rule.program;

import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.rule.RuleFault;
import java.util.ArrayList;
import java.util.List;

/// The splitting of a command into words. Quotes group words as in a shell, but nothing is
/// expanded. A backslash escapes only a space, a quote or a backslash, and nothing on Windows.
final class CommandWords {
  private CommandWords() {}

  /// Returns a word for [ProcessBuilder], which does not escape quotation marks on Windows.
  static String escaped(String word) {
    return OperatingSystem.WINDOWS.isCurrent() ? word.replaceAll("(\\\\*)\"", "$1$1\\\\\"") : word;
  }

  static List<String> split(String command) {
    boolean hasEscapes = !OperatingSystem.WINDOWS.isCurrent();
    var words = new ArrayList<String>();
    var word = new StringBuilder();
    boolean isInWord = false;
    char quote = 0;
    int next = 0;
    while (next < command.length()) {
      char c = command.charAt(next++);
      if (quote == 0 && Character.isWhitespace(c)) {
        if (isInWord) {
          words.add(word.toString());
          word.setLength(0);
        }
        isInWord = false;
        continue;
      }
      isInWord = true;
      var escapable = quote == 0 ? " '\"\\" : quote == '"' ? "\"\\" : "";
      if (hasEscapes
          && c == '\\'
          && next < command.length()
          && escapable.indexOf(command.charAt(next)) >= 0) {
        word.append(command.charAt(next++));
      } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
        quote = quote == 0 ? c : 0;
      } else {
        word.append(c);
      }
    }
    if (isInWord) {
      words.add(word.toString());
    }
    if (quote != 0 || words.isEmpty()) {
      var detail = Detail.of("rule.command.form", Printable.shortened(command));
      throw new RuleFault(RuleFault.Kind.UNREADABLE, detail, 0);
    }
    return List.copyOf(words);
  }
}
