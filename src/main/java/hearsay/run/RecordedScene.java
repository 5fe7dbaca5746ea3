package hearsay.run;

import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.JournalEntry;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.ShownNumbers;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryWarning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// A recording of a scene in which the gossip of each step settles before the next step.
///
/// @param positions for each of the `presses`, the journal position that it leads to
public record RecordedScene(
    Scene scene, Journal journal, List<Press> presses, List<Long> positions) {

  /// The presenter's pause before each step, after which the previous one no longer counts as
  /// recent.
  private static final long PAUSE_MILLIS = 10_000;

  public RecordedScene {
    presses = List.copyOf(presses);
    positions = List.copyOf(positions);
  }

  /// Plays some of a lecture's scenes, given in their order, much faster than a presenter would.
  ///
  /// @param base supplies each story's rule and seed
  /// @throws StoryException as [StoryRecorder#play] does
  public static List<RecordedScene> of(
      Lecture lecture, List<Lecture.Part> scenes, Function<Story, ClusterSettings> base)
      throws IOException, StoryException {
    var recorded = new ArrayList<RecordedScene>();
    var wanted = scenes.stream().map(it -> lecture.stories().get(it.story())).distinct().toList();
    new Lecture(wanted).check(story -> Optional.of(base.apply(story).rule()));

    var byStory =
        scenes.stream()
            .collect(Collectors.groupingBy(Lecture.Part::story, TreeMap::new, Collectors.toList()));
    for (var parts : byStory.values()) {
      var story = lecture.stories().get(parts.getFirst().story());
      var planned = Scene.of(Lecture.of(story), base);
      try (var recorder =
          new StoryRecorder(
              story, base.apply(story).withHopNanos(Pace.LECTURE_HOP_NANOS), FastForward::settle)) {
        for (var part : parts) {
          var setup =
              planned.stream()
                  .filter(it -> it.source() != null && it.source().first() == part.first())
                  .findFirst()
                  .orElseThrow()
                  .setup();
          recorded.add(play(part, setup, recorder));
        }
      }
    }
    return recorded;
  }

  /// See [ShownNumbers#check].
  public List<StoryWarning> warnings() {
    var part = scene.source();
    return part != null && ShownNumbers.areAskedFor(part)
        ? ShownNumbers.in(journal).check(part)
        : List.of();
  }

  private static RecordedScene play(
      Lecture.Part scene, ClusterSettings setup, StoryRecorder recorder)
      throws IOException, StoryException {
    var presses = scene.presses();
    var positions = new ArrayList<Long>();
    recorder.playUpTo(scene.first());
    FastForward.introduce(recorder.cluster());
    for (var press : presses) {
      recorder.playUpTo(scene.first() + press.taken());
      boolean isWordsOnly =
          press.hasWords() && presses.get(positions.size() - 1).taken() == press.taken();
      positions.add(isWordsOnly ? positions.getLast() : recorder.position());
    }
    return new RecordedScene(
        new Scene(Scene.Kind.STORY, setup, scene.steps(), scene.cues(), scene),
        atPresentersPace(recorder.recording().journal(), Set.copyOf(positions)),
        presses,
        positions);
  }

  /// Gives the entries the wall-clock times that they would have had without skipping.
  private static Journal atPresentersPace(Journal played, Set<Long> pauses) {
    double nanosPerMilli = 1e6 * new Pace(Pace.LECTURE_HOP_NANOS).rate();
    long originMillis = played.originMillis();
    var entries = new ArrayList<JournalEntry>();
    for (var entry : JournalPages.forward(played, played.begin(), played.end()).toList()) {
      originMillis += pauses.contains(entry.position()) ? PAUSE_MILLIS : 0;
      long wallMillis = originMillis + Math.round(entry.atNanos() / nanosPerMilli);
      entries.add(new JournalEntry(entry.position(), entry.atNanos(), wallMillis, entry.event()));
    }
    return Journal.recorded(played.base(), entries, played.originMillis());
  }
}
