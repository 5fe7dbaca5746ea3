package hearsay.story;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Other names for the nodes or sides of a scene, and their effect on a story's text. Only commands
/// change, never words or comments.
///
/// @param names those of all nodes afterwards
/// @param steps replaces some of a scene's steps by splits that have the same effect on the links
public record Renaming(ProcessNames names, UnaryOperator<List<Step>> steps) {
  private static final Texts RENAME = Texts.of(Renaming.class, "rename");
  private static final Pattern COMMAND = Pattern.compile("[^;；]+");

  /// A word that is not the name of an event, as in `P=a`, or of a side, as in `A: n1`.
  private static final Pattern WORD =
      Pattern.compile(
          "(?U)(?<![\\w=]|=\\h)" + ProcessNames.WORD + "[₀-₉]*+(?!\\h*[:：](?!\\h*(?i:restart)))");

  /// The start of a command that has no nodes.
  private static final Pattern SETTING =
      Pattern.compile("(?i)\\W*(" + String.join("|", Opening.VERBS) + ")\\h+\\w");

  /// Whether `names` can list a node.
  public static boolean canName(String node) {
    return StoryParser.id(node, Story.MAX_NODES).isPresent();
  }

  /// Renames a node that passes [#canName]. A blank text takes its name away.
  ///
  /// @param sides the names of sides in the scene
  /// @throws StoryException with the reason, if the node cannot have this name
  public static Renaming ofNode(
      String node, String typed, ProcessNames now, Collection<String> sides) throws StoryException {
    var name = asWord(typed);
    if (!name.isEmpty()) {
      NameList.checkSpelling(name);
    }
    var names = new ArrayList<>(now.list());
    int number = Integer.parseInt(node.substring(1));
    while (names.size() < number) {
      names.add("n" + (names.size() + 1));
    }
    names.set(number - 1, name.isEmpty() ? node : name);
    while (!names.isEmpty() && names.getLast().equals("n" + names.size())) {
      names.removeLast();
    }
    var next = names.isEmpty() ? ProcessNames.NONE : NameList.parse(String.join(" ", names));
    if (sides.stream().anyMatch(it -> next.node(it).isPresent())) {
      throw new StoryException(RENAME.get("side.has", ProcessNames.spaced(name)));
    }
    return new Renaming(next, same -> same);
  }

  /// Returns a typed text as the name of a side. It is empty if the side is to have its letter.
  ///
  /// @param others the displayed names of the other sides
  /// @throws StoryException with the reason, if the side cannot have this name
  public static String sideName(String typed, ProcessNames nodes, Collection<String> others)
      throws StoryException {
    var name = asWord(typed);
    if (name.isEmpty()) {
      return name;
    }
    NameList.checkSpelling(name);
    if (SideLabels.isTaken(name, nodes)) {
      throw StoryException.of("side.taken", ProcessNames.spaced(name));
    } else if (SideLabels.LETTER.matcher(name).matches()) {
      throw new StoryException(RENAME.get("side.letter", name));
    } else if (others.stream().anyMatch(ProcessNames.spaced(name)::equalsIgnoreCase)) {
      throw new StoryException(RENAME.get("side.has", ProcessNames.spaced(name)));
    }
    return name;
  }

  /// Creates the error for a side that no step of the scene can name.
  public static StoryException unmadeSide() {
    return new StoryException(RENAME.get("side.unmade"));
  }

  /// Returns a typed name as the notation has it.
  public static String asWord(String typed) {
    return ShortNotation.plain(typed).strip().replaceAll("[\\h-]+", "_");
  }

  /// Warns of the lines of words that still use a name.
  ///
  /// @param former the present name of each node or side that was renamed, by its old one
  public static List<StoryWarning> staleWords(Lecture lecture, Map<String, String> former) {
    var warnings = new ArrayList<StoryWarning>();
    int number = 0;
    for (var story : lecture.stories()) {
      var lines = story.prose().text().lines().toList();
      var commands = lines.stream().map(it -> it.substring(0, endOfCommands(it))).toList();
      Predicate<String> isKnown = name -> commands.stream().anyMatch(it -> uses(it, name));
      var old = new LinkedHashMap<>(former);
      old.keySet().removeIf(isKnown.and(it -> !NameList.isId(it)));
      old.values().removeIf(isKnown.or(NameList::isId).negate());
      for (var line : lines) {
        number++;
        var words = line.substring(endOfCommands(line));
        for (var name : old.entrySet()) {
          if (!words.startsWith("#") && uses(words, name.getKey())) {
            var now = ProcessNames.spaced(name.getValue());
            warnings.add(
                StoryWarning.of(number, "advice.renamed", ProcessNames.spaced(name.getKey()), now));
          }
        }
      }
    }
    return warnings;
  }

  private static boolean uses(String text, String name) {
    var words = Pattern.quote(ProcessNames.spaced(name));
    return Pattern.compile("(?U)(?<!\\w)" + words + "s?(?!\\w)")
        .matcher(ProcessNames.spaced(text))
        .find();
  }

