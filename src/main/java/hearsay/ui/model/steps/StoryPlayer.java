package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.steps.TakenStep;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.story.StoryRunner;
import hearsay.story.StoryWriter;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.history.Run;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.task.BackgroundWork;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import org.jspecify.annotations.Nullable;

/// Opens stories, and plays their steps on the window's cluster and on any comparison cluster.
/// Application thread only.
public final class StoryPlayer {
  private static final Texts TEXTS = Texts.of(StoryPlayer.class);

  private final RunningCluster running;
  private final Timeline timeline;
  private final ClusterChoice choice;
  private final CommandGate gate;
  private final Continuation continuation;
  private final Captions captions;
  private final BooleanProperty entering = new SimpleBooleanProperty();

  /// The steps for the cluster that is starting.
  private @Nullable List<Story.Entry> opening;

  /// The journal position after the story's latest step. A later step is the user's own.
  private long playedUntil;

  private boolean isPlayingStep;
  private boolean isStory;
  private String latestText = "";
  private boolean isSecret;

  public StoryPlayer(
      RunningCluster running,
      Timeline timeline,
      ClusterChoice choice,
      CommandGate gate,
      Continuation continuation,
      Captions captions) {
    this.running = running;
    this.timeline = timeline;
    this.choice = choice;
    this.gate = gate;
    this.continuation = continuation;
    this.captions = captions;
  }

  /// Whether the user is asked for a story's text.
  public BooleanProperty enteringProperty() {
    return entering;
  }

  /// The story that was last copied or typed; empty if there is none.
  public String latestText() {
    return latestText;
  }

  /// Opens a story at its start, on a new cluster.
  ///
  /// @return the error that names the first step that is wrong or does not suit the rule, if any
  public Optional<String> open(String text) {
    try {
      open(Story.parse(text));
      latestText = text.strip();
      entering.set(false);
      return Optional.empty();
    } catch (StoryException wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    }
  }

  /// Returns the task that reads a story file and opens it.
  public BackgroundWork.Task opener(Path file) {
    var rule = choice.ruleProperty().get();
    return _ -> {
      var story = StoryFile.read(file);
      story.check(Objects.requireNonNullElse(story.rule(), rule));
      return () -> {
        try {
          open(story);
        } catch (StoryException wrong) {
          captions.showText(String.valueOf(wrong.getMessage()));
        }
      };
    };
  }

  private void open(Story story) throws StoryException {
    var rule = ruleOf(story);
    story.check(rule);
    if (rule == running.settings().rule()) {
      for (var side : running.engines()) {
        story.check(side.settings().rule());
      }
    }
    play(story);
  }

  private Rule ruleOf(Story story) {
    return Objects.requireNonNullElse(story.rule(), choice.ruleProperty().get());
  }

  /// Opens a story with the rule that it names, or else with the rule in use, which it must suit.
  public void play(Story story) {
    if (!running.abilities().isBuiltIn()) {
      captions.showText(TEXTS.phrase("mode.engine"));
    } else if (choice.startOver(ruleOf(story), story::setup, () -> opening = null)) {
      opening = story.entries();
    }
  }

  /// Whether the running cluster has played a story, and nothing else.
  public boolean ownsRun() {
    return isStory && ownStep().isEmpty();
  }

  private Optional<TakenStep> ownStep() {
    var run = timeline.liveRun();
    return run.steps().stream().skip(run.stepsBefore(playedUntil)).findFirst();
  }

  /// Plays the next step of the displayed run's story, together with those concurrent with it.
  void playNext() {
    var script = timeline.run().script();
    var group = Story.firstGroup(script);
    var rest = script.subList(group.size(), script.size());
    if (group.getFirst().command() instanceof Command.StartOver(var rule)) {
      startOver(rule, script.subList(1, script.size()));
    } else if (gate.isOpen() && continuation.continueHere(Continuation.Purpose.STORY)) {
      isPlayingStep = true;
      running.act(
          TEXTS.get("story.playing"),
          sides -> {
            var clusters = sides.all().stream().map(Engine::asCluster).toList();
            clusters.forEach(StoryRunner::hurry);
            StoryRunner.play(clusters, group, sides::take);
            return sides.main().journal().end();
          },
          end -> onPlayed(rest, end),
          reason -> {
            onPlayed(script, running.cluster().journal().end());
            captions.showText(TEXTS.phrase("story.stopped", reason));
          });
    }
  }

