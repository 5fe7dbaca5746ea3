package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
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
/// after a separator. A refused command goes to the [Mistakes], and the reading goes on.
final class StoryParser {
  static final String CONCURRENT = "meanwhile";
  static final String KEEP = "keep";
  static final String SHOW = "show";
  private static final String ERASE = "erase";

  private static final Texts TEXTS = Texts.of(StoryParser.class);

  static final List<String> VERBS =
      Stream.of(CommandParser.VERBS, Opening.VERBS, List.of(KEEP, CONCURRENT, SHOW))
          .flatMap(List::stream)
          .distinct()
          .toList();

  /// The verbs that cannot name a process.
  static final List<String> RESERVED =
      VERBS.stream()
          .filter(it -> !List.of(GossipNotation.VERB, SHOW, ERASE, "timeout").contains(it))
          .toList();

  /// Where `gossip` is a command even if a process has that name.
  private static final Pattern GOSSIP = Pattern.compile("(?iu)gossip\\h++(tree|push|pull)");

  /// A hint that a text has rounds, even if it mistypes their command.
  private static final Pattern ROUNDS = Pattern.compile("(?iu)gossip\\W|\\bpu(sh|ll)\\b");

  /// The same for `show`.
  private static final Pattern STAGE =
      Pattern.compile("(?iu)show\\h++(graph|both|diagram|inside)[\\h\\p{L}]*+");

  /// The same for `erase`, if its word is a node.
  private static final Pattern ERASURE = Pattern.compile("(?iu)erase\\h++(\\S++)");

  /// What stands before a step that comes early.
  private static final Pattern EARLY =
      Pattern.compile("(?i)(?:at\\h++once|after\\h++(\\d{1,6})\\h++arrivals?)\\b[\\h,]++(?=\\S)");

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

  private final Opening opening = new Opening();
  private final Mistakes mistakes;
  private final StoryBuilder steps;
  private final ShortSteps shortSteps;

  /// The highest number that a node's name may have. [NodeCheck] decides whether the node exists.
  private final int maxNode;

  private int chars;

  StoryParser(int maxNode, Mistakes mistakes) {
    this.maxNode = maxNode;
    this.mistakes = mistakes;
    steps = new StoryBuilder(opening, mistakes);
    shortSteps = new ShortSteps(opening, steps, maxNode, this::refuse);
  }

  static int maxNode(List<String> lines) {
    return Story.maxNodes(
        lines.stream()
            .map(it -> it.split("#", 2)[0].strip())
            .map(it -> it.substring(0, Math.min(it.length(), Story.MAX_CHARS)))
            .map(ShortNotation::normalized)
            .anyMatch(ROUNDS.asPredicate()));
  }

