package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.story.StoryWriter;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.task.BackgroundWork;
import java.nio.file.Path;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;

/// The commands that open, copy and save stories. Application thread only.
public final class StoryPlayer {
  private static final Texts TEXTS = Texts.of(StoryPlayer.class);

  private final RunController run;
  private final Timeline timeline;
  private final ClusterChoice choice;
  private final Notices notices;
  private final Captions captions;
  private final BooleanProperty entering = new SimpleBooleanProperty();

  private String latestText = "";
  private boolean isSecret;

  public StoryPlayer(
      RunController run,
      Timeline timeline,
      ClusterChoice choice,
      Notices notices,
      Captions captions) {
    this.run = run;
    this.timeline = timeline;
    this.choice = choice;
    this.notices = notices;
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
      var story = Lecture.parse(text);
      if (!run.isBusy()) { // otherwise the rule may still change
        check(story);
      }
      play(story);
      latestText = text.strip();
      entering.set(false);
      return Optional.empty();
    } catch (StoryException wrong) {
      return Optional.of(String.valueOf(wrong.getMessage()));
    }
  }

  /// Returns the task that reads a story file and opens it.
  public BackgroundWork.Task opener(Path file) {
    return _ -> {
      var story = StoryFile.read(file);
      return () -> play(story, wrong -> notices.add(Sessions.unopened(file, wrong)));
    };
  }

  private void check(Lecture lecture) throws StoryException {
    for (var story : lecture.stories()) {
      check(story);
    }
  }

  private void check(Story story) throws StoryException {
    var rule = ruleOf(story);
    story.check(rule);
    if (rule == run.settings().rule()) {
      for (var side : run.engines()) {
        story.check(side.settings().rule());
      }
    }
  }

  private Rule ruleOf(Story story) {
    return story.ruleAfter(run.setup().rule());
  }

  /// Opens a story with the rule that it names, or else with the rule in use, which it must suit.
  public void play(Lecture story) {
    play(story, wrong -> captions.showText(String.valueOf(wrong.getMessage())));
  }

  private void play(Lecture story, Consumer<StoryException> unsuited) {
    choice.ifReplaceable(
        () -> {
          try {
            check(story);
            start(story);
          } catch (StoryException wrong) {
            unsuited.accept(wrong);
          }
        });
  }

  private void start(Lecture story) {
    if (run.abilities().isBuiltIn()) {
      run.open(
          story,
          it -> choice.setupWith(ruleOf(it)),
          Callback.of(
              _ -> captions.showText(TEXTS.phrase("story.opened")), notices::failedToStart));
    } else {
      captions.showText(TEXTS.phrase("mode.engine"));
    }
  }

  /// Whether the running cluster has played a story, and nothing else.
  public boolean ownsRun() {
    return timeline.liveRun().scene().isStory() && !timeline.liveRun().isImprovised();
  }

  /// Passes the story of the steps up to the moment shown to `clipboard`, or says why there is
  /// none.
  public void copy(Consumer<String> clipboard) {
    run.submit(() -> copyNow(clipboard));
  }

  private void copyNow(Consumer<String> clipboard) {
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
    int written = timeline.run().stepsBefore(timeline.place().position());
    int listed = run.script().steps().size() + run.script().upcoming().size();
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
}
