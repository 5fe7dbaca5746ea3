package hearsay.ui.model.steps;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.run.Callback;
import hearsay.run.Run;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryWriter;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.presentation.ShownPresentation;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.function.Function;

/// The commands that play and copy stories. Application thread only.
public final class StoryPlayer {
  private static final Texts TEXTS = Texts.of(StoryPlayer.class);

  private final RunController run;
  private final ModeSwitch modes;
  private final ShownPresentation presentation;
  private final Timeline timeline;
  private final ClusterChoice choice;
  private final Notices notices;
  private final Captions captions;

  /// The seed of a story that names none. It does not depend on what was shown before.
  private final long seed;

  private Consumer<Lecture> onOpened = _ -> {};

  public StoryPlayer(
      RunController run,
      ModeSwitch modes,
      ShownPresentation presentation,
      Timeline timeline,
      ClusterChoice choice,
      Notices notices,
      Captions captions) {
    this.run = run;
    this.modes = modes;
    this.presentation = presentation;
    this.timeline = timeline;
    this.choice = choice;
    this.notices = notices;
    this.captions = captions;
    seed = run.settings().seed();
  }

  /// Sets what hears of each story that has been opened, as opposed to revised.
  public void setOnOpened(Consumer<Lecture> listener) {
    onOpened = listener;
  }

  /// Checks that each scene suits the rule on which [#start] would play it.
  public void check(Lecture lecture, boolean isRevision) throws StoryException {
    var inherited = inherited(isRevision).rule();
    lecture.check(story -> Optional.of(story.ruleAfter(inherited)));
    for (var story : lecture.stories()) {
      if (story.ruleAfter(inherited) == run.settings().rule() && !lecture.hasSceneLines()) {
        for (var side : run.engines()) {
          story.check(side.settings().rule());
        }
      }
    }
  }

  /// The setup whose rule applies if a story names none. A revision starts as its story did.
  private ClusterSettings inherited(boolean isRevision) {
    var first = run.script().outline().scenes().getFirst();
    if (isRevision) {
      return first.isStory() ? first.setup() : run.setup();
    }
    return modes.get().lesson().map(WindowMode.InLesson::previous).orElseGet(run::setup);
  }

  /// Opens a story with the rule that it names, or else with the rule in use, which it must suit.
  public void play(Lecture story) {
    playFrom(story, 0, () -> {}, () -> {});
  }

  /// Like [#play(Lecture)], from a scene counted from 0. `prepare` runs once the user has agreed to
  /// leave the present mode, and `opened` once the scene is shown.
  public void playFrom(Lecture story, int scene, Runnable prepare, Runnable opened) {
    Runnable showScene =
        () -> {
          if (scene > 0) {
            run.goToScene(scene);
          }
          run.submit(opened);
        };
    play(story, prepare, showScene, wrong -> captions.showText(String.valueOf(wrong.getMessage())));
  }

  public void play(
      Lecture story, Runnable prepare, Runnable opened, Consumer<StoryException> unsuited) {
    run.submit(() -> {
      try {
        check(story, /* isRevision= */ false);
        modes.startNew(() -> {
          prepare.run();
          start(
              story,
              /* isRevision= */ false,
              () -> {
                opened.run();
                onOpened.accept(story);
              });
        });
      } catch (StoryException wrong) {
        unsuited.accept(wrong);
      }
    });
  }

  /// Starts a story that has passed [#check]. It belongs in a press.
  ///
  /// @param isRevision whether it replaces the story shown, and returns to the same place
  public void start(Lecture story, boolean isRevision, Runnable done) {
    if (!run.abilities().isBuiltIn()) {
      captions.showText(TEXTS.phrase("mode.engine"));
      return;
    }
    choice.dismissConfirmation();
    var inherited = inherited(isRevision);
    Function<Story, ClusterSettings> base =
        it -> {
          var rule = it.ruleAfter(inherited.rule());
          boolean needsOldCode = rule.isCustom() && rule != run.setup().rule();
          return (needsOldCode ? inherited : choice.setupWith(rule)).withSeed(seed);
        };
    Callback<Run> callback =
        Callback.of(
            started -> {
              captions.clear();
              if (!isRevision && started.scene().title().isEmpty()) {
                captions.showText(TEXTS.phrase("story.opened"));
              }
              done.run();
            },
            notices::failedToStart);
    if (isRevision) {
      run.revise(story, base, callback);
    } else {
      run.open(story, base, callback);
    }
  }

  /// Begins a story without steps, on a fresh cluster with the setup shown. It has no text, so that
  /// further changes to the setup do not become steps. It belongs in a press.
  public void startEmpty(Runnable done) {
    choice.start(
        Scene.Kind.USER,
        choice.setup(),
        () -> {
          run.beginStory();
          done.run();
        });
  }

  /// Returns the settings on which the story shown can be played again beside the window, on nodes
  /// that no other machine can reach. It is empty if the story's rule file is no longer running.
  public Optional<Function<Story, ClusterSettings>> privateBase() {
    var first = inherited(/* isRevision= */ true);
    var code = run.settings().custom();
    if (run.script().outline().scenes().stream()
        .map(Scene::setup)
        .anyMatch(
            it -> it.rule().isCustom() && (code == null || !code.name().equals(it.ruleName())))) {
      return Optional.empty();
    }
    var plain = ClusterSettings.of(1).withGossip(first.gossip()).withSeed(seed);
    var base = code == null ? plain : plain.withRule(code);
    return Optional.of(story -> base.withRule(story.ruleAfter(first.rule())));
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
    written()
        .ifPresent(story -> {
          clipboard.accept(story.line());
          var remark = remark(story);
          captions.showText(
              remark.isEmpty()
                  ? TEXTS.phrase("copy.done", story.line())
                  : TEXTS.phrase("copy.remark", remark));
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

  /// Whether a lesson or a practice problem forbids showing the whole story.
  public boolean isSecret() {
    return presentation.hides(Concealed.STORY);
  }

  private Optional<StoryWriter.Text> written() {
    if (presentation.hides(Concealed.SETUP)) {
      captions.showText(TEXTS.phrase("back.secret"));
      return Optional.empty();
    }
    var place = timeline.place();
    try {
      return Optional.of(StoryWriter.of(place.run().journal(), place.position()));
    } catch (StoryException inexpressible) {
      captions.showText(TEXTS.phrase("copy.failed", String.valueOf(inexpressible.getMessage())));
      return Optional.empty();
    }
  }
}
