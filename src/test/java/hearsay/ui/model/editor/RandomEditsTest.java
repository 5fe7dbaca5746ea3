package hearsay.ui.model.editor;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.cluster.MemoryHost;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.verdict.Settling;
import hearsay.run.Callback;
import hearsay.run.Lecturer;
import hearsay.run.Run;
import hearsay.run.RunListener;
import hearsay.story.Cue;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Mixes clicks and typed words at random. After each action, the editor's text must parse, keep
/// all words and applied steps, and play to the steps and values on the stage.
///
/// `-Dsequences=500` runs more sequences, and `-DfirstSeed` chooses where they begin.
class RandomEditsTest {
  private static final int ACTIONS = 25;
  private static final Pattern MESSAGE = Pattern.compile("\\bm\\d+");

  static LongStream quickSeeds() {
    return Seeds.from(1, Long.getLong("sequences", 2));
  }

  static LongStream furtherSeeds() {
    return Seeds.from(1001, 40);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("quickSeeds")
  @Sweep.Sample(every = 2)
  void textPlaysTheRunOnTheStage(long seed) throws Exception {
    check(seed);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("furtherSeeds")
  @Tag("long")
  @Sweep.Sample(every = 10)
  void textPlaysTheRunOnTheStageForFurtherSeeds(long seed) throws Exception {
    check(seed);
  }

  private static void check(long seed) throws Exception {
    try (var user = new Author(new MemoryHost(seed))) {
      var edits = new RandomEdits(user, seed);
      try {
        for (int count = 0; count < ACTIONS; count++) {
          var applied = user.model.timeline().script().story().text();
          edits.act();
          var lecture = Lecture.parse(user.text());
          assertThat(words(lecture)).containsAll(edits.typed);
          if (!applied.isEmpty()) {
            assertThat(written(lecture)).containsSubsequence(written(Lecture.parse(applied)));
          }
          assertPlaysTheStage(lecture, user);
        }
      } catch (AssertionError | StoryException | RuntimeException failure) {
        throw new AssertionError(
            "seed %d fails after %s with this text:%n%s%s"
                .formatted(seed, edits.log, user.text(), failure),
            failure);
      }
    }
  }

  /// Returns all that a lecture says, and its comments.
  private static List<String> words(Lecture lecture) {
    var words = new ArrayList<>(lecture.text().lines().filter(it -> it.startsWith("#")).toList());
    for (var story : lecture.stories()) {
      for (var cue : story.prose().cues()) {
        switch (cue.content()) {
          case Cue.Words it -> {
            words.add(it.text());
            it.choices().forEach(choice -> words.addAll(List.of(choice.text(), choice.why())));
          }
          case Cue.Caption it -> words.add(it.text());
          case Cue.Note it -> words.add(it.text());
          case Cue.Board it -> words.addAll(it.lines());
          case Cue.Title _, Cue.Show _ -> {}
        }
      }
    }
    return words;
  }

  private static List<String> written(Lecture lecture) {
    var steps = lecture.stories().stream().flatMap(it -> it.sources().stream());
    return Stream.concat(Stream.of(""), steps.map(Story.Source::toString)).toList();
  }

  private static void assertPlaysTheStage(Lecture lecture, Author user) throws StoryException {
    var place = user.model.timeline().script().place();
    var shown = notation(withoutPauses(place.run().steps().subList(0, place.taken())));
    if (shown.isEmpty()) {
      return;
    }
    var values = new ArrayList<Map<String, String>>();
    for (var scene : lecture.scenes()) {
      var run = play(Lecture.of(lecture.endingWith(scene)));
      var taken = withoutPauses(run.steps());
      var steps = notation(taken);
      if (steps.size() >= shown.size() && steps.subList(0, shown.size()).equals(shown)) {
        int next = taken.size() - steps.size() + shown.size();
        long end = next < taken.size() ? taken.get(next).begin() : run.journal().end();
        values.add(values(run.journal().snapshotAt(end)));
      }
    }
    assertThat(values).as("scenes that begin with %s", shown).isNotEmpty();
    if (Settling.isSettled(place.snapshot())) {
      assertThat(values).contains(values(place.snapshot()));
    }
  }

  /// Plays a story to its end. As in the window, *Next* skips a step that the nodes refuse.
  private static Run play(Lecture story) {
    try (var lecturer = new Lecturer()) {
      lecturer.run.setListener(new RunListener() {});
      lecturer.run.open(story, _ -> lecturer.base, new Callback<>(_ -> {}, Assertions::fail));
      for (boolean hasMore = true; hasMore; ) {
        hasMore = lecturer.next();
      }
      return lecturer.run.script().live();
    }
  }

  /// A question that is not yet applied adds `pause` and `play`, which must change no value.
  private static List<TakenStep> withoutPauses(List<TakenStep> steps) {
    return steps.stream().filter(it -> !(it.step() instanceof Step.OnTime)).toList();
  }

  /// Numbers the messages in their order, and leaves out first steps that may become the setup.
  private static List<String> notation(List<TakenStep> steps) {
    var numbers = new HashMap<String, String>();
    return steps.stream()
        .map(it -> it.step().toString())
        .dropWhile(it -> it.startsWith("manual"))
        .map(step -> {
          if (step.startsWith("manual")) {
            numbers.clear();
          }
          return MESSAGE
              .matcher(step.replaceAll("@\\d+", ""))
              .replaceAll(it -> numbers.computeIfAbsent(it.group(), _ -> "m" + numbers.size()));
        })
        .toList();
  }

  private static Map<String, String> values(ClusterSnapshot cluster) {
    var values = new TreeMap<String, String>();
    cluster.running().forEach(it -> values.put(it.name(), "" + it.state().asCounter().value()));
    return values;
  }
}
