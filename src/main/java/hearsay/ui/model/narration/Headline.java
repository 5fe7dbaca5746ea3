package hearsay.ui.model.narration;

import hearsay.ui.model.narration.claim.VerdictText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A way to divide a status between the message bar's headline and the line under it. A headline
/// has one font size, so a sentence that is too long ends after a clause and continues in the line.
public record Headline(String words, String line) {
  /// The width that the bar gives a headline in any usual window, in ems of the headline's font.
  /// The first clause of every headline must fit in it, in every language.
  public static final int WIDTH_EM = 26;

  /// A space after a colon or semicolon outside parentheses, or before a final parenthesis.
  private static final Pattern CLAUSE_END =
      Pattern.compile("(?<=[:;]) (?![^()]*\\))| (?=\\([^()]*\\)$)");

  /// Returns the divisions from the whole sentence down to its first clause.
  public static List<Headline> choices(VerdictText status) {
    var sentence = status.text();
    var choices = new ArrayList<Headline>();
    for (var end : CLAUSE_END.matcher(sentence).results().toList()) {
      var rest = sentence.substring(end.end());
      choices.add(
          new Headline(
              sentence.substring(0, end.start()).replaceFirst(";$", ""),
              status.detail().isEmpty()
                  ? rest
                  : rest + (rest.endsWith(".") ? " " : ". ") + status.detail()));
    }
    choices.add(new Headline(sentence, status.detail()));
    return List.copyOf(choices.reversed());
  }
}
