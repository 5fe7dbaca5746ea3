package hearsay.run;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.sides.Seat;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.text.SideNames;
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

/// Finds the steps of a run that give a side of its partition a name.
public final class SideRenaming {
  private SideRenaming() {}

  /// Names the side that holds `node` at a place; see [Renaming#sideName].
  public static Renaming of(Run.Place place, String node, String typed) throws StoryException {
    var now = place.snapshot();
    var old = sideName(now, node);
    var others =
        now.nodes().keySet().stream().map(it -> sideName(now, it)).filter(it -> !it.equals(old));
    var name = Renaming.sideName(typed, now.names(), others.toList());
    return old.isEmpty() && !name.isEmpty()
        ? firstName(place, node, name)
        : new Renaming(
            now.names(),
            it -> it.stream().map(step -> renamed(step, old.replace(' ', '_'), name)).toList());
  }

  /// Lists the names that the planned and the taken steps of a run give to sides.
  public static List<String> namesIn(Run run) {
    return Stream.concat(
            run.steps().stream().map(TakenStep::step),
            run.scene().steps().stream().map(it -> it.command()))
        .flatMap(it -> it instanceof Step.Split split ? names(split).stream() : Stream.empty())
        .toList();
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
  private static Renaming firstName(Run.Place place, String node, String name)
      throws StoryException {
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
                .filter(SideRenaming::changesLinks)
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
}
