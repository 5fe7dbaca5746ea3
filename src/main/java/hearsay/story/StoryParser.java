package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.story.syntax.SyntaxException;
import hearsay.story.syntax.Token;
import hearsay.story.syntax.TokenStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Splits a story's text into commands, which semicolons and line ends separate. One that starts
/// with a verb goes to [CommandParser], and any other to [ShortNotation]. A short step may continue
/// after a separator.
final class StoryParser {
  static final String CONCURRENT = "meanwhile";
  static final String KEEP = "keep";

  private static final List<String> VERBS =
      Stream.of(CommandParser.VERBS, Opening.VERBS, List.of(KEEP, CONCURRENT))
          .flatMap(List::stream)
          .distinct()
          .toList();

  private static final String PUNCTUATION = "[\\s\\h,.\"'`„‚\\p{Pi}\\p{Pf}\\[\\]]";
  private static final Pattern AROUND =
      Pattern.compile("^" + PUNCTUATION + "++|(?<!" + PUNCTUATION + ")" + PUNCTUATION + "++$");
  private static final Pattern VERB = Pattern.compile("\\p{L}{2,}(?![-+>@:])\\b");
  private static final Pattern ARROW = Pattern.compile("[-=]{0,2}>|[→⇒⟶➔➜]");
  private static final Pattern NODE = Pattern.compile("n0*([1-9]\\d?)");

  /// No line can make a valid step of a word that is this long.
  private static final int MAX_OPEN_CHARS = 100;

  private final Opening opening = new Opening();
  private final StoryBuilder steps = new StoryBuilder(opening);

  /// The last short step, which is parsed once the next command shows that it has ended.
  private String open = "";

  private int openLine;
  private boolean isOpenConcurrent;

  private StoryParser() {}

  static Story parse(String text) throws StoryException {
    var lines = text.split("\\R", -1);
    var commands = Stream.of(lines).map(line -> line.split("#", 2)[0].strip()).toList();
    requireLength(commands.stream().mapToInt(String::length).sum());
    var parser = new StoryParser();
    for (int i = 0; i < lines.length; i++) {
      for (var command : ShortNotation.plain(commands.get(i)).split(";", -1)) {
        parser.read(command, lines.length == 1 ? 0 : i + 1);
      }
    }
    parser.closeStep();
    return parser.steps.story();
  }

  /// Implements [CommandParser#parseSteps].
  static List<Command> parseContinuation(String text) throws StoryException {
    requireLength(text.length());
    var words = ShortNotation.words(ShortNotation.lowerCase(ShortNotation.plain(text)));
    var messages = new LookAhead(/* hasUnnamed= */ true);
    var written = new ArrayList<Step>();
    var names = new ArrayList<String>();
    for (var word : words) {
      StoryBuilder.requireRoom(written.size());
      var source = ShortNotation.parse(word, written.size() + 1, 0);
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

  private void read(String plain, int line) throws StoryException {
    var text = ShortNotation.lowerCase(plain);
    var command = AROUND.matcher(text).replaceAll("");
    var verb = VERB.matcher(command);
    if (!startsWithVerb(verb)
        || (ShortNotation.isUnfinished(open) && continuesStep(verb.group()))) {
      readSteps(text, line, false);
      return;
    }
    closeStep();
    boolean isConcurrent = verb.group().equals(CONCURRENT);
    if (isConcurrent) {
      command = AROUND.matcher(command.substring(verb.end())).replaceAll("");
    }
    if (command.isEmpty()) {
      throw StoryException.of("story.meanwhile").inLine(line);
    } else if (verb.group().equals(NodeWords.VERB)) {
      readNames(AROUND.matcher(plain).replaceAll(""), line);
    } else if (startsWithVerb(VERB.matcher(command))) {
      readCommand(command, line, isConcurrent);
    } else {
      readSteps(command, line, true);
    }
  }

  private boolean startsWithVerb(Matcher verb) {
    return verb.lookingAt() && opening.names().node(verb.group()).isEmpty();
  }

  private void readNames(String command, int line) throws StoryException {
    try {
      if (!steps.isEmpty() || !opening.accepts(NodeWords.VERB)) {
        throw StoryException.of("story.opening", Printable.shortened(command));
      }
      opening.read(NodeWords.parse(command.substring(NodeWords.VERB.length()), VERBS));
    } catch (StoryException wrong) {
      throw wrong.inLine(line);
    }
  }

  private static boolean continuesStep(String word) {
    return !VERBS.contains(word) || List.of("add", "remove", "restart").contains(word);
  }

  private void readSteps(String text, int line, boolean isConcurrent) throws StoryException {
    if (open.length() > MAX_OPEN_CHARS) {
      closeStep();
    }
    boolean isContinued = !open.isEmpty();
    String numbered;
    try {
      numbered = opening.names().replaceIn(text);
    } catch (StoryException unknown) {
      throw unknown.inLine(line);
    }
    for (var word : ShortNotation.words(open + " " + numbered)) {
      if (!isContinued) {
        closeStep();
        openLine = line;
        isOpenConcurrent = isConcurrent;
      }
      open = word;
      isContinued = false;
    }
  }

  private void closeStep() throws StoryException {
    if (open.isEmpty()) {
      return;
    }
    try {
      steps.add(ShortNotation.parse(open, steps.nextPosition(), openLine), open, isOpenConcurrent);
    } catch (StoryException wrong) {
      throw wrong.inLine(openLine);
    }
    open = "";
  }

  private void readCommand(String written, int line, boolean isConcurrent) throws StoryException {
    var shown = Printable.shortened(written);
    try {
      var text = ARROW.matcher(written).replaceAll("->");
      var tokens = new TokenStream(text);
      var parser = new CommandParser(text, tokens, this::node);
      var verb = tokens.oneOf(VERBS);
      if (steps.isEmpty() && opening.accepts(verb) && !verb.equals(NodeWords.VERB)) {
        opening.read(verb, parser, tokens);
      } else if (verb.equals(KEEP)) {
        readKeep(parser, tokens, shown);
      } else if (CommandParser.VERBS.contains(verb)) {
        var command = parser.command(verb);
        tokens.expectEnd();
        steps.add(new Story.Source(command, line, ""), written, isConcurrent);
      } else {
        throw StoryException.of("story.opening", shown);
      }
      tokens.expectEnd();
    } catch (SyntaxException wrong) {
      throw StoryException.of("story.command", shown, wrong.getMessage()).inLine(line);
    } catch (StoryException wrong) {
      throw wrong.inLine(line);
    }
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
        throw StoryException.of("story.keep", shown, message);
      }
    }
  }

  private String node(Token name) {
    var named = opening.names().node(name.text());
    if (named.isPresent()) {
      return named.get();
    }
    var numbered = NODE.matcher(name.text());
    if (!numbered.matches() || Integer.parseInt(numbered.group(1)) > Story.MAX_NODES) {
      throw new SyntaxException(
          name.column(),
          "expected a node from n1 to n%d, found %s".formatted(Story.MAX_NODES, name.describe()));
    }
    return "n" + numbered.group(1);
  }
}
