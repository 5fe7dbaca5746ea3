package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.spacetime.EventLabels;
import hearsay.story.syntax.SyntaxException;
import hearsay.story.syntax.Token;
import hearsay.story.syntax.TokenStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Splits a story's text into commands, which semicolons and line ends separate. One that starts
/// with a verb goes to [CommandParser], and any other to [ShortNotation]. A short step may continue
/// after a separator.
final class StoryParser {
  static final String CONCURRENT = "meanwhile";
  static final String KEEP = "keep";
  private static final String SHOW = "show";

  private static final Texts TEXTS = Texts.of(StoryParser.class);

  static final List<String> VERBS =
      Stream.of(CommandParser.VERBS, Opening.VERBS, List.of(KEEP, CONCURRENT, SHOW))
          .flatMap(List::stream)
          .distinct()
          .toList();

  /// The verbs that cannot name a process.
  private static final List<String> RESERVED =
      VERBS.stream().filter(it -> !it.equals(GossipNotation.VERB) && !it.equals(SHOW)).toList();

  /// Where `gossip` is a command even if a process has that name.
  private static final Pattern GOSSIP = Pattern.compile("(?iu)gossip\\h++(tree|push|pull)");

  /// The same for `show`.
  private static final Pattern STAGE =
      Pattern.compile("(?iu)show\\h++(graph|both|diagram)[\\h\\p{L}]*+");

  private static final String PUNCTUATION = "[\\s\\h,.\"'`„‚\\p{Pi}\\p{Pf}\\[\\]]";
  private static final Pattern AROUND =
      Pattern.compile("^" + PUNCTUATION + "++|(?<!" + PUNCTUATION + ")" + PUNCTUATION + "++$");
  private static final Pattern VERB = Pattern.compile("\\p{L}[\\p{L}\\p{M}]++(?![-+>@:\\p{N}_])");

  /// What follows a node in a short step, and never a mistyped verb.
  private static final Pattern OPERATOR =
      Pattern.compile("(?i)\\h*+(?:[-\\p{Sm}]|(?:add|remove|restart)s\\b)");

  /// A comment, which does not begin within a name as in `names Node#1`.
  private static final Pattern COMMENT =
      Pattern.compile("(?is)^((?:[^#]*;)?\\h*+names\\h[^#;]*\\p{L}#\\d)|#.*");

  private static final Pattern ARROW = Pattern.compile("[-=]{0,2}>|[→⇒⟶➔➜]");
  private static final Pattern NODE = Pattern.compile("n0*([1-9]\\d{0,2})");

  /// No line can make a valid step of a word that is this long.
  private static final int MAX_OPEN_CHARS = 100;

  private static final Story.Place NOWHERE = new Story.Place(0, "", "");

  private final Opening opening = new Opening();
  private final StoryBuilder steps = new StoryBuilder(opening);

  /// The last short step, which is parsed once the next command shows that it has ended.
  private Story.Place open = NOWHERE;

  private boolean isOpenConcurrent;

  /// The highest number that a node's name may have. [NodeCheck] decides whether the node exists.
  private final int maxNode;

  private int chars;

  StoryParser(int maxNode) {
    this.maxNode = maxNode;
  }

  static int maxNode(List<String> lines) {
    return Story.maxNodes(
        lines.stream()
            .map(it -> it.split("#", 2)[0].strip())
            .map(it -> it.substring(0, Math.min(it.length(), Story.MAX_CHARS)))
            .map(ShortNotation::normalized)
            .anyMatch(GOSSIP.asPredicate()));
  }

  /// Reads a line, or the part of it before its words.
  void read(int line, String text) throws StoryException {
    var commands = withoutComment(text);
    chars += commands.length();
    requireLength(chars);
    for (var command : ShortNotation.plain(commands).split(";", -1)) {
      read(new Story.Place(line, command, commands));
    }
  }

  static String withoutComment(String line) {
    return COMMENT.matcher(line).replaceAll("$1").strip();
  }

  /// Whether a keyword is the name of a process, and the lines after its colon restart it.
  boolean isRestart(String keyword, Stream<String> lines) {
    if (opening.names().node(keyword).isEmpty()) {
      return false;
    }
    var words =
        lines
            .map(StoryParser::withoutComment)
            .takeWhile(it -> it.length() <= Story.MAX_CHARS)
            .flatMap(it -> Stream.of(ShortNotation.plain(it).split(";", -1)))
            .map(ShortNotation::words)
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(List.of(""));
    return words.getFirst().matches("(?i)restarts?")
        && words.stream()
            .skip(1)
            .allMatch(
                it ->
                    it.matches(".*[-+>:=←↔].*")
                        || ShortNotation.isUnfinished(it, names())
                        || it.matches("(?i)m\\d+"));
  }

