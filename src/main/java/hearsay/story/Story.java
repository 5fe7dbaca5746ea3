package hearsay.story;

import hearsay.base.text.ProcessNames;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.GossipRounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A run as text: a setup and a list of steps. A [Lecture] has one for each `scene:` line.
///
/// @param rule the built-in rule that the story names, or null for the rule in use
/// @param seed the seed of a random topology and of the calls in rounds, or null for any
/// @param opening the default settings, changed by the other opening commands. Start a cluster from
///   [#setup] instead.
/// @param consistency the initial levels as written. `opening` drops levels that its bug rules out,
///   but [#check] must report them.
/// @param sources how each entry was written
public record Story(
    @Nullable Rule rule,
    @Nullable Long seed,
    ClusterSettings opening,
    Consistency consistency,
    List<Entry> entries,
    List<Source> sources,
    Prose prose) {
  /// The most nodes under the tree, including those that join.
  public static final int MAX_NODES = 12;

  /// The most nodes during gossip in rounds, in which no message waits.
  public static final int MAX_NODES_IN_ROUNDS = 100;

  public static final int MAX_STEPS = 200;
  public static final int MAX_AMOUNT = 10_000;
  public static final int MAX_MESSAGE = 9_999;

  /// The limit of a time in both directions. It is exact as a `double`, as some rules will read it.
  public static final long MAX_TIME_MILLIS = 999_999_999_999_999L;

  /// The longest name of a process or an event.
  static final int MAX_NAME_CHARS = 12;

  /// The longest text, not counting comments.
  static final int MAX_CHARS = 10_000;

  public Story {
    entries = List.copyOf(entries);
    sources = List.copyOf(sources);
  }

  /// One press of *Next*.
  ///
  /// @param command a step that is ready for [hearsay.cluster.StepRunner], or `start over`
  /// @param isConcurrent whether, in automatic mode, it follows the previous step at once instead
  ///   of after the gossip has settled
  /// @param name the name of the step's event, or empty
  /// @param arrivals for a step that comes early, how many of the [Arrivals] precede it since the
  ///   previous step; otherwise null
  public record Entry(
      Command command, boolean isConcurrent, String name, @Nullable Integer arrivals) {
    /// Whether it is a press of its own for which the cluster's time stands still, because it does
    /// not wait for the gossip to settle or for a request to time out.
    public boolean holdsTime() {
      return arrivals != null || (command instanceof Step.Timeout && !isConcurrent);
    }

    public Entry with(Command other) {
      return new Entry(other, isConcurrent, name, arrivals);
    }

    /// What stands before the step in a story's text.
    String prefix() {
      if (arrivals != null && arrivals == Arrivals.AT_ONCE) {
        return "at once ";
      } else if (arrivals != null) {
        return "after " + arrivals + (arrivals == 1 ? " arrival " : " arrivals ");
      }
      return isConcurrent ? StoryParser.CONCURRENT + " " : "";
    }
  }

  /// Where a command stands in a story's text.
  ///
  /// @param line its line, counted from 1, or 0 if the text has no line end
  /// @param command the command with the user's names and capitals, but with standard signs
  /// @param context the line as it was typed, for a short step; otherwise empty
  public record Place(int line, String command, String context) {}

  /// A command without what the rest of the story implies.
  ///
  /// @param name the name of its event, or empty
  public record Source(Command written, Place place, String name) {
    @Override
    public String toString() {
      return written instanceof Step step ? step.named(name) : written.toString();
    }
  }

  public static int maxNodes(boolean hasRounds) {
    return hasRounds ? MAX_NODES_IN_ROUNDS : MAX_NODES;
  }

  /// Reads a text that has no more than one `scene:` line.
  ///
  /// @throws StoryException naming each line that is wrong
  public static Story parse(String text) throws StoryException {
    return Lecture.parse(text).only();
  }

  public String title() {
    return Objects.requireNonNullElse(prose.title(), "");
  }

  /// Returns the rule on which the story starts. After a `scene:` line, only a user's own rule
  /// stays in use, so that no scene depends on what was shown before.
  public Rule ruleAfter(Rule inUse) {
    return Objects.requireNonNullElse(
        rule, prose.title() == null || inUse.isCustom() ? inUse : Rule.PN);
  }

  /// Refuses a story whose setup or steps do not suit the rule on which it starts. It calls no
  /// user's rule.
  public void check(Rule rule) throws StoryException {
    RuleFit.check(this, rule);
  }

  /// Returns the cluster on which the story starts. A `scene:` line resets the tree's settings.
  ///
  /// @param base supplies the rule, which must have passed [#check], and the
  ///   [surroundings][ClusterSettings#withSurroundingsOf]
  public ClusterSettings setup(ClusterSettings base) {
    var code = base.custom();
    var setup = code == null ? opening.withRule(base.rule()) : opening.withRule(code);
    var around = prose.title() == null ? base : base.withGossip(opening.gossip());
    return setup.withSurroundingsOf(seed == null ? around : around.withSeed(seed));
  }

  /// Returns this story for another built-in rule, or for the rule in use if `rule` is null.
  public Story withRule(@Nullable Rule rule) {
    var written =
        rule == this.rule
            ? prose
            : prose.withSetup("rule", rule == null || rule.isCustom() ? null : rule.notation());
    return new Story(rule, seed, opening, consistency, entries, sources, written);
  }

  /// Like [#withRule], but if the story was written for another rule, its text stays as it is, and
  /// its questions lose their choices, because the right one may now be wrong.
  public Story playedUnder(@Nullable Rule other) {
    if (other == rule || (other != null && rule == null && ruleAfter(other) == other)) {
      return withRule(other);
    }
    long affected =
        entries.stream()
            .takeWhile(it -> !(it.command() instanceof Command.StartOver(var own) && own != null))
            .count();
    var cues = prose.cues().stream().map(it -> it.after() > affected ? it : it.withoutChoices());
    var open =
        new Prose(prose.title(), prose.line(), prose.setupLines(), cues.toList(), prose.text());
    return new Story(other, seed, opening, consistency, entries, sources, open);
  }

  /// Returns this story on a cluster with more nodes than it needs.
  public Story withNodes(int nodes) {
    var written = nodes == opening.nodes() ? prose : prose.withSetup("nodes", "" + nodes);
    return new Story(rule, seed, opening.withNodes(nodes), consistency, entries, sources, written);
  }

  Story with(Prose other) {
    return new Story(rule, seed, opening, consistency, entries, sources, other);
  }

  /// Returns the first `count` entries without words or text, to be played without an audience. Its
  /// `show` lines stay, because a stage may need a discovery server.
  public Story firstSteps(int count) {
    var stages =
        prose.cues().stream()
            .filter(it -> it.content() instanceof Cue.Show && it.after() <= count)
            .toList();
    return new Story(
        rule,
        seed,
        opening,
        consistency,
        entries.subList(0, count),
        sources.subList(0, count),
        new Prose(prose.title(), prose.line(), prose.setupLines(), stages, ""));
  }

  /// Returns the entry at `index` and the concurrent ones that follow it.
  public List<Entry> group(int index) {
    return firstGroup(entries.subList(index, entries.size()));
  }

  /// Returns the notation of a [#group], with IDs in place of names.
  public String notation(int index) {
    return sources.subList(index, index + group(index).size()).stream()
        .map(Source::toString)
        .collect(Collectors.joining("; "));
  }

  /// Returns the notation of each group since the last `start over`, with IDs in place of names.
  public List<String> lastSteps() {
    var steps = new ArrayList<String>();
    for (int index = 0; index < entries.size(); index += group(index).size()) {
      if (entries.get(index).command() instanceof Command.StartOver) {
        steps.clear();
      } else {
        steps.add(notation(index));
      }
    }
    return steps;
  }

  public static List<Entry> firstGroup(List<Entry> entries) {
    int end = 1;
    while (end < entries.size() && entries.get(end).isConcurrent()) {
      end++;
    }
    return entries.subList(0, end);
  }

  /// Whether a `pause` holds the messages after these steps of a scene.
  public static boolean isPausedAfter(List<Entry> steps) {
    return steps.reversed().stream()
        .map(Entry::command)
        .filter(Step.OnTime.class::isInstance)
        .limit(1)
        .anyMatch(Step.Pause.class::isInstance);
  }

  /// Whether time stands still after `count` of a scene's steps, for a `pause` or for the next one.
  public static boolean isHeldAfter(List<Entry> steps, int count) {
    return isPausedAfter(steps.subList(0, count))
        || (count < steps.size() && steps.get(count).holdsTime());
  }

  public ProcessNames names() {
    return new ProcessNames(opening.names());
  }

  /// Gives an error about one of this story's steps its line, its spelling and the story's names.
  public StoryException locate(StoryException error) {
    return error.position() == 0
        ? error
        : error.at(sources.get(error.position() - 1).place(), names());
  }

  /// Creates the error for the entry at `index`, which the nodes have refused.
  public StoryException refused(int index, Object reason) {
    return error(index, "live.refused", reason);
  }

  /// Creates the error for the entry at `index`, whose gossip has not settled in time.
  public StoryException unsettled(int index) {
    return error(index, "live.unsettled");
  }

  /// Creates the error for the entry at `index`, whose gossip has used up its rounds.
  public StoryException outOfRounds(int index) {
    return error(index, "live.rounds", GossipRounds.MAX_PER_STEP);
  }

  /// Creates the error for the entry at `index`.
  StoryException error(int index, String key, Object... details) {
    var written = sources.get(index).toString();
    return locate(StoryException.atStep(key, index + 1, written, details));
  }
}
