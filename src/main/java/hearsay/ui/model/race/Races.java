package hearsay.ui.model.race;

import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.steps.TakenStep;
import hearsay.journal.text.GossipText;
import hearsay.journal.verdict.Verdict;
import hearsay.run.RunController;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.gossip.SceneCurves;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.setup.Comparison;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// The race that is shown, the count of earlier ones, and *New race*. A race is the spread of one
/// update in rounds, on one cluster or two. Its result stands from the end of the gossip until the
/// next step. Application thread only.
public final class Races {
  private static final Texts TEXTS = Texts.of(Races.class);

  private final RunController run;
  private final Comparison comparison;
  private final ShownPresentation presentation;
  private final ClusterChoice choice;
  private final OperationCommands operations;
  private final Captions captions;
  private final RaceTally tally = new RaceTally();
  private final ReadOnlyObjectWrapper<Optional<RaceResult>> result =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyBooleanWrapper offered = new ReadOnlyBooleanWrapper();

  private List<ClusterSnapshot> sides = List.of(ClusterSnapshot.EMPTY);

  /// The finish of each side; empty unless a race has ended.
  private List<Finish> finishes = List.of();

  private boolean hasFaults;
  private long lastSeed = Long.MIN_VALUE;

  public Races(
      RunController run,
      Comparison comparison,
      ShownPresentation presentation,
      ClusterChoice choice,
      OperationCommands operations,
      Captions captions) {
    this.run = run;
    this.comparison = comparison;
    this.presentation = presentation;
    this.choice = choice;
    this.operations = operations;
    this.captions = captions;
  }

  /// The result of a race between two clusters, unless a question conceals it.
  public ReadOnlyObjectProperty<Optional<RaceResult>> resultProperty() {
    return result.getReadOnlyProperty();
  }

  /// Whether a race has ended, and no lesson or story has planned what follows it.
  public ReadOnlyBooleanProperty offeredProperty() {
    return offered.getReadOnlyProperty();
  }

  /// Starts fresh nodes with another seed, and makes an update. A comparison goes on.
  public void startNew() {
    choice.ifReplaceable(() -> {
      var setup = run.setup();
      if (setup.gossipMode().hasRounds()) {
        // After Back, the seed shown is not the latest, and its successor has been played.
        lastSeed = Math.max(lastSeed, setup.seed()) + 1;
        choice.begin(setup.withSeed(lastSeed), () -> operations.operate("n1", 1));
      }
    });
  }

  public void forgetWins() {
    tally.clear();
  }

  /// Sums up the races of the setup shown; empty if there is nothing to say. Like the simulated
  /// means, it could answer a later question of a lesson or story.
  public String tally() {
    if (presentation.get().lesson().isPresent()
        || presentation.hides(Concealed.STATUS)
        || presentation.hides(Concealed.PREDICTIONS)) {
      return "";
    }
    return sides.size() == 2 ? tally.wins(sides, names()) : tally.summary(sides.getFirst());
  }

  /// Follows the moment shown, once the other side of a comparison shows the same.
  public void onFrame(ClusterSnapshot shown) {
    var now =
        Stream.concat(
                Stream.of(shown),
                comparison.snapshot().filter(_ -> comparison.isRunning()).stream())
            .toList();
    if (!isSame(now, sides)) {
      sides = now;
      judge();
    }

    boolean isShown = !finishes.isEmpty() && !presentation.hides(Concealed.STATUS);
    var next =
        isShown && sides.size() == 2
            ? Optional.of(RaceResult.of(names(), finishes, hasFaults))
            : Optional.<RaceResult>empty();
    if (!next.equals(result.get())) {
      result.set(next);
    }
    boolean isFree = presentation.get().lesson().isEmpty() && !presentation.get().hasNext();
    if (isShown && isFree && !offered.get() && captions.currentProperty().get().isRoutine()) {
      captions.clear(); // a short race ends while "Started over" still has the line
    }
    offered.set(isShown && isFree);
  }

  @SuppressWarnings("ReferenceEquality") // equals is too slow
  private static boolean isSame(List<ClusterSnapshot> one, List<ClusterSnapshot> other) {
    return one.size() == other.size()
        && one.getFirst() == other.getFirst()
        && one.getLast() == other.getLast();
  }

  private void judge() {
    var ended = sides.stream().flatMap(it -> Finish.of(it).stream()).toList();
    boolean hasEnded =
        ended.size() == sides.size()
            && ended.stream().anyMatch(it -> it.curve().rounds() > 0)
            && ended.stream().anyMatch(it -> it.rounds() > 0 || !it.hasReachedAll())
            && sides.stream().anyMatch(it -> it.rounds().sinceStep() > 0)
            && sides.stream().allMatch(Races::hasLostNothing);
    finishes = hasEnded ? ended : List.of();
    if (!hasEnded) {
      return;
    }

    var steps =
        run.script().place().run().steps().stream()
            .filter(it -> it.begin() < sides.getFirst().position())
            .map(TakenStep::step)
            .toList();
    hasFaults =
        steps.stream().anyMatch(Races::isFault)
            || sides.stream().anyMatch(it -> SceneCurves.Network.of(it).hasFaults());
    if (!hasFaults && isOneUpdateOnFreshNodes(steps)) {
      tally.add(sides, ended);
    }
  }

  /// A lost update matters more than the speed of gossip, so its verdict keeps the message bar.
  private static boolean hasLostNothing(ClusterSnapshot side) {
    return switch (Verdict.of(side)) {
      case Verdict.Converged _, Verdict.Stalled _, Verdict.Partitioned _ -> true;
      case Verdict _ -> false;
    };
  }

  private static boolean isFault(Step step) {
    return switch (step) {
      case Step.Cut _, Step.Split _, Step.Isolate _, Step.Lose _, Step.SetFaults _ -> true;
      case Step.Crash _, Step.Reset _ -> true;
      case Step _ -> false;
    };
  }

  /// Only such races can be compared. Settings may be chosen before the update, but not after it.
  private static boolean isOneUpdateOnFreshNodes(List<Step> steps) {
    var race =
        steps.stream()
            .filter(it -> !(it instanceof Step.Round || it instanceof Step.SetManual))
            .dropWhile(it ->
                it instanceof Step.SetGossip
                    || it instanceof Step.Rewire
                    || it instanceof Step.Join
                    || it instanceof Step.Leave)
            .toList();
    return race.size() == 1
        && (race.getFirst() instanceof Step.Operate || race.getFirst() instanceof Step.Update);
  }

  /// Names only what differs: the style of gossip, or else the compared setting.
  private List<String> names() {
    var modes = sides.stream().map(it -> it.rounds().mode()).toList();
    return modes.getFirst().equals(modes.getLast())
        ? List.of(comparison.mainTitle(), comparison.otherTitle())
        : modes.stream()
            .map(it -> it.stops() ? TEXTS.get("mongering") : GossipText.of(it.style()))
            .toList();
  }
}