  CueList cues() {
    return steps.cues();
  }

  ProcessNames names() {
    return opening.names();
  }

  boolean hasPress() {
    return steps.hasPress();
  }

  boolean isEmpty() {
    return steps.isBlank();
  }

  /// Ends the story; see [Prose] for the parameters.
  Story story(@Nullable String title, int line, String text) throws StoryException {
    closeStep();
    return steps.story(title, line, text);
  }

  /// Implements [CommandParser#parseSteps].
  static List<Command> parseContinuation(String text) throws StoryException {
    requireLength(text.length());
    var words = ShortNotation.words(ShortNotation.plain(text));
    var messages = new LookAhead(/* hasUnnamed= */ true);
    var written = new ArrayList<Step>();
    var names = new ArrayList<String>();
    for (var word : words) {
      StoryBuilder.requireRoom(written.size());
      var source =
          ShortNotation.parse(
              new Story.Place(0, word, text),
              written.size() + 1,
              ProcessNames.NONE,
              Story.MAX_NODES_IN_ROUNDS);
      written.add((Step) source.written());
      names.add(source.name());
      messages.add(written.getLast(), written.size(), word);
    }
    boolean isTimed =
        written.stream().anyMatch(it -> it instanceof Step.Update u && u.timeMillis() != null);
    var commands = new ArrayList<Command>();
    for (var step : messages.resolved(/* waitsIfUnused= */ true)) {
      int index = commands.size();
      commands.add(
          new Command.StoryStep(
              written.get(index),
              isTimed ? StoryBuilder.timed(step, index + 1, 0) : step,
              names.get(index)));
    }
    return commands;
  }

  private static void requireLength(int chars) throws StoryException {
    if (chars > Story.MAX_CHARS) {
      throw StoryException.of("story.long", Story.MAX_STEPS, Story.MAX_CHARS);
    }
  }

  private void read(Story.Place typed) throws StoryException {
    var command = AROUND.matcher(typed.command()).replaceAll("");
    var verb = verb(command);
    if (verb.isEmpty()
        || (ShortNotation.isUnfinished(open.command(), opening.names()) && continuesStep(verb))) {
      readSteps(typed.command(), typed, false);
      return;
    }
    closeStep();
    boolean isConcurrent = verb.equals(CONCURRENT);
    if (isConcurrent) {
      command = AROUND.matcher(command.substring(verb.length())).replaceAll("");
    }
    if (!command.isEmpty() && verb(command).isEmpty()) {
      readSteps(command, typed, true);
      return;
    }
    var place = new Story.Place(typed.line(), command, "");
    try {
      if (command.isEmpty()) {
        throw new StoryException(opening.names().in(TEXTS.get("story.meanwhile")));
      } else if (verb.equals(NameList.VERB)) {
        // An apostrophe that closes no quotation belongs to the last name.
        var whole = typed.command().strip();
        readNames(whole.matches("\\p{L}.*['’]") ? whole : command);
      } else {
        readCommand(place, isConcurrent);
      }
    } catch (StoryException wrong) {
      throw wrong.at(place, opening.names());
    }
  }

  /// Returns a command's first word in lower case, or an empty string if that begins a short step.
  private String verb(String command) {
    if (GOSSIP.matcher(command).lookingAt()) {
      return GossipNotation.VERB;
    }
    if (STAGE.matcher(command).matches()) {
      return SHOW;
    }
    var first = VERB.matcher(command);
    if (!first.lookingAt() || opening.names().node(first.group()).isPresent()) {
      return "";
    }
    var verb = ShortNotation.lowerCase(first.group());
    boolean isStep =
        !VERBS.contains(verb) && OPERATOR.matcher(command.substring(first.end())).lookingAt();
    return isStep ? "" : verb;
  }

  private void readNames(String command) throws StoryException {
    if (!steps.isEmpty() || !opening.accepts(NameList.VERB)) {
      throw StoryException.of("story.opening", Printable.shortened(command));
    }
    opening.read(NameList.parse(command.substring(NameList.VERB.length()), RESERVED));
  }

  private static boolean continuesStep(String word) {
    return !RESERVED.contains(word) || List.of("add", "remove", "restart").contains(word);
  }

