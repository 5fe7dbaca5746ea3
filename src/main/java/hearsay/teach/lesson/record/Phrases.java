package hearsay.teach.lesson.record;

import static java.util.stream.Collectors.joining;

import hearsay.journal.event.Command;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import java.text.MessageFormat;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;

/// The placeholder texts of a generated lesson.
final class Phrases {
  private static final ResourceBundle BUNDLE =
      ResourceBundle.getBundle("hearsay.teach.lesson.record.phrases", Locale.ENGLISH);

  /// The maximum number of words in a command list, so that the list fits on a lesson page.
  private static final int MAX_WORDS = 30;

  private static final int MAX_NODES = 6;

  private Phrases() {}

  static String of(String key, Object... parts) {
    return new MessageFormat(BUNDLE.getString(key), Locale.ENGLISH).format(parts);
  }

  static String listing(String key, List<Command> commands) {
    var words = commands.stream().map(Command::toString).collect(joining(", then "));
    return words.split(" ").length > MAX_WORDS
        ? of(key + ".long", commands.size())
        : of(key, words);
  }

  /// Returns a task's three hints: a vague hint, a specific hint and the solution.
  static List<String> hints(List<Command> commands) {
    var nodes = new HashSet<String>();
    commands.forEach(command -> nodes.addAll(nodes(command)));
    var where =
        nodes.isEmpty() || nodes.size() > MAX_NODES
            ? of("hint.cluster")
            : of("hint.where", NodeNames.list(NodeNames.sorted(nodes)));
    return List.of(of(nudge(commands.getFirst())), where, listing("hint.way", commands));
  }

  private static String nudge(Command command) {
    return switch (command) {
      case Step.Operate _, Step.Together _ -> "hint.clicks";
      case Step.Cut _, Step.Split _, Step.Isolate _, Step.Heal _, Step.Lose _, Step.Rewire _ ->
          "hint.links";
      case Step.Crash _,
          Step.Restart _,
          Step.Erase _,
          Step.Join _,
          Command.StartExternalNode _,
          Step.Leave _ ->
          "hint.nodes";
      case Command _ -> "hint.cluster";
    };
  }

  private static Collection<String> nodes(Command command) {
    return switch (command) {
      case Command.StoryStep it -> it.step().nodes();
      case Step it -> it.nodes();
      case Command _ -> List.of();
    };
  }
}
