package hearsay.story;

import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The whole text of a story file: one [Story] for each `scene:` line, or a single one without.
///
/// @param warnings about the lines of the text that [#parse] has read, in their order
public record Lecture(List<Story> stories, List<StoryWarning> warnings) {
  public static final int MAX_SCENES = 50;

  private static final Pattern MINUTES =
      Pattern.compile(
          "(?i)(\\d{1,3})\\h*(min|mins|minute|minutes|minuten|dk|dakika)\\h*([.,;:\\n]|$)");

  /// A scene as it is written: a story, or its part before or after a `start over`.
  ///
  /// @param story its index in [#stories]
  /// @param first the index of its first step among the story's entries
  /// @param cues counted from the start of the scene
  public record Part(int story, int first, String title, List<Story.Entry> steps, List<Cue> cues) {
    public Part {
      steps = List.copyOf(steps);
      cues = List.copyOf(cues);
    }

    public List<Press> presses() {
      return Press.of(title, steps, cues);
    }

    /// The planned length, if the scene's first note begins with it, as in "4 minutes."
    public OptionalInt minutes() {
      var length = MINUTES.matcher(presses().getFirst().note());
      return length.lookingAt()
          ? OptionalInt.of(Integer.parseInt(length.group(1)))
          : OptionalInt.empty();
    }
  }

  /// The index of one of the [#scenes], and of one of its presses.
  public record Position(int scene, int press) {}

  public Lecture {
    stories = List.copyOf(stories);
    warnings = List.copyOf(warnings);
  }

  public Lecture(List<Story> stories) {
    this(stories, List.of());
  }

  public static Lecture of(Story story) {
    return new Lecture(List.of(story));
  }

  /// Reads a text as people type, paste or save it.
  ///
  /// @throws StoryException naming each line that is wrong
  public static Lecture parse(String text) throws StoryException {
    return parse(text, null);
  }

  /// Like [#parse(String)].
  ///
  /// @param chosen the rule that the caller will use in place of each story's own, if any. It only
  ///   decides what an error advises
  public static Lecture parse(String text, @Nullable Rule chosen) throws StoryException {
    return LectureParser.parse(text, chosen);
  }

  /// The text of the `title:` line; empty if there is none.
  public String title() {
    return stories.isEmpty() ? "" : stories.getFirst().prose().lectureTitle();
  }

  /// The text, with all its comments.
  public String text() {
    return stories.stream().map(it -> it.prose().text()).collect(Collectors.joining());
  }

  /// Returns the story for whatever needs one run.
  ///
  /// @throws StoryException if there are several
  public Story only() throws StoryException {
    if (stories.size() > 1) {
      throw StoryException.of("scenes.several", stories.size());
    }
    return stories.getFirst();
  }

  /// Whether the text has a `scene:` line.
  public boolean hasSceneLines() {
    return stories.stream().anyMatch(it -> it.prose().title() != null);
  }

  /// Returns the story whose last run is one of the [#scenes]; see [Story#firstSteps].
  public Story endingWith(Part scene) {
    return stories.get(scene.story()).firstSteps(scene.first() + scene.steps().size());
  }

  /// Refuses all steps that do not suit their rule; see [Story#check].
  ///
  /// @param rules gives the rule on which a story starts, or nothing if it cannot be checked yet
  public void check(Function<Story, Optional<Rule>> rules) throws StoryException {
    var mistakes = new Mistakes();
    stories.forEach(story -> rules.apply(story).ifPresent(rule -> check(story, rule, mistakes)));
    mistakes.raise();
  }

  private static void check(Story story, Rule rule, Mistakes mistakes) {
    try {
      story.check(rule);
    } catch (StoryException unsuited) {
      mistakes.add(unsuited);
    }
  }

  /// Gives each story the rule at its index; see [Story#playedUnder].
  public Lecture playedUnder(IntFunction<@Nullable Rule> rules) {
    var played =
        IntStream.range(0, stories.size())
            .mapToObj(i -> stories.get(i).playedUnder(rules.apply(i)));
    return new Lecture(played.toList(), warnings);
  }

  /// Returns the scenes. If any of them chooses the stage, each `scene:` line starts with the
  /// graph.
  public List<Part> scenes() {
    boolean choosesStage =
        stories.stream()
            .flatMap(it -> it.prose().cues().stream())
            .anyMatch(it -> it.content() instanceof Cue.Show);
    var parts = new ArrayList<Part>();
    for (int index = 0; index < stories.size(); index++) {
      var entries = stories.get(index).entries();
      var show = choosesStage ? Cue.Show.DEFAULT : null;
      for (int first = 0, end = 0; end <= entries.size(); end++) {
        if (end == entries.size() || entries.get(end).command() instanceof Command.StartOver) {
          parts.add(part(index, first, end, show));
          show = parts.getLast().presses().getLast().show();
          first = end + 1;
        }
      }
    }
    return parts;
  }

  private Part part(int index, int first, int end, Cue.@Nullable Show show) {
    var story = stories.get(index);
    var own =
        story.prose().cues().stream()
            .filter(it -> it.after() >= first && it.after() <= end)
            .map(it -> it.movedTo(it.after() - first));
    var cues = Stream.concat(Stream.ofNullable(show).map(it -> new Cue(0, it, 0)), own);
    return new Part(
        index, first, story.title(), story.entries().subList(first, end), cues.toList());
  }

  /// Returns the line of a press, counted from 1.
  public int line(Position position) {
    var scene = scenes().get(position.scene());
    var story = stories.get(scene.story());
    var press = scene.presses().get(position.press());
    int entries = scene.first() + press.taken();
    int line =
        entries == 0
            ? story.prose().setupLines().values().stream().reduce(story.prose().line(), Math::max)
            : story.sources().get(entries - 1).place().line();
    return Math.max(
        1,
        scene.cues().stream()
            .filter(it -> it.after() == press.taken() && it.content() instanceof Cue.Words)
            .limit(press.said())
            .mapToInt(Cue::line)
            .max()
            .orElse(line));
  }

  /// The last press of the last scene.
  public Position end() {
    var scenes = scenes();
    return new Position(scenes.size() - 1, scenes.getLast().presses().size() - 1);
  }

  /// Returns where a position of an earlier version of this text now is.
  public Position find(Lecture earlier, Position position) {
    return PositionMatch.find(earlier, position, this);
  }

  /// Like [#find], but it neither stops at a new question nor takes a large edit for another story.
  public Position align(Lecture earlier, Position position) {
    return PositionMatch.align(earlier, position, this);
  }
}
