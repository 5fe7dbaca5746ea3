package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.journal.event.Command;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Looks for lines of a valid text that may not do what their author meant. It guesses, so it runs
/// after the parser and changes nothing.
final class Advice {
  /// A Markdown heading, or a comment that reads as the start of a scene.
  private static final Pattern HEADING =
      Pattern.compile(
          "(?i)[\\h\\p{Cf}]*+#(?:#{1,5}\\h++[^#\\h]|#*+[\\h*]*+(?:scene|szene|sahne)\\b)");

  /// A semicolon among words, and then a keyword, a step or a setting.
  private static final Pattern COMMAND_IN_WORDS =
      Pattern.compile(
          "[;；]\\h*+(%s:|n\\d++[-+>]\\w|(?:%s)\\h++(?:n?\\d++|all|on|off)\\h*+(?:$|[-;|]))"
              .formatted(Keyword.ANY, String.join("|", StoryParser.VERBS)));

  /// A list such as "New York, Paris" or "Ann and Bob", which has more words than names.
  private static final Pattern NAMES_IN_PROSE =
      Pattern.compile(
          "(?i)names\\h++(?:(?=[^;]*,)[^;]*[\\p{L}\\p{M}]{2}\\h++[^,;]|[^;]*\\h(?:and|und|ve)\\h++[^\\h;]++\\h*+(?:$|;))");

  private final List<String> lines;

  /// By their index in [#lines].
  private final Map<Integer, WordsLine> words;

  private final SortedMap<Integer, StoryWarning> found = new TreeMap<>();

  private Advice(List<String> lines, Map<Integer, WordsLine> words) {
    this.lines = lines;
    this.words = words;
  }

  /// Returns at most one warning for each line, and no more than a text can have errors.
  static List<StoryWarning> on(Lecture lecture, List<String> lines, Map<Integer, WordsLine> words) {
    var advice = new Advice(lines, words);
    lecture.scenes().forEach(advice::checkBoards);
    words.forEach(advice::checkWords);
    advice.checkWrappedSentences(lecture.stories());
    advice.checkHeadings(lecture.stories());
    advice.checkNames(lecture.stories());
    lecture.stories().forEach(advice::checkSides);
    return advice.found.values().stream().limit(Mistakes.MAX_LINES).toList();
  }

  private void warn(int line, String key, Object... arguments) {
    found.putIfAbsent(line, StoryWarning.of(lines.size() == 1 ? 0 : line, key, arguments));
  }

  private void checkBoards(Lecture.Part scene) {
    var shown = scene.presses().stream().map(Press::board).collect(Collectors.toSet());
    for (var cue : scene.cues()) {
      if (cue.content() instanceof Cue.Board board
          && !board.lines().isEmpty()
          && !shown.contains(board)) {
        warn(cue.line(), "advice.board");
      }
    }
  }

  private void checkWords(int index, WordsLine line) {
    var command = COMMAND_IN_WORDS.matcher(line.text());
    if (line.keyword() != Keyword.BOARD && command.find()) {
      warn(
          index + 1,
          "advice.command",
          Printable.shortened(line.text().substring(command.start(1))));
    } else if (line.keyword().isChoice() && mayBeCut(line)) {
      warn(index + 1, "advice.bar", Printable.shortened(line.choice().text()));
    }
  }

  /// Whether the bar that ends a choice may belong to it, as in `P(a|b)` or `n1 | n2`.
  private static boolean mayBeCut(WordsLine line) {
    var choice = line.choice();
    return !choice.why().isEmpty()
        && (line.separators().size() > 1
            || !choice.why().matches("(?s).*(?:[\\p{L}\\p{M}]{3}|\\p{Lo}).*")
            || choice.text().matches("(?s).*[(\\[{][^)\\]}]*+"));
  }

