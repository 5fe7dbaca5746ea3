package hearsay.story;

import hearsay.engine.crdt.Item;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// What a story may write for n1, n2 and so on: the names of its `names` command in any case, or
/// else the letters A to L.
record NodeWords(List<String> names) {
  static final String VERB = "names";
  static final NodeWords LETTERS = new NodeWords(List.of());

  private static final String NAME = "\\p{L}[\\p{L}\\p{Nd}_]*";

  /// A whole word that is not the name of an event.
  private static final Pattern WORD =
      Pattern.compile("(?<![\\p{L}\\p{N}_′])(?<!" + ShortNotation.EQUALS + ")" + NAME);

  /// The words, other than verbs and items, that may stand where a node does.
  private static final Pattern RESERVED =
      Pattern.compile("[nm]\\d+|adds|removes|restarts|at|to|every(?:thing|where)");

  /// Reads what follows the verb, which is separated by spaces or commas.
  static NodeWords parse(String text, List<String> verbs) throws StoryException {
    var names = List.of(text.strip().split("[\\h,]+", -1));
    var used = new HashSet<>(verbs);
    for (var name : names) {
      var lower = ShortNotation.lowerCase(name);
      if (!name.matches(NAME)
          || name.length() > Story.MAX_NAME_CHARS
          || names.size() > Story.MAX_NODES) {
        throw StoryException.of("story.names", Story.MAX_NODES, Story.MAX_NAME_CHARS);
      }
      if (!used.add(lower) || RESERVED.matcher(lower).matches() || Item.parse(lower).isPresent()) {
        throw StoryException.of("story.names.taken", name);
      }
    }
    return new NodeWords(names);
  }

  /// Returns the node that a word in lower case stands for.
  Optional<String> node(String word) {
    int index =
        names.isEmpty()
            ? word.matches("[a-l]") ? word.charAt(0) - 'a' : -1
            : names.stream().map(ShortNotation::lowerCase).toList().indexOf(word);
    return index < 0 ? Optional.empty() : Optional.of("n" + (index + 1));
  }

  /// Writes n1, n2 and so on for the names in short steps.
  ///
  /// @throws StoryException for a letter that would name a node only in a story without names
  String replaceIn(String steps) throws StoryException {
    if (names.isEmpty()) {
      return steps;
    }
    for (var word : WORD.matcher(steps).results().map(MatchResult::group).toList()) {
      if (word.length() == 1 && node(word).isEmpty()) {
        throw StoryException.of("story.names.unknown", word, String.join(", ", names));
      }
    }
    return WORD.matcher(steps).replaceAll(it -> node(it.group()).orElse(it.group()));
  }
}
