package hearsay.story;

import hearsay.base.text.NearestWord;
import hearsay.base.text.ProcessNames;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Finds the command that a refused one was meant to be.
final class Usage {
  /// One or more examples of each verb, which begin with it.
  static final List<String> EXAMPLES =
      List.of(
          """
          add 1 at n1; subtract 1 at n1; remove milk at n1; together n1 +1, n2 +1
          clock n1 30 s fast; read at n1; timeout; consistency majority; cut n1-n2; cut n1->n2
          split n1 n2 | n3; isolate n1; heal n1-n2; heal all; lose 30 % on n1-n2
          faults n1-n2 latency 200 ms loss 5 %; crash n1; restart n1; join; join 3; leave n1
          amnesia on; topology ring; start over; manual off; gossip push; round; round at n1
          hold n1->n2; receive n1->n2; drop m1 to n2; duplicate m1 to n2; keep m1 to n2
          rule versioned; nodes 5; seed 7; log on; bug sums; show diagram vector
          pause; play; names P Q R; meanwhile n2+1; crash discovery; restart discovery; erase n1\
          """
              .split("; |\n", -1));

  /// Words that are not accepted as a command, and an example of the command to use instead.
  private record Synonym(Pattern words, String example) {
    Synonym(String regex, String example) {
      this(Pattern.compile("(?iU)(?:" + regex + ")\\b"), example);
    }
  }

  private static final List<Synonym> SYNONYMS =
      List.of(
          new Synonym("add\\h++(?:nodes?\\h++)?n\\d++", "join"),
          new Synonym("mute|block|disconnect", "cut n1->n2, n1->n3"),
          new Synonym("deafen", "cut n2->n1, n3->n1"),
          new Synonym("concurrent|nebenläufig|eşzamanlı", "together n1 +1, n2 +1"),
          new Synonym(
              "partition|halves|random\\h++split|hälften|zufällig|ikiye|rastgele",
              "split n1 n2 | n3"),
          new Synonym("slow|delay|latency|set\\h++faults", "faults n1-n2 latency 200 ms"),
          new Synonym("set\\h++clock", "clock n1 30 s fast"),
          new Synonym("kill|stop|\\w++\\h++crashes", "crash n1"),
          new Synonym("wait\\h++\\d++\\h*+\\w*+", "timeout"),
          new Synonym("after", "after 2 arrivals crash n1"),
          new Synonym("wipe", "erase n1"),
          new Synonym("reconnect|connect|repair", "heal all"),
          new Synonym("increment|decrement|apply|update", "n1+1"),
          new Synonym("send|merge|sync|deliver", "n1>n2"),
          new Synonym("servers|replicas|\\d++\\h++(?:nodes|servers|replicas)", "nodes 5"),
          new Synonym("reset", "start over"));

  private Usage() {}

  /// Returns the verb that matches a word, allowing for a typo.
  static Optional<String> verb(String word) {
    var lower = word.toLowerCase(Locale.ROOT);
    return NearestWord.of(lower, StoryParser.VERBS)
        .filter(it -> lower.startsWith(it.substring(0, 1)));
  }

  /// Creates the error for a command that has the wrong syntax.
  ///
  /// @param shown the command as it was typed
  /// @param word its first word
  /// @param reason what the parser expected
  /// @param names those to use in the reason and the examples
  static StoryException refusal(
      String shown, String command, String word, String reason, ProcessNames names) {
    var synonym = synonym(command).map(names::inNotation);
    if (synonym.isPresent()) {
      return StoryException.of(ErrorKind.SYNTAX, "story.synonym", shown, synonym.get());
    }
    if (word.startsWith("compar")) {
      return StoryException.of(ErrorKind.SYNTAX, "slip.compare", shown);
    }
    var verb = verb(word).orElse("");
    var examples = examples(verb).map(names::inNotation);
    if (examples.isEmpty()) {
      return StoryException.of(
          ErrorKind.SYNTAX,
          CommandParser.VERBS.contains(word) ? "story.lesson" : "slip.unknown",
          shown);
    }
    return verb.equals(word)
        ? StoryException.of(
            ErrorKind.SYNTAX, "story.usage", shown, names.inNotation(reason), examples.get())
        : StoryException.of(ErrorKind.SYNTAX, "story.verb", shown, word, examples.get());
  }

  /// Returns the examples of a verb in quotation marks, or nothing if stories have no use for it.
  private static Optional<String> examples(String verb) {
    return EXAMPLES.stream()
        .filter(it -> it.split(" ", 2)[0].equals(verb))
        .map("‘%s’"::formatted)
        .reduce((one, other) -> one + ", " + other);
  }

  /// Returns an example of the command for which the notation has other words.
  static Optional<String> synonym(String command) {
    return SYNONYMS.stream()
        .filter(it -> it.words().matcher(command).lookingAt())
        .map(Synonym::example)
        .findFirst();
  }
}
