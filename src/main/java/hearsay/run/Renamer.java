package hearsay.run;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.sides.Seat;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.text.SideNames;
import hearsay.story.Insertion;
import hearsay.story.Lecture;
import hearsay.story.Renaming;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Renames a node or a side in the scene shown, as if it had always had that name. This is no step:
/// it changes the journals, the scene's setup and plan, and the story's text in place. Its methods
/// belong in a press, and change nothing if they throw.
public record Renamer(Script script) {
  /// Whether the run shown is the user's own or a story's.
  public boolean isAvailable() {
    var run = script.place().run();
    return script.showsScene() && run.title().isEmpty() && run.scene().kind() != Scene.Kind.LESSON;
  }

  /// See [Renaming#ofNode].
  public void renameNode(String node, String typed) throws StoryException {
    var run = script.place().run();
    var sides =
        Stream.concat(
                run.steps().stream().map(TakenStep::step),
                run.scene().steps().stream().map(it -> it.command()))
            .flatMap(it -> it instanceof Step.Split split ? names(split).stream() : Stream.empty())
            .toList();
    apply(Renaming.ofNode(node, typed, script.place().snapshot().names(), sides));
  }

  /// Renames the side that holds `node`; see [Renaming#sideName].
  public void renameSide(String node, String typed) throws StoryException {
    var now = script.place().snapshot();
    var old = sideName(now, node);
    var others =
        now.nodes().keySet().stream().map(it -> sideName(now, it)).filter(it -> !it.equals(old));
    var name = Renaming.sideName(typed, now.names(), others.toList());
    if (!old.isEmpty()) {
      var word = old.replace(' ', '_');
      apply(
          new Renaming(
              now.names(), it -> it.stream().map(step -> renamed(step, word, name)).toList()));
    } else if (!name.isEmpty()) {
      apply(firstName(node, name));
    }
  }

  /// Returns the name of the side that holds `node`, which is empty if it has only a letter.
  public static String sideName(ClusterSnapshot now, String node) {
    return now.groups().stream()
        .filter(it -> it.members().contains(node))
        .flatMap(it -> SideNames.given(it, now).stream())
        .map(it -> it.replaceAll("\\p{Cf}", ""))
        .findFirst()
        .orElse("");
  }

  private static List<String> names(Step.Split split) {
    return Objects.requireNonNullElse(split.names(), List.of());
  }

  /// A split in which another side has the new name keeps the old one.
  private static Step renamed(Step step, String old, String name) {
    return step instanceof Step.Split split
            && names(split).contains(old)
            && names(split).stream()
                .noneMatch(it -> !it.equals(old) && !it.isEmpty() && it.equalsIgnoreCase(name))
        ? new Step.Split(
            split.groups(), names(split).stream().map(it -> it.equals(old) ? name : it).toList())
        : step;
  }

  /// Finds the earliest step since which the side has stood, and which a split can replace.
  private Renaming firstName(String node, String name) throws StoryException {
    var place = script.place();
    var now = place.snapshot();
    var journal = place.run().journal();
    var taken = place.run().steps().subList(0, place.run().stepsBefore(place.position()));
    Renaming found = null;
    for (int i = taken.size() - 1; i >= 0; i--) {
      var step = taken.get(i);
      var after = journal.snapshotAt(step.end());
      var seat = sameSide(now, node, after).orElse(null);
      if (seat == null) {
        break;
      }
      var groups = after.seats().stream().map(Seat::nodes).toList();
      // The steps of an old recording are inferred, and have no entry to replace.
      if (isCut(step.step())
          && journal.entry(step.end() - 1).event() instanceof JournalEvent.Stepped
          && cutsOnlyBetween(groups, journal.snapshotAt(step.begin()), after)) {
        var names =
            groups.stream().map(it -> it.equals(seat.nodes()) ? name : nameIn(step.step(), it));
        var split = new Step.Split(groups, names.toList());
        var history =
            taken.stream()
                .limit(i + 1L)
                .map(TakenStep::step)
                .filter(Renamer::changesLinks)
                .toList();
        found = new Renaming(now.names(), steps -> replacing(steps, history, split));
      }
    }
    if (found == null) {
      throw Renaming.unmadeSide();
    }
    return found;
  }

  /// Finds the present side of `node` at an earlier moment. Nodes may have joined or left since.
  private static Optional<Seat> sameSide(ClusterSnapshot now, String node, ClusterSnapshot then) {
    var side = new HashSet<String>();
    now.seats().stream().map(Seat::nodes).filter(it -> it.contains(node)).forEach(side::addAll);
    side.retainAll(then.nodes().keySet());
    return then.seats().stream()
        .filter(_ -> then.seats().size() > 1)
        .filter(it -> it.nodes().containsAll(side) && !side.isEmpty())
        .filter(it -> it.nodes().stream().filter(now.nodes()::containsKey).allMatch(side::contains))
        .findFirst();
  }

  private static boolean cutsOnlyBetween(
      List<Set<String>> groups, ClusterSnapshot before, ClusterSnapshot after) {
    return after.links().values().stream()
        .allMatch(it -> {
          var link = it.link();
          var earlier = before.links().get(link);
          boolean crosses =
              groups.stream()
                  .anyMatch(side -> side.contains(link.from()) != side.contains(link.to()));
          return it.faults().isSevered()
              == (crosses || (earlier != null && earlier.faults().isSevered()));
        });
  }

