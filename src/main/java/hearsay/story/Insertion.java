package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Lines to add to a scene, and their place in it: the steps that the user has clicked, as
/// [StoryWriter] writes them, or those of a [WordsTemplate].
///
/// @param steps how many of the scene's steps come before them
/// @param words how many of its `say:` and `ask:` lines come before them
/// @param lines their notation
/// @param renumbers whether a step would act on another message than it does without them
public record Insertion(int steps, int words, List<String> lines, boolean renumbers) {
  private static final Texts REASONS = Texts.of(Insertion.class, "insertion");

  /// A line that applies with the next press.
  private static final Pattern STAGE = Pattern.compile("(?i)\\h*(board\\h*[:：]|show\\h)");

  /// Where a line may be divided between two commands.
  private static final Pattern GAP = Pattern.compile("[;；\\h]++");

  public Insertion {
    lines = List.copyOf(lines);
  }

  /// Returns a story with these steps in one of its scenes, counted from 0. All its other lines
  /// stay, but one that has the presses both before and after the place is divided.
  ///
  /// @param rule the rule on which the story starts
  /// @throws StoryException with the reason, if the rest of the story would not be valid
  public Story into(Story story, int scene, Rule rule) throws StoryException {
    if (renumbers) {
      throw new StoryException(REASONS.get("renumbers"));
    }
    var text = new ArrayList<>(story.prose().text().lines().toList());
    var _ = addTo(text, scene);
    try {
      // Without a `nodes` line, naming a node that has joined would enlarge the first cluster.
      var longer = Story.parse(parse(text).withNodes(story.opening().nodes()).prose().text());
      parse(text).check(rule);
      return longer.playedUnder(story.rule());
    } catch (StoryException wrong) {
      throw invalid(text, wrong.line());
    }
  }

  /// Adds the lines to those of a valid story, and returns the index of the first. It does not
  /// check the result.
  ///
  /// @throws StoryException if their place is within a line that cannot be divided
  int addTo(List<String> text, int scene) throws StoryException {
    var gap = gapIn(List.copyOf(text), scene);
    gap = gap.above() == gap.below() ? divided(gap, scene) : gap;
    if (gap.above() >= gap.below()) {
      throw invalid(gap.text(), gap.above());
    }
    var added = new ArrayList<>(lines);
    if (gap.followsWords()) { // words wait for the gossip to settle
      added.set(0, added.getFirst().replaceFirst("^" + StoryParser.CONCURRENT + " ", ""));
    }
    text.clear();
    text.addAll(gap.text());
    text.addAll(gap.linesBefore(), added);
    return gap.linesBefore();
  }

  private static Story parse(List<String> text) throws StoryException {
    return Story.parse(String.join("\n", text) + "\n");
  }

  private static StoryException invalid(List<String> text, int line) {
    var quoted = Printable.shortened(text.get(Math.clamp(line, 1, text.size()) - 1).strip());
    return new StoryException(REASONS.get("invalid", quoted));
  }

  /// The place of the steps in a story's text, whose lines are counted from 1.
  ///
  /// @param above the last line of the setup, steps and words that must come before them
  /// @param below the first line of the next press, or one more than the text has
  /// @param keepsStage whether the press before them already shows the `board:` and `show` lines
  /// @param caption that of the steps on both sides of the place; otherwise empty
  private record Gap(
      List<String> text,
      Story story,
      int above,
      int below,
      boolean followsWords,
      boolean keepsStage,
      String caption) {
    /// Choices and notes stay with the press above, and comments with the one below.
    int linesBefore() {
      int count = below - 1;
      while (count > above && introducesNext(text.get(count - 1))) {
        count--;
      }
      return count;
    }

    private boolean introducesNext(String line) {
      return line.isBlank()
          || line.strip().startsWith("#")
          || LineSlips.isDecoration(line)
          || (!keepsStage && STAGE.matcher(line).lookingAt());
    }
  }

  private Gap gapIn(List<String> text, int scene) throws StoryException {
    var story = parse(text);
    var part = Lecture.of(story).scenes().get(scene);
    var spoken = part.cues().stream().filter(it -> it.content() instanceof Cue.Words).toList();
    var said = spoken.stream().limit(words).toList();
    var prose = story.prose();
    int index = part.first() + steps;
    var earlier =
        Stream.of(
                said.stream().map(Cue::line),
                story.sources().stream().limit(index).map(it -> it.place().line()),
                prose.setupLines().values().stream())
            .flatMap(it -> it);
    var later =
        Stream.of(
                // An added press has the line of the press before it.
                spoken.stream()
                    .skip(words)
                    .filter(it -> it.content() instanceof Cue.Words own && !own.text().isEmpty())
                    .map(Cue::line)
                    .filter(line -> said.stream().noneMatch(it -> it.line() == line)),
                part.cues().stream()
                    .filter(it -> it.content() instanceof Cue.Caption && it.after() >= steps)
                    .map(Cue::line),
                story.sources().stream().skip(index).map(it -> it.place().line()))
            .flatMap(it -> it);
    boolean isAtEnd = steps == part.steps().size() && words >= spoken.size();
    return new Gap(
        text,
        story,
        earlier.reduce(prose.line(), Math::max),
        later.reduce(text.size() + 1, Math::min),
        said.stream().anyMatch(it -> it.after() == steps),
        isAtEnd || steps + words == 0,
        part.cues().stream().map(this::interrupted).reduce("", String::concat));
  }

  private String interrupted(Cue cue) {
    return cue.content() instanceof Cue.Caption(var text, int count)
            && cue.after() < steps
            && steps < cue.after() + count
        ? text
        : "";
  }

  /// Divides the line in which the place lies, if that changes no step. The rest of a caption's
  /// steps get the caption again.
  private Gap divided(Gap whole, int scene) {
    int index = whole.above() - 1;
    var line = whole.text().get(index);
    for (var space = GAP.matcher(line); space.find(); ) {
      var text = new ArrayList<>(whole.text());
      text.set(index, line.substring(space.end()));
      if (!whole.caption().isEmpty()) {
        text.add(index, "caption: " + whole.caption());
      }
      text.add(index, line.substring(0, space.start()));
      try {
        var gap = gapIn(text, scene);
        if (gap.above() < gap.below() && isSameRun(gap.story(), whole.story())) {
          return gap;
        }
      } catch (StoryException _) {
        // This space is inside a command.
      }
    }
    return whole;
  }

  private static boolean isSameRun(Story one, Story other) {
    return one.opening().equals(other.opening()) && one.entries().equals(other.entries());
  }
}
