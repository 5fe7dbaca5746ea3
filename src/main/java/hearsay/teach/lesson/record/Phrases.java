package hearsay.teach.lesson.record;

import static java.util.stream.Collectors.joining;

import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.teach.lesson.Command;
import java.text.MessageFormat;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;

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
      case Command.Operate _, Command.Together _ -> "hint.clicks";
      case Command.Cut _,
          Command.Split _,
          Command.Isolate _,
          Command.Heal _,
          Command.Lose _,
          Command.Rewire _ ->
          "hint.links";
      case Command.Crash _,
          Command.Restart _,
          Command.Join _,
          Command.StartExternalNode _,
          Command.Leave _ ->
          "hint.nodes";
      case Command.Amnesia _,
          Command.SetManual _,
          Command.StoryStep _,
          Command.Drop _,
          Command.Duplicate _,
          Command.Read _,
          Command.SetClock _,
          Command.SetConsistency _,
          Command.StartOver _,
          Command.Pause _,
          Command.Play _,
          Command.Wait _,
          Command.Remember _ ->
          "hint.cluster";
    };
  }

  private static Collection<String> nodes(Command command) {
    return switch (command) {
      case Command.Operate(var node, _) -> List.of(node);
      case Command.Together(var operations) -> operations.keySet();
      case Command.SetClock(var node, _) -> List.of(node);
      case Command.Cut(var links) -> ends(links);
      case Command.Heal(var links) -> ends(links);
      case Command.Lose(_, var links) -> ends(links);
      case Command.Split(var groups) -> groups.stream().flatMap(Set::stream).toList();
      case Command.Read(var node) -> List.of(node);
      case Command.Isolate(var node) -> List.of(node);
      case Command.Crash(var node) -> List.of(node);
      case Command.Restart(var node) -> List.of(node);
      case Command.Leave(var node) -> List.of(node);
      case Command.StoryStep step -> step.nodes();
      case Command.Drop(_, var to) -> List.of(to);
      case Command.Duplicate(_, var to) -> List.of(to);
      case Command.Join _,
          Command.SetManual _,
          Command.SetConsistency _,
          Command.StartExternalNode _,
          Command.Rewire _,
          Command.Amnesia _,
          Command.StartOver _,
          Command.Pause _,
          Command.Play _,
          Command.Wait _,
          Command.Remember _ ->
          List.of();
    };
  }

  private static List<String> ends(Set<Link> links) {
    return links.stream().flatMap(link -> List.of(link.from(), link.to()).stream()).toList();
  }
}