  private static String nameIn(Step step, Set<String> group) {
    return step instanceof Step.Split split && split.groups().contains(group)
        ? split.name(split.groups().indexOf(group))
        : "";
  }

  private static boolean isCut(Step step) {
    return step instanceof Step.Cut || step instanceof Step.Split || step instanceof Step.Isolate;
  }

  private static boolean changesLinks(Step step) {
    return isCut(step) || step instanceof Step.Heal || step instanceof Step.SetFaults;
  }

  /// Replaces the last step of `history`, if `steps` change the links in that same way up to it.
  private static List<Step> replacing(List<Step> steps, List<Step> history, Step.Split split) {
    var indexes =
        IntStream.range(0, steps.size())
            .filter(it -> changesLinks(steps.get(it)))
            .limit(history.size())
            .boxed()
            .toList();
    var result = new ArrayList<>(steps);
    if (indexes.stream().map(steps::get).toList().equals(history)) {
      result.set(indexes.getLast(), split);
    }
    return result;
  }

  private void apply(Renaming renaming) throws StoryException {
    var story = script.story();
    var own = repeatsOfShown();
    var source =
        own.stream()
            .map(it -> it.scene().source())
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
    var lecture = source == null ? story.lecture : renaming.in(story.lecture, source);
    var change = new Change(renaming, source, story.lecture.scenes(), lecture.scenes());
    var runs =
        script.runs().stream()
            .filter(it -> it.slot.story().equals(story) && it.title().isEmpty())
            .toList();
    var slots =
        Stream.concat(script.slotsOfStory().stream(), runs.stream().map(it -> it.slot))
            .distinct()
            .toList();
    var texts = new ArrayList<@Nullable WrittenRun>();
    for (var slot : slots) {
      texts.add(renamed(slot.written(), change.of(slot.scene(), own.contains(slot))));
    }

    for (var run : runs) {
      change.of(run.scene(), own.contains(run.slot)).ifPresent(run::rename);
      run.setScene(change.scene(run.scene(), own.contains(run.slot)));
    }
    for (var slot : slots) {
      slot.rename(change.replay(slot.replay(), own.contains(slot)), texts.removeFirst());
    }
    story.lecture = lecture;
    story.scenes = story.scenes.stream().map(it -> change.scene(it, false)).toList();
    story.givenAlone = change.part(story.givenAlone);
  }

  /// The slot shown, and its neighbours that play the same steps under another setup.
  private List<Slot> repeatsOfShown() {
    var slots = script.slotsOfStory();
    int first = slots.indexOf(script.place().run().slot);
    int end = first + 1;
    while (first > 0 && isRepeat(slots.get(first))) {
      first--;
    }
    while (end < slots.size() && isRepeat(slots.get(end))) {
      end++;
    }
    return slots.subList(first, end);
  }

  private static boolean isRepeat(Slot slot) {
    return slot.beganWithSteps() && slot.scene().source() == null;
  }

  private static @Nullable WrittenRun renamed(@Nullable WrittenRun run, Optional<Renaming> change)
      throws StoryException {
    if (change.isEmpty() || !(run instanceof WrittenRun.Text text)) {
      return run;
    }
    var whole = Lecture.of(text.story());
    var added = text.insertion();
    if (added != null) {
      var lines = added.lines().stream().map(it -> change.get().line(it, text.story())).toList();
      added = new Insertion(added.steps(), added.words(), lines, added.renumbers());
    }
    var story = change.get().in(whole, whole.scenes().getFirst()).only();
    return new WrittenRun.Text(story, text.taken(), text.dependsOnTiming(), added);
  }

  /// A renaming of one scene, and what it does to the other scenes of the story. Its methods take
  /// `isOwn`, which says whether a scene is among the [#repeatsOfShown].
  ///
  /// @param source the renamed scene in the story's text, if it has one
  /// @param before the scenes of that text, whose lines may have moved `after` the renaming
  private record Change(
      Renaming renaming,
      Lecture.@Nullable Part source,
      List<Lecture.Part> before,
      List<Lecture.Part> after) {
    Optional<Renaming> of(Scene scene, boolean isOwn) {
      var part = scene.source();
      if (isOwn || (part != null && part.equals(source))) {
        return Optional.of(renaming);
      }
      return Optional.of(renaming.withoutSides())
          .filter(_ -> part != null && source != null && part.story() == source.story());
    }

    Scene scene(Scene scene, boolean isOwn) {
      var change = of(scene, isOwn);
      return new Scene(
          scene.kind(),
          change.map(it -> scene.setup().withNames(it.names().list())).orElse(scene.setup()),
          change.map(it -> it.entries(scene.steps())).orElse(scene.steps()),
          scene.cues(),
          part(scene.source()));
    }

    Replay replay(Replay replay, boolean isOwn) {
      var steps =
          of(replay.scene(), isOwn).map(it -> it.entries(replay.steps())).orElse(replay.steps());
      return new Replay(
          scene(replay.scene(), isOwn),
          replay.planned(),
          replay.said(),
          steps.subList(steps.size() - replay.improvised().size(), steps.size()));
    }

    Lecture.@Nullable Part part(Lecture.@Nullable Part old) {
      return old != null && before.contains(old) ? after.get(before.indexOf(old)) : old;
    }
  }
}