  /// Finds a command that reads as the end of the sentence above it.
  private void checkWrappedSentences(List<Story> stories) {
    var spoken = words.values().stream().filter(it -> it.keyword().isSpoken()).toList();
    long open = spoken.stream().filter(it -> LineSlips.isOpen(it.text())).count();
    // Some authors write no full stops. Then a missing one means nothing.
    boolean hasFullStops = open < 3 || 2 * open < spoken.size();
    var stepLines =
        stories.stream()
            .flatMap(it -> it.sources().stream())
            .map(it -> it.place().line() - 1)
            .collect(Collectors.toSet());
    words.forEach((above, sentence) -> {
      int index = above + 1;
      var keyword = sentence.keyword();
      boolean needsFullStop = hasFullStops && keyword.isSpoken() && stepLines.contains(index);
      if (keyword.hasSentences()
          && index < lines.size()
          && !words.containsKey(index)
          && !lines
              .get(index)
              .matches("pause|play|timeout") // the editor writes these below any words
          && LineSlips.mayEndSentence(lines.get(index), sentence.text(), needsFullStop)) {
        warn(index + 1, "advice.sentence", Printable.shortened(lines.get(index).strip()));
      }
    });
  }

  /// Finds a heading that stands within a scene, and so begins none.
  private void checkHeadings(List<Story> stories) {
    var starts = new HashSet<Integer>();
    for (var story : stories) {
      starts.add(story.prose().title() == null ? -1 : story.prose().line() - 1);
      story.sources().stream()
          .filter(it -> it.written() instanceof Command.StartOver)
          .forEach(it -> starts.add(it.place().line() - 1));
    }
    int previous = -1;
    int heading = -1;
    for (int index = 0; index < lines.size(); index++) {
      var line = lines.get(index);
      if (HEADING.matcher(line).lookingAt()) {
        heading = index;
      } else if (!line.isBlank()
          && !line.strip().startsWith("#")
          && !LineSlips.isDecoration(line)) {
        boolean isAtStart = starts.contains(index) || (previous >= 0 && starts.contains(previous));
        boolean isTitle = words.containsKey(index) && words.get(index).keyword() == Keyword.TITLE;
        if (heading > previous && !isAtStart && !isTitle) {
          warn(heading + 1, "advice.heading", Printable.shortened(lines.get(heading).strip()));
        }
        previous = index;
      }
    }
  }

  private void checkNames(List<Story> stories) {
    var earlier = ProcessNames.NONE;
    for (var story : stories) {
      var names = story.names().list();
      int line = story.prose().setupLines().getOrDefault(NameList.VERB, 0);
      int nodes = NodeCheck.mostNodes(story);
      if (names.isEmpty()) {
        for (var step : story.sources()) {
          var name = LineSlips.nameIn(step.place().command(), earlier);
          if (name.isPresent()) {
            warn(
                step.place().line(), "names.earlier", name.get(), String.join(" ", earlier.list()));
            break;
          }
        }
      } else if (NAMES_IN_PROSE.matcher(commandsOf(line)).find()) {
        warn(line, "advice.names.words", String.join(" / ", names));
      } else if (names.size() > nodes) {
        warn(line, "advice.names.unused", names.get(nodes), nodes);
      }
      earlier = names.isEmpty() ? earlier : story.names();
    }
  }

  /// Finds a named side that falls apart, because the topology does not link its nodes.
  private void checkSides(Story story) {
    var topology = story.opening().topology();
    var nodes = NodeCheck.nodes(1, story.opening().nodes());
    for (var source : story.sources()) {
      switch (source.written()) {
        case Step.Split split -> {
          // A mesh links any nodes, and random links are not known yet.
          if (topology != Topology.MESH && topology != Topology.RANDOM) {
            checkSides(split, topology.links(nodes, 0), source.place().line());
          }
        }
        case Step.Rewire(var next) -> topology = next;
        case Step.Join _, Step.Leave _ -> {
          return;
        }
        case Command _ -> {}
      }
    }
  }

  private void checkSides(Step.Split split, Set<Link> links, int line) {
    for (int side = 0; side < split.groups().size(); side++) {
      if (!split.name(side).isEmpty() && !isConnected(split.groups().get(side), links)) {
        warn(line, "advice.side", ProcessNames.spaced(split.name(side)));
      }
    }
  }

  private static boolean isConnected(Set<String> side, Set<Link> links) {
    var reached = new HashSet<>(Set.of(side.iterator().next()));
    for (int size = 0; size < reached.size(); ) {
      size = reached.size();
      for (var link : links) {
        if (reached.contains(link.from()) && side.contains(link.to())) {
          reached.add(link.to());
        }
      }
    }
    return reached.equals(side);
  }

  private String commandsOf(int line) {
    return ShortNotation.plain(StoryParser.withoutComment(lines.get(Math.max(0, line - 1))));
  }
}