  private void startOver(@Nullable Rule rule, List<Story.Entry> rest) {
    var now = gate.latest();
    UnaryOperator<ClusterSettings> sameShape =
        next ->
            next.withNodes(Math.min(now.replicaCount(), next.rule().maxNodes()))
                .withManual(now.isManual());
    if (choice.startOver(rule == null ? now.rule() : rule, sameShape, () -> opening = null)) {
      opening = rest;
    }
  }

  private void onPlayed(List<Story.Entry> rest, long end) {
    isPlayingStep = false;
    playedUntil = end;
    timeline.liveRun().setScript(rest);
  }

  /// Passes the story of the steps up to the moment shown to `clipboard`, or says why there is
  /// none.
  public void copy(Consumer<String> clipboard) {
    written("copy.failed")
        .ifPresent(
            story -> {
              latestText = story.line();
              clipboard.accept(story.line());
              var remark = remark(story);
              captions.showText(
                  remark.isEmpty()
                      ? TEXTS.phrase("copy.done", story.line())
                      : TEXTS.phrase("copy.remark", remark));
            });
  }

  /// Returns what writes the story of the steps up to the moment shown to a file, or says why there
  /// is none.
  public Optional<Function<Path, Sessions.ExportTask>> saver() {
    return written("save.failed")
        .map(
            story -> {
              var remark = remark(story);
              return file ->
                  _ -> {
                    StoryFile.write(file, story.file());
                    return remark;
                  };
            });
  }

  /// Says how a replay of the story may differ from the listed steps; empty if it cannot.
  private String remark(StoryWriter.Text story) {
    var run = timeline.run();
    int written = run.stepsBefore(timeline.place().position());
    int listed = run.steps().size() + run.script().size();
    var remarks = new StringJoiner(" · ");
    if (written < listed) {
      remarks.add(TEXTS.get("story.part", written, listed));
    }
    if (story.dependsOnTiming()) {
      remarks.add(TEXTS.get("story.timing"));
    }
    return remarks.toString();
  }

  /// Refuses to write a story while a lesson asks what has been done.
  void setSecret(boolean isSecret) {
    this.isSecret = isSecret;
  }

  private Optional<StoryWriter.Text> written(String failureKey) {
    if (isSecret) {
      captions.showText(TEXTS.phrase("back.secret"));
      return Optional.empty();
    }
    var place = timeline.place();
    try {
      return Optional.of(StoryWriter.of(place.run().journal(), place.position()));
    } catch (StoryException inexpressible) {
      captions.showText(TEXTS.phrase(failureKey, String.valueOf(inexpressible.getMessage())));
      return Optional.empty();
    }
  }

  /// Sets the rest of the story aside once the user has taken a step of their own, until *Back*
  /// goes over that step.
  void onFrame() {
    var run = timeline.liveRun();
    if (run.script().isEmpty() || (isPlayingStep && running.isWorking())) {
      return;
    }
    ownStep()
        .ifPresent(
            own -> {
              var aside = run.continued(run.journal().recordedUntil(own.begin()), own.begin());
              aside.setScript(run.script());
              aside.setCounterpart(run.counterpart());
              run.replace(aside, own.begin());
              run.setScript(List.of());
            });
  }

  /// Gives a new cluster's run the story for which it was started.
  void clusterChanged(Run run) {
    var steps = opening;
    opening = null;
    isStory = steps != null || !run.script().isEmpty();
    playedUntil = run.journal().end();
    if (steps != null) {
      run.setScript(steps);
      // One press too many at the start must not lead to an empty cluster.
      run.previous()
          .filter(it -> it.run().isBlank())
          .ifPresent(it -> run.follow(it.run().previous().orElse(null)));
      captions.showText(TEXTS.phrase("story.opened"));
    }
  }
}
