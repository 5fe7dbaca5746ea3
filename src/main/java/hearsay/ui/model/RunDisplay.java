package hearsay.ui.model;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.spacetime.EventLabels;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.run.RunListener;
import hearsay.story.Cue;
import hearsay.ui.model.command.History;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.mode.WindowMode;
import java.util.Optional;

/// Shows in the window what the [RunController] does. Application thread only.
record RunDisplay(LabViewModel lab, RunController run) implements RunListener, History {
  private static final Texts TEXTS = Texts.of(RunDisplay.class);

  @Override
  public boolean isLive() {
    return lab.timeline().isLive();
  }

  @Override
  public Optional<String> obstacle() {
    return run.obstacle();
  }

  @Override
  public void finishStep() {
    lab.timeline().finishStep();
  }

  @Override
  public ClusterSettings prepare(ClusterSettings setup) {
    return lab.choice().prepare(setup);
  }

  @Override
  public Optional<String> pastLock() {
    var key =
        switch (lab.modes().get()) {
          case WindowMode.Practising _ -> "continue.practice";
          case WindowMode.InLesson _ ->
              lab.timeline().isRecording() ? "continue.watch" : "continue.lesson";
          case WindowMode.Viewing(var lesson) -> lesson == null ? null : "continue.watch";
          case WindowMode.Lab _, WindowMode.Presenting _ -> null;
        };
    return Optional.ofNullable(key).map(TEXTS::get);
  }

  @Override
  public boolean hasAudience() {
    return lab.appearance().presenting().get();
  }

  @Override
  public Optional<Cue.Show> stage() {
    var stage = lab.appearance().stageProperty().get().toCue();
    var labels = stage.hasDiagram() ? lab.panes().diagramLabelsProperty().get() : EventLabels.NONE;
    return Optional.of(new Cue.Show(stage, labels));
  }

  @Override
  public void started(Succession succession) {
    lab.onClusterReplaced(succession);
  }

  @Override
  public void comparisonEnded() {
    lab.comparison().onClusterEnded();
  }

  @Override
  public void opened() {
    lab.timeline().onOpened();
  }

  @Override
  public void moved() {
    lab.timeline().followToStep();
  }

  @Override
  public void passed(int index) {
    lab.timeline().playStep(index);
  }

  @Override
  public void say(Phrase message) {
    lab.captions().showText(message);
  }

  @Override
  public void refuse(String obstacle) {
    lab.captions().showText(obstacle);
  }

  @Override
  public void failed(Failure what, Throwable cause) {
    var reason = Callback.reason(cause);
    switch (what) {
      case START -> lab.notices().failedToStart(reason);
      case CONTINUATION ->
          lab.notices()
              .refuse(
                  Notice.warning(
                      TEXTS.phrase("continue.failed", reason), TEXTS.phrase("continue.remedy")));
      case STEP -> {
        if (run.script().outline().refusal().isEmpty()) { // the words explain a refusal
          say(TEXTS.phrase("story.stopped", reason));
        }
      }
    }
  }
}
