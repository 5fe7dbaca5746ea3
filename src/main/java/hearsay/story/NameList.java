package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Item;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the names of the nodes in a story or a lesson. It refuses any name that a later step could
/// not tell from the rest of the notation.
public final class NameList {
  static final String VERB = "names";

  /// The words, other than verbs and items, that may stand where a node does.
  private static final List<String> KEYWORDS =
      List.of("adds", "removes", "restarts", "at", "to", "everything", "everywhere");

  private static final Pattern FOREIGN = Pattern.compile("[^\\p{L}\\p{M}\\p{Nd}_]");

  /// The longest name, in which a letter's accents and vowel signs do not count.
  private static final Pattern SHORT =
      Pattern.compile("(?:\\P{M}\\p{M}{0,5}){1," + Story.MAX_NAME_CHARS + "}");

  private NameList() {}

  /// Reads names that are separated by spaces or commas. A node without a name has its own ID.
  public static ProcessNames parse(String text) throws StoryException {
    var names = List.of(text.strip().split("[\\h,]+", -1));
    if (names.contains("") || names.size() > Story.MAX_NODES) {
      throw StoryException.of(
          ErrorKind.SYNTAX, "story.names", Story.MAX_NODES, Story.MAX_NAME_CHARS);
    }
    var used = new HashSet<String>();
    for (int i = 0; i < names.size(); i++) {
      var name = names.get(i);
      if (!name.equals("n" + (i + 1))) {
        check(name);
      }
      if (!used.add(ShortNotation.lowerCase(name))) {
        throw StoryException.of(ErrorKind.SYNTAX, "story.names.twice", ProcessNames.spaced(name));
      }
    }
    return new ProcessNames(names);
  }

  /// Whether a process's or an event's name is within [Story#MAX_NAME_CHARS].
  static boolean isShort(String name) {
    return SHORT.matcher(name).matches();
  }

  /// Refuses the name of a process or a side unless it is one short word.
  static void checkSpelling(String name) throws StoryException {
    var shown = Printable.shortened(ProcessNames.spaced(name));
    var foreign = FOREIGN.matcher(name);
    if (foreign.find()) {
      throw StoryException.of(
          ErrorKind.SYNTAX, "story.names.sign", shown, Printable.line(foreign.group()));
    }
    if (!name.matches(ProcessNames.WORD)) {
      throw StoryException.of(ErrorKind.SYNTAX, "story.names.start", shown);
    }
    if (!isShort(name)) {
      throw StoryException.of(ErrorKind.SYNTAX, "story.names.long", shown, Story.MAX_NAME_CHARS);
    }
  }

  /// Whether a word looks like the ID of a node or a message.
  static boolean isId(String word) {
    return word.matches("(?i)[nm]\\d+");
  }

  private static void check(String name) throws StoryException {
    checkSpelling(name);
    var alone = new ProcessNames(List.of(name));
    var items = Stream.of(Item.values()).map(Item::keyword).toList();
    var reserved = Stream.of(StoryParser.RESERVED, KEYWORDS, items).flatMap(List::stream);
    if (isId(name) || reserved.anyMatch(it -> alone.node(it).isPresent())) {
      throw StoryException.of(ErrorKind.SYNTAX, "story.names.taken", name);
    }
  }
}
