package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The names in `split America: n1 n4 | Europe: n2 n3`. They are read before the rest of the
/// command, because they keep their capitals. The colon ends a name, so that may have spaces.
///
/// @param command the command with spaces in place of the names and their colons
/// @param names one for each side, and empty for a side that has no name or only its letter
record SideLabels(String command, List<String> names) {
  private static final Pattern SPLIT = Pattern.compile("(?i)\\h*+split\\h");

  /// A side that begins with a word, which is followed by more.
  private static final Pattern FIRST_WORD =
      Pattern.compile("\\h*+(" + ProcessNames.WORD + ")[\\h=-]++[^\\h=:-]");

  /// The letters that stand for nodes in steps, and for sides without a name.
  static final Pattern LETTER = Pattern.compile("(?i)[a-l]");

  /// Takes the names out of a `split`. Any other command stays as it is.
  static SideLabels read(String command, ProcessNames nodes) throws StoryException {
    var verb = SPLIT.matcher(command);
    if (!verb.lookingAt()) {
      return new SideLabels(command, List.of());
    }
    var sides = new ArrayList<String>();
    var names = new ArrayList<String>();
    var used = new HashSet<String>();
    for (var side : command.substring(verb.end()).split("\\|", -1)) {
      int colon = side.indexOf(':');
      var name = colon < 0 ? "" : side.substring(0, colon).strip().replaceAll("\\h+", "_");
      if (colon >= 0) {
        checkNamed(name, side, nodes);
        if (!used.add(ShortNotation.lowerCase(name))) {
          throw StoryException.of(ErrorKind.SYNTAX, "side.twice", name);
        }
      }
      boolean isLetter = LETTER.matcher(name).matches();
      var letter = Character.toString('A' + names.size());
      if (isLetter && !name.equalsIgnoreCase(letter)) {
        throw StoryException.of(ErrorKind.SYNTAX, "side.letter", name, letter);
      }
      names.add(isLetter ? "" : name);
      sides.add(" ".repeat(colon + 1) + side.substring(colon + 1));
    }
    return new SideLabels(verb.group() + String.join("|", sides), names);
  }

  /// Gives the names to what was parsed from [#command].
  Command addTo(Command parsed) {
    return parsed instanceof Step.Split split ? new Step.Split(split.groups(), names) : parsed;
  }

  /// Explains a refused `split` in which a side seems to have a name, but no colon.
  static Optional<StoryException> missingColon(String command, ProcessNames nodes) {
    var verb = SPLIT.matcher(command);
    return Stream.of((verb.lookingAt() ? command.substring(verb.end()) : "").split("\\|", -1))
        .map(FIRST_WORD::matcher)
        .filter(Matcher::lookingAt)
        .map(it -> it.group(1))
        .filter(it -> !isTaken(it, nodes) && !LETTER.matcher(it).matches())
        .findFirst()
        .map(it -> StoryException.of(ErrorKind.SYNTAX, "side.colon", Printable.shortened(it)));
  }

  private static void checkNamed(String name, String side, ProcessNames nodes)
      throws StoryException {
    if (name.isEmpty()) {
      throw StoryException.of(ErrorKind.SYNTAX, "side.unnamed");
    }
    // In `n1 n2 Europe: n3`, the first word is a node and no part of the name.
    var parts = side.split(":", -1);
    var words = List.of(parts[0].strip().split("[\\h,]+", -1));
    boolean hasNodes = isTaken(words.getFirst(), nodes) || words.stream().anyMatch(NameList::isId);
    if (parts.length > 2 || (words.size() > 1 && hasNodes)) {
      throw StoryException.of(ErrorKind.SYNTAX, "side.bar");
    }
    NameList.checkSpelling(name);
    if (isTaken(name, nodes)) {
      throw StoryException.of(ErrorKind.SYNTAX, "side.taken", name);
    }
    if (parts[1].isBlank()) {
      throw StoryException.of(ErrorKind.SYNTAX, "side.empty", name);
    }
  }

  static boolean isTaken(String word, ProcessNames nodes) {
    return NameList.isId(word) || nodes.node(word).isPresent();
  }
}
