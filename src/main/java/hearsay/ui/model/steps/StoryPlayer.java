package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryRunner;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import org.jspecify.annotations.Nullable;

/// The open story, which advances by one step per press on the window's cluster and on any
/// comparison cluster. The user may make moves of their own, and continue the story after undoing
/// them. Application thread only.
public final class StoryPlayer {
  private static final Texts TEXTS = Texts.of(StoryPlayer.class);

  private final RunningCluster running;
  private final ClusterChoice choice;
  private final CommandGate gate;
  private final DeliveryMode delivery;
  private final Captions captions;
  private final BooleanProperty entering = new SimpleBooleanProperty();

  /// Where each played step began, latest first.
  private final Deque<Runs> starts = new ArrayDeque<>();

  /// The number of the main cluster's moves that belong to the story. A step can be two moves.
  private int moves;

  private @Nullable Story story;

  /// The story whose cluster is starting.
  private @Nullable Story opening;

  private String latestText = "";

  public StoryPlayer(
      RunningCluster running,
      ClusterChoice choice,
      CommandGate gate,
      DeliveryMode delivery,
      Captions captions) {
    this.running = running;
    this.choice = choice;
    this.gate = gate;
    this.delivery = delivery;
    this.captions = captions;
  }

  /// Whether the user is asked for a story's text.
  public BooleanProperty enteringProperty() {
    return entering;
  }

  /// The story that was last copied or opened; empty if there is none.
  public String latestText() {
    return latestText;
  }

  void remember(String latest) {
    latestText = latest;
  }

  /// Opens a story at its start, on a new cluster with the current rule. Ending an automatic run
  /// needs confirmation.
  ///
  /// @return the error that names the first step that is wrong or does not suit the rule, if any
  public Optional<String> open(String text) {
    try {
      var wanted = Story.parse(text);
      wanted.check(running.settings().rule());
      for (var side : running.engines()) {
        wanted.check(side.settings().rule());
      }
      remember(text);
      open(wanted);
      return Optional.empty();
    } catch (StoryException wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    }
  }

  private void open(Story wanted) {
    entering.set(false);
    if (!delivery.isSupported()) {
      captions.showText(TEXTS.phrase("mode.engine"));
    } else if (delivery.isManual()) {
      start(wanted);
    } else {
      choice.askToEndRun(() -> start(wanted));
    }
  }

  private void start(Story wanted) {
    if (choice.startOver(wanted.setup()::applyTo, () -> opening = null)) {
      opening = wanted;
    }
  }

  /// Opens a story at its start, on a cluster that is a new, full mesh with the story's nodes.
  public void play(Story wanted) {
    if (running.settings().isLogged()) { // a story's nodes restart empty
      start(wanted);
      return;
    }
    follow(wanted);
    running.command(
        TEXTS.get("mode.switching"),
        engine -> {
          engine.asCluster().manual().setOn(true);
          return engine;
        },
        _ -> {},
        captions::showText);
  }

  private void follow(@Nullable Story next) {
    story = next;
    starts.clear();
    moves = 0;
  }

  public boolean isOpen() {
    return story != null;
  }

  Optional<Story> story() {
    return Optional.ofNullable(story);
  }

  int played() {
    return starts.size();
  }

  int moves() {
    return moves;
  }

  /// Whether everything that has happened in the running cluster belongs to the story.
  public boolean ownsRun() {
    return story != null && Runs.of(running).mainSize() == moves;
  }

  /// Where the latest step began, unless the user has made a move since.
  Optional<Runs> beforeLatestStep() {
    return ownsRun() ? Optional.ofNullable(starts.peek()) : Optional.empty();
  }

  /// Plays the next step, once the earlier presses have had their effect.
  public void next() {
    running.whenIdle(this::playNext);
  }

  private void playNext() {
    var current = story;
    if (current == null || !gate.isOpen()) {
      return;
    }
    int played = played();
    if (!ownsRun()) {
      captions.showText(TEXTS.phrase("story.left"));
    } else if (played == current.entries().size()) {
      // A broken law often gives a wrong value only once the nodes have merged.
      captions.offer(
          TEXTS.phrase("story.end"),
          new Caption.Run(TEXTS.phrase("story.resume"), () -> delivery.setManual(false)));
    } else {
      var before = Runs.of(running);
      captions.clear();
      gate.command(
          TEXTS.get("story.playing"),
          engine -> {
            StoryRunner.play(engine, current.entries().subList(played, played + 1));
            return engine;
          },
          _ -> onPlayed(before),
          reason -> {
            onPlayed(before);
            captions.showText(TEXTS.phrase("story.stopped", reason));
          });
    }
  }

  /// A step that failed counts as played only if part of it happened.
  private void onPlayed(Runs before) {
    int now = Runs.of(running).mainSize();
    if (story != null && now > moves) {
      starts.push(before);
      moves = now;
    }
  }

  /// Closes the story when delivery has become automatic.
  public void onFrame() {
    if (story != null && !running.isBusy() && !delivery.isManual()) {
      follow(null);
    }
  }

  /// Keeps the story if a step has been undone, and otherwise closes it.
  public void clusterChanged(boolean isRewound) {
    if (!isRewound) {
      follow(opening);
      opening = null;
    } else if (Runs.of(running).mainSize() < moves) {
      moves = starts.pop().mainSize();
    }
  }
}