  private void readSteps(String text, Story.Place typed, boolean isConcurrent)
      throws StoryException {
    if (open.command().length() > MAX_OPEN_CHARS) {
      closeStep();
    }
    boolean isContinued = !open.command().isEmpty();
    for (var word : ShortNotation.words(open.command() + " " + text)) {
      if (!isContinued) {
        closeStep();
        isOpenConcurrent = isConcurrent;
      }
      var start = isContinued ? open : typed;
      open = new Story.Place(start.line(), word, start.context());
      isContinued = false;
    }
  }

  void closeStep() throws StoryException {
    if (open.command().isEmpty()) {
      return;
    }
    try {
      steps.add(
          ShortNotation.parse(open, steps.nextPosition(), opening.names(), maxNode),
          isOpenConcurrent);
    } catch (StoryException wrong) {
      throw wrong.at(open, opening.names());
    }
    open = NOWHERE;
  }

  private void readCommand(Story.Place place, boolean isConcurrent) throws StoryException {
    var shown = Printable.shortened(place.command());
    try {
      var labels = SideLabels.read(place.command(), opening.names());
      var text = ARROW.matcher(ShortNotation.lowerCase(labels.command())).replaceAll("->");
      var tokens = new TokenStream(text);
      var parser = new CommandParser(text, tokens, this::node);
      var verb = tokens.oneOf(VERBS);
      if (steps.isEmpty() && opening.accepts(verb) && !verb.equals(NameList.VERB)) {
        opening.read(verb, place.line(), parser, tokens);
      } else if (verb.equals(SHOW)) {
        cues().add(readShow(tokens), place.line());
      } else if (verb.equals(KEEP)) {
        readKeep(parser, tokens, shown);
      } else if (CommandParser.VERBS.contains(verb)) {
        var command = parser.command(verb);
        tokens.expectEnd();
        steps.add(new Story.Source(labels.addTo(command), place, ""), isConcurrent);
      } else {
        throw StoryException.of("story.opening", shown);
      }
      tokens.expectEnd();
    } catch (SyntaxException wrong) {
      // The reason may quote a word of the command, which must stay as it is.
      var names =
          NODE.matcher(ShortNotation.lowerCase(shown)).find() ? ProcessNames.NONE : opening.names();
      throw StoryException.of("story.command", shown, names.in(String.valueOf(wrong.getMessage())));
    }
  }

  private static Cue.Show readShow(TokenStream tokens) {
    var stage = oneOf(Cue.Stage.values(), tokens);
    boolean hasLabels = stage != Cue.Stage.GRAPH && tokens.peek().kind() != Token.Kind.END;
    return new Cue.Show(
        stage, hasLabels ? oneOf(EventLabels.values(), tokens) : Cue.Show.DEFAULT.labels());
  }

  private static <T extends Enum<T>> T oneOf(T[] values, TokenStream tokens) {
    var words = Stream.of(values).map(it -> it.name().toLowerCase(Locale.ROOT)).toList();
    return values[words.indexOf(tokens.oneOf(words))];
  }

  /// Reads `keep m1 m2`, or `keep m1 to n2 n3`.
  private void readKeep(CommandParser parser, TokenStream tokens, String shown)
      throws StoryException {
    var messages = new ArrayList<String>();
    do {
      messages.add(parser.message());
    } while (tokens.peek().kind() != Token.Kind.END && !tokens.peek().is("to"));
    var to = tokens.takeIf("to") ? parser.nodes(new HashSet<>()) : null;
    for (var message : messages) {
      if (!steps.keep(message, to)) {
        throw new StoryException(
            opening
                .names()
                .in(() -> TEXTS.get("story.keep", ProcessNames.verbatim(shown), message)));
      }
    }
  }

  private String node(Token name) {
    var names = opening.names();
    var word = name.text();
    if (names.isEmpty() && word.matches("[a-l]")) {
      return "n" + (word.charAt(0) - 'a' + 1);
    }
    var known =
        names.isEmpty()
            ? "a node from n1 to n" + maxNode
            : "one of the processes " + String.join(", ", names.list());
    return names
        .node(word)
        .or(() -> id(word, maxNode))
        .orElseThrow(
            () ->
                new SyntaxException(
                    name.column(), "expected %s, found %s".formatted(known, name.describe())));
  }

  /// Reads a word from n1 up to the limit of a story.
  static Optional<String> id(String word, int maxNode) {
    var numbered = NODE.matcher(word);
    return numbered.matches() && Integer.parseInt(numbered.group(1)) <= maxNode
        ? Optional.of("n" + numbered.group(1))
        : Optional.empty();
  }
}
