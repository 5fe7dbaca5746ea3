package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.journal.Journal;
import hearsay.story.Story;
import hearsay.ui.model.command.History;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.command.UpdatesAtRisk;
import hearsay.ui.model.history.Run;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.setup.ShownSetup;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Continues the displayed run on new nodes from the moment shown, and links each new cluster's run
/// to the one that it replaces. Application thread only.
public final class Continuation implements History {
  private static final Texts TEXTS = Texts.of(Continuation.class);

  private final RunningCluster running;
  private final Timeline timeline;
  private final ClusterChoice choice;
  private final Notices notices;
  private BooleanSupplier isInLesson = () -> false;

  /// Where the cluster that is starting continues from.
  private @Nullable Origin origin;

  private record Origin(Run.Place place, Purpose purpose) {}

  /// What becomes of the steps after the moment from which a run continues.
  enum Purpose {
    /// An action replaces them, until *Back* goes over it.
    ACTION,
    /// There are none, and the story goes on.
    STORY,
    /// They are forgotten.
    TAKE_BACK
  }

  public Continuation(
      RunningCluster running, Timeline timeline, ClusterChoice choice, Notices notices) {
    this.running = running;
    this.timeline = timeline;
    this.choice = choice;
    this.notices = notices;
  }

  /// A lesson's earlier pages can be seen, but not changed.
  public void lockWhile(BooleanSupplier isInLesson) {
    this.isInLesson = isInLesson;
  }

  @Override
  public boolean isLive() {
    return timeline.isLive();
  }

  @Override
  public Optional<String> obstacle() {
    if (timeline.isLive()) {
      return Optional.empty();
    }
    if (isInLesson.getAsBoolean()) {
      return Optional.of(TEXTS.get(timeline.isRecording() ? "continue.watch" : "continue.lesson"));
    }
    if (!running.abilities().isBuiltIn()) {
      return Optional.of(TEXTS.get("continue.engine", running.abilities().name()));
    }
    return Cluster.obstacle(timeline.shown(), running.settings());
  }

  @Override
  public boolean continueHere() {
    return continueHere(Purpose.ACTION);
  }

  boolean continueHere(Purpose purpose) {
    timeline.finishStep();
    if (timeline.isLive() || origin != null) {
      return true;
    }
    var run = timeline.run();
    long position = timeline.positionProperty().get();
    int taken = run.stepsBefore(position);
    var steps = run.steps();
    // The timeline can stop in the middle of a step, and steps on slow nodes can overlap.
    long earliest = taken == 0 ? run.start() : steps.get(taken - 1).end();
    long latest = taken < steps.size() ? steps.get(taken).begin() : Long.MAX_VALUE;
    return from(new Run.Place(run, Math.min(Math.max(position, earliest), latest)), purpose);
  }

  boolean from(Run.Place place, Purpose purpose) {
    boolean isBegun =
        choice.resume(
            place,
            reason -> {
              origin = null;
              notices.refuse(
                  Notice.warning(
                      TEXTS.phrase("continue.failed", reason), TEXTS.phrase("continue.remedy")));
            });
    if (isBegun) {
      origin = new Origin(place, purpose);
    }
    return isBegun;
  }

  /// Returns the run of the cluster that has just started.
  Run runOfNewCluster() {
    var journal = running.cluster().journal();
    var from = origin;
    origin = null;
    if (!running.isContinued()) {
      return startedOver(journal);
    }
    var live = timeline.liveRun();
    // Changing the gossip settings continues the present.
    var place = from == null ? new Run.Place(live, live.journal().end()) : from.place();
    var purpose = from == null ? Purpose.STORY : from.purpose();
    var run = place.run();
    var next = run.continued(journal, place.position());
    boolean hasMore =
        run.stepsBefore(place.position()) < run.steps().size()
            || !run.script().isEmpty()
            || run.following().isPresent();
    if (purpose == Purpose.STORY) {
      next.setScript(run.script());
    } else if (purpose == Purpose.ACTION && hasMore) {
      next.replace(run, place.position());
    }
    UpdatesAtRisk.inFlight(run.journal().snapshotAt(place.position()))
        .ifPresent(
            lost ->
                notices.add(
                    Notice.info(
                        TEXTS.phrase("continue.lost", lost),
                        TEXTS.phrase("continue.lost.remedy"))));
    return next;
  }

  private Run startedOver(Journal journal) {
    var next = timeline.liveRun().startedOver(journal);
    var left = timeline.place();
    if (running.isReplayed()) {
      var unrepeated =
          left.run().steps().stream()
              .skip(next.steps().size())
              .map(it -> new Story.Entry(it.step(), false, it.name()));
      next.setScript(Stream.concat(unrepeated, left.run().script().stream()).toList());
    }
    // A second click on "Start over" is no step of its own.
    boolean isRepeat =
        left.run().isBlank()
            && (left.run().journal().end() == 0
                || ShownSetup.of(left.run().journal().latest())
                    .equals(ShownSetup.of(journal.latest())));
    next.follow(isRepeat ? left.run().previous().orElse(null) : left);
    return next;
  }
}