  /// Reads a line, or the part of it before its words.
  ///
  /// @throws StoryException if the story is too long
  void read(int line, String text) throws StoryException {
    var commands = withoutComment(text);
    chars += commands.length();
    requireLength(chars);
    for (var command : ShortNotation.plain(commands).split(";", -1)) {
      read(new Story.Place(line, names().joined(command), commands));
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
            .allMatch(it ->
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

  /// Ends the story; see [Prose] and [Lecture#parse(String, Rule)] for the parameters.
  Story story(@Nullable String title, int line, String text, @Nullable Rule chosen)
      throws StoryException {
    closeStep();
    return steps.story(title, line, text, chosen);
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
      throw StoryException.of(ErrorKind.FATAL, "story.long", Story.MAX_STEPS, Story.MAX_CHARS);
    }
  }

  private void read(Story.Place typed) {
    var command = withoutMargins(typed.command());
    if (command.isEmpty()) {
      return;
    }
    if (continuesStep(typed.command())) {
      shortSteps.continueWith(typed);
      return;
    }
    closeStep();
    boolean isConcurrent = verb(command).equals(CONCURRENT);
    var early = EARLY.matcher(command);
    boolean isEarly = early.lookingAt();
    if (isConcurrent) {
      command = withoutMargins(command.substring(CONCURRENT.length()));
    } else if (isEarly) {
      steps.takeNextAfter(
          early.group(1) == null ? Arrivals.AT_ONCE : Integer.parseInt(early.group(1)));
      command = command.substring(early.end());
    }
    var place = new Story.Place(typed.line(), command, "");
    try {
      if (command.isEmpty()) {
        throw new StoryException(
            ErrorKind.SYNTAX, names().inNotation(TEXTS.get("story.meanwhile")));
      } else if (verb(command).isEmpty()) {
        var text = isConcurrent || isEarly ? command : typed.command();
        if (shortSteps.mayBeSteps(text) || !readPhrase(place, isConcurrent)) {
          shortSteps.read(text, typed, isConcurrent);
        }
      } else if (verb(command).equals(NameList.VERB) && !isConcurrent) {
        // An apostrophe that closes no quotation belongs to the last name.
        var whole = typed.command().strip();
        readNames(whole.matches("\\p{L}.*['’]") ? whole : command, place.line());
      } else {
        readCommandOrPhrase(place, isConcurrent);
      }
    } catch (StoryException wrong) {
      refuse(wrong, place);
    }
  }

  private static String withoutMargins(String command) {
    return AROUND.matcher(command).replaceAll("");
  }

  /// Records a mistake, and what it leaves unknown. A stand-in takes the place of a step, so that
  /// later steps keep their numbers and captions.
  private void refuse(StoryException wrong, Story.Place place) {
    boolean isFirstOfLine = !mistakes.has(place.line());
    mistakes.add(wrong.at(place, names()));
    mistakes.doubt(LineSlips.doubt(place));
    if (isFirstOfLine && LineSlips.isStep(place.command())) {
      steps.addStandIn(place);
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
    var erasure = ERASURE.matcher(command);
    if (erasure.matches() && isNode(erasure.group(1))) {
      return ERASE;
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

  private boolean isNode(String word) {
    return names().node(word).or(() -> id(ShortNotation.lowerCase(word), maxNode)).isPresent();
  }

  private void readNames(String command, int line) throws StoryException {
    if (!steps.isEmpty() || !opening.accepts(NameList.VERB)) {
      throw StoryException.of(ErrorKind.MISPLACED, "story.opening", Printable.shortened(command));
    }
    opening.read(NameList.parse(command.substring(NameList.VERB.length())), line);
  }

  /// Whether a text goes on with the last short step, as `+1` does after `n1`.
  private boolean continuesStep(String text) {
    var verb = verb(withoutMargins(text));
    boolean mayFollowNode =
        !RESERVED.contains(verb) || List.of("add", "remove", "restart").contains(verb);
    return (verb.isEmpty() || (mayFollowNode && shortSteps.isUnfinished()))
        && shortSteps.isContinuedBy(text);
  }

  void closeStep() {
    shortSteps.close();
  }

  private void readCommandOrPhrase(Story.Place place, boolean isConcurrent) throws StoryException {
    try {
      readCommand(place.command(), place, isConcurrent);
    } catch (StoryException wrong) {
      if (!readPhrase(place, isConcurrent)) {
        throw wrong;
      }
    }
  }

  /// Reads the window's words for a step. Returns false if the command is none of them.
  private boolean readPhrase(Story.Place place, boolean isConcurrent) throws StoryException {
    var notation = StepPhrases.notation(place.command());
    for (var command : notation.map(it -> it.split("; ", -1)).orElse(new String[0])) {
      if (verb(command).isEmpty()) {
        var step = shortSteps.parse(new Story.Place(place.line(), command.replace(" ", ""), ""));
        steps.add(new Story.Source(step.written(), place, step.name()), isConcurrent);
      } else {
        readCommand(command, place, isConcurrent);
      }
    }
    return notation.isPresent();
  }

  /// @param notation what `place` says, in the notation
  private void readCommand(String notation, Story.Place place, boolean isConcurrent)
      throws StoryException {
    var shown = Printable.shortened(place.command());
    try {
      var labels = SideLabels.read(notation, opening.names());
      var text = ARROW.matcher(ShortNotation.lowerCase(labels.command())).replaceAll("->");
      var tokens = new TokenStream(text);
      var parser = new CommandParser(text, tokens, opening.names(), this::node);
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
        throw StoryException.of(ErrorKind.MISPLACED, "story.opening", shown);
      }
      tokens.expectEnd();
    } catch (SyntaxException wrong) {
      // The reason may quote a word of the command, which must stay as it is.
      var names =
          NODE.matcher(ShortNotation.lowerCase(shown)).find() ? ProcessNames.NONE : opening.names();
      var reason = String.valueOf(wrong.getMessage());
      throw SideLabels.missingColon(notation, opening.names())
          .orElseGet(() -> Usage.refusal(shown, notation, verb(notation), reason, names));
    }
  }

  private static Cue.Show readShow(TokenStream tokens) {
    var stage = oneOf(Cue.Stage.values(), tokens);
    boolean hasLabels = stage.hasDiagram() && tokens.peek().kind() != Token.Kind.END;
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
        var text =
            names().draft(() -> TEXTS.get("story.keep", ProcessNames.verbatim(shown), message));
        throw new StoryException(ErrorKind.UNSENT, names().inNotation(text));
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
        .orElseThrow(() ->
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