  /// Applies [#steps] to entries whose commands are all steps.
  public List<Story.Entry> entries(List<Story.Entry> entries) {
    var renamed = steps.apply(entries.stream().map(it -> (Step) it.command()).toList());
    return IntStream.range(0, entries.size())
        .mapToObj(i -> entries.get(i).with(renamed.get(i)))
        .toList();
  }

  /// Renames one scene of a lecture. Its nodes are renamed in all scenes of the same [Story].
  ///
  /// @throws StoryException if the text would no longer have the same steps
  public Lecture in(Lecture lecture, Lecture.Part scene) throws StoryException {
    var texts = new ArrayList<>(lecture.stories().stream().map(it -> it.prose().text()).toList());
    var story = withNodeNames(Story.parse(texts.get(scene.story())));
    var entries = entries(scene.steps());
    for (int i = 0; i < entries.size(); i++) {
      if (!entries.get(i).equals(scene.steps().get(i))) {
        story = withStep(story, scene.first() + i, entries.get(i));
      }
    }
    texts.set(scene.story(), story.prose().text());
    return Lecture.parse(String.join("", texts)).playedUnder(i -> lecture.stories().get(i).rule());
  }

  private Story withNodeNames(Story story) throws StoryException {
    if (story.names().equals(names)) {
      return story;
    }
    var lines = Stream.of(story.prose().text().split("\n", -1)).map(it -> line(it, story));
    var prose = story.prose();
    prose =
        new Prose(
            prose.title(),
            prose.line(),
            prose.setupLines(),
            prose.cues(),
            String.join("\n", lines.toList()));
    prose = prose.withSetup(NameList.VERB, names.isEmpty() ? null : String.join(" ", names.list()));
    int nodes = story.opening().nodes();
    if (names.list().size() > nodes || names.list().size() < story.names().list().size()) {
      prose = prose.withSetup("nodes", "" + nodes); // or the names would decide the size
    }
    try {
      var renamed = Story.parse(prose.text());
      if (renamed.entries().equals(story.entries())) {
        return renamed;
      }
    } catch (StoryException _) {
      // The old name is also a word of some command, as in `heal all`.
    }
    throw new StoryException(RENAME.get("text"));
  }

  /// Returns a line of `story` with the new names of the nodes.
  private String line(String line, Story story) {
    int end = LineSlips.isDecoration(line) ? 0 : endOfCommands(line);
    return COMMAND
            .matcher(line.substring(0, end))
            .replaceAll(it -> Matcher.quoteReplacement(command(it.group(), story)))
        + line.substring(end);
  }

  static int endOfCommands(String line) {
    var words = LectureParser.KEYWORD.matcher(line);
    return words.find() ? words.start() : line.length();
  }

  private String command(String command, Story story) {
    return SETTING.matcher(command).lookingAt()
        ? command
        : WORD.matcher(story.names().joined(command)).replaceAll(it -> word(it.group(), story));
  }

  private String word(String word, Story story) {
    var before = story.names();
    var plain = ShortNotation.lowerCase(ShortNotation.normalized(word));
    if (before.isEmpty() && !names.isEmpty() && SideLabels.LETTER.matcher(plain).matches()) {
      // Letters stand for nodes only in a story without names.
      int number = plain.charAt(0) - 'a' + 1;
      return number <= NodeCheck.mostNodes(story) ? nameOf("n" + number) : word;
    }
    return before
        .node(word)
        .or(() -> StoryParser.id(plain, Story.MAX_NODES))
        .filter(node -> !before.name(node).equals(names.name(node)))
        .map(this::nameOf)
        .orElse(word);
  }

  private String nameOf(String node) {
    return ShortNotation.normalized(names.inNotation(node)); // drops the direction marks
  }

  /// Tries each command of the step's line, because the parser keeps no columns.
  private Story withStep(Story story, int index, Story.Entry step) throws StoryException {
    var wanted = new ArrayList<>(story.entries());
    wanted.set(index, step);
    var notation =
        step.prefix() + ShortNotation.normalized(names.inNotation(step.command().toString()));
    var lines = story.prose().text().split("\n", -1);
    int at = Math.max(0, story.sources().get(index).place().line() - 1);
    var line = lines[at];
    for (var it = COMMAND.matcher(line).region(0, endOfCommands(line)); it.find(); ) {
      lines[at] =
          line.substring(0, it.start())
              + it.group().replace(it.group().strip(), notation)
              + line.substring(it.end());
      try {
        var changed = Story.parse(String.join("\n", lines));
        if (changed.entries().equals(wanted)) {
          // A split lists every node, and one that has joined must not enlarge the first cluster.
          return Story.parse(changed.withNodes(story.opening().nodes()).prose().text());
        }
      } catch (StoryException _) {
        // This was another command.
      }
    }
    throw new StoryException(RENAME.get("text"));
  }
}
