package hearsay.teach.practice;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.event.Step;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.EventLabels;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A story that has been played on real nodes, so that its diagram can be drawn and filled in.
///
/// @param problem what the story was generated as, or null if it is a teacher's
/// @param name the problem's seed, or the name of the teacher's story
/// @param story names its rule
public record Handout(
    @Nullable Problem problem, String name, Story story, Recording recording, Exercise exercise) {
  private static final Texts TEXTS = Texts.of(Handout.class);

  /// Blocks while the story is played.
  public static Handout of(Problem problem) throws IOException {
    try {
      return play(problem, problem.seed(), problem.story(), problem.topic().labels());
    } catch (StoryException refused) {
      throw new IOException(refused.getMessage(), refused);
    }
  }

  /// Blocks while a teacher's story is played. It must name its rule.
  ///
  /// @throws IOException also if the story cannot be solved from its figure, with a message for the
  ///   user
  public static Handout of(String name, Story story, EventLabels labels)
      throws IOException, StoryException {
    return play(null, name, story, labels);
  }

  private static Handout play(
      @Nullable Problem problem, String name, Story story, EventLabels labels)
      throws IOException, StoryException {
    var rule = Objects.requireNonNull(story.rule());
    var recording = StoryRecorder.record(story, ClusterSettings.of(1).withRule(rule));
    var journal = recording.journal();
    var exercise =
        Exercise.of(journal, journal.end(), labels)
            .orElseThrow(() -> new IOException(TEXTS.get("story.no_labels", name)));
    int boxes = exercise.boxes().size();
    if (boxes > Exercise.MAX_BOXES) {
      throw new IOException(TEXTS.get("story.too_long", name, boxes, Exercise.MAX_BOXES));
    }
    checkSolvable(name, story, exercise);
    return new Handout(problem, name, story, recording, exercise);
  }

  /// Refuses a story in which the printed rules do not lead to what the nodes have shown.
  private static void checkSolvable(String name, Story story, Exercise exercise)
      throws IOException {
    var derived =
        exercise
            .answersByRules()
            .orElseThrow(() -> new IOException(TEXTS.get("story.no_rules", name)));
    for (int i = 0; i < derived.size(); i++) {
      var box = exercise.boxes().get(i);
      if (!box.answer().equals(derived.get(i))) {
        throw new IOException(
            TEXTS.get(
                "story.unsolvable",
                name,
                box.name(),
                derived.get(i).label(),
                box.answer().label(),
                cause(story)));
      }
    }
  }

  private static String cause(Story story) {
    var amnesia = new Step.Amnesia(true);
    if (story.opening().bug() != InjectedBug.NONE) {
      return TEXTS.get("story.cause.bug", "bug " + story.opening().bug().keyword());
    } else if (has(story, amnesia)) {
      return TEXTS.get("story.cause.bug", amnesia.toString());
    }
    return TEXTS.get(hasGossip(story) ? "story.cause.gossip" : "story.cause.hidden");
  }

  /// Whether nodes send by themselves, so that another run may give another figure.
  public static boolean hasGossip(Story story) {
    return !story.opening().hasManualDelivery()
        || story.entries().stream().anyMatch(it -> it.command() instanceof Step.SetGossip)
        || has(story, new Step.SetManual(false));
  }

  private static boolean has(Story story, Step step) {
    return story.entries().stream().anyMatch(it -> it.command().equals(step));
  }

  /// Returns the topic and the difficulty, or the name of the teacher's story.
  public String title() {
    return problem == null
        ? name
        : TEXTS.get("title", problem.topic().title(), problem.difficulty().title());
  }
}
