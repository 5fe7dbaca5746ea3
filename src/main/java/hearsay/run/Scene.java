package hearsay.run;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.story.Cue;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A setup, and the steps that are planned on it. Steps that the user improvises are only in the
/// journal of a [Run].
///
/// @param steps entries whose commands are all [Step]s
/// @param source the scene of the open story that this one plays, if any
public record Scene(
    Kind kind,
    ClusterSettings setup,
    List<Story.Entry> steps,
    List<Cue> cues,
    Lecture.@Nullable Part source) {
  /// The origin of a scene.
  public enum Kind {
    USER,
    STORY,
    LESSON
  }

  public Scene {
    steps = List.copyOf(steps);
    cues = List.copyOf(cues);
  }

  public Scene(Kind kind, ClusterSettings setup, List<Story.Entry> steps) {
    this(kind, setup, steps, List.of(), null);
  }

  public static Scene of(ClusterSettings setup) {
    return new Scene(Kind.USER, setup, List.of());
  }

  public static Scene ofLesson(ClusterSettings setup) {
    return new Scene(Kind.LESSON, setup, List.of());
  }

  /// Gives each scene its setup. A `start over` passes on the one that the steps have led to.
  static List<Scene> of(Lecture lecture, Function<Story, ClusterSettings> base) {
    var scenes = new ArrayList<Scene>();
    for (var part : lecture.scenes()) {
      var story = lecture.stories().get(part.story());
      var setup =
          part.first() == 0 ? story.setup(base.apply(story)) : scenes.getLast().finalSetup();
      if (part.first() > 0
          && story.entries().get(part.first() - 1).command() instanceof Command.StartOver(var rule)
          && rule != null) {
        setup = setup.withRule(rule);
      }
      scenes.add(new Scene(Kind.STORY, setup, part.steps(), part.cues(), part));
    }
    return scenes;
  }

  /// The title as written, which may be empty.
  public String title() {
    return source == null ? "" : source.title();
  }

  boolean hasProse() {
    return !title().isEmpty() || !cues.stream().allMatch(it -> it.content() instanceof Cue.Show);
  }

  public List<Press> presses() {
    return Press.of(title(), steps, cues);
  }

  /// Counts the presses of words between `taken` steps and the next.
  int wordsAfter(int taken) {
    return (int)
        cues.stream()
            .filter(it -> it.after() == taken && it.content() instanceof Cue.Words)
            .count();
  }

  /// Whether the scene shows the discovery server or acts on it, and so needs one from its start.
  boolean needsDiscovery() {
    return steps.stream().anyMatch(it -> it.command() instanceof Step.OnDiscovery)
        || cues.stream()
            .anyMatch(
                it -> it.content() instanceof Cue.Show(var stage, _) && stage == Cue.Stage.INSIDE);
  }

  Scene withSetup(ClusterSettings other) {
    return new Scene(kind, other, steps, cues, source);
  }

  /// Returns this scene with only the steps whose index passes a test. All words stay.
  Scene keeping(IntPredicate isKept) {
    return new Scene(
        kind,
        setup,
        IntStream.range(0, steps.size()).filter(isKept).mapToObj(steps::get).toList(),
        cues.stream().map(it -> it.keeping(isKept)).toList(),
        source);
  }

  /// Counts the presses of words before the scene's step number `step`, and before the words that
  /// directly precede it.
  int wordsBefore(int step) {
    return IntStream.range(0, step).map(this::wordsAfter).sum();
  }

  /// The setup after the last step. It needs no cluster, so any scene can start without the others.
  private ClusterSettings finalSetup() {
    var last = setup.withNodes(1); // any setting suits one node
    int nodes = setup.nodes();
    for (var entry : steps) {
      switch (entry.command()) {
        case Step.Join it -> nodes += it.count();
        case Step.Leave it -> nodes -= Set.copyOf(it.nodes()).size();
        case Step.Rewire it -> last = last.withTopology(it.topology());
        case Step.SetConsistency it -> last = last.withConsistency(it.consistency());
        case Step.SetManual it -> last = last.withManual(it.isOn());
        case Step.SetGossip it -> last = last.withGossipMode(it.mode());
        case Command _ -> {}
      }
    }
    return last.withNodes(Math.clamp(nodes, 1, last.rule().maxNodes()));
  }

  public boolean isStory() {
    return kind == Kind.STORY;
  }
}
