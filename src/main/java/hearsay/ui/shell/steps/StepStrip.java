package hearsay.ui.shell.steps;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.Lesson;
import hearsay.ui.control.Clipboards;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.pulse.PulseListeners;
import hearsay.ui.model.settings.KeyCommand;
import hearsay.ui.model.steps.Steps;
import hearsay.ui.model.steps.StoryPlayer;
import hearsay.ui.shell.action.Shortcut;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The strip above the graph that lists the steps so far, or asks for a story. Its height does not
/// depend on the steps, so the cards stay where they are. JavaFX thread only.
public final class StepStrip {
  private static final Texts TEXTS = Texts.of(StepStrip.class);
  private static final String SHEET = "/hearsay/assets/styles/steps.css";

  /// The most steps that the strip holds, which are the latest.
  private static final int MAX_STEPS = 200;

  private final Steps steps;
  private final StoryPlayer player;
  private final Label title = new Label();
  private final Label hint = new Label();
  private final HBox chips = new HBox();
  private final Button next;
  private final Button undo;
  private final HBox commands;
  private final HBox row;
  private final VBox strip;

  private StepStrip(Steps steps, StoryPlayer player) {
    this.steps = steps;
    this.player = player;
    next = button("next", "next.tip", "storyNext", player::next);
    next.getStyleClass().add("accent");
    undo = button("undo", "undo.tip", "stepUndo", steps::undo);
    var copy = button("copy", "copy.tip", "storyCopy", () -> steps.copyStory(Clipboards::copy));
    var play = button("play", "play.tip", "storyOpen", () -> player.enteringProperty().set(true));
    commands = new HBox(next, undo, copy, play);
    commands.getStyleClass().add("step-row");
    commands.setMinWidth(Region.USE_PREF_SIZE);
    title.setId("stepTitle");
    title.getStyleClass().add("step-title");
    title.setMinWidth(Region.USE_PREF_SIZE);
    hint.getStyleClass().add("step-hint");
    chips.setId("steps");
    chips.getStyleClass().add("step-row");
    var scroll = new ScrollPane(chips);
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.setVbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.setFitToHeight(true);
    scroll.setPannable(true);
    scroll.setMinSize(0, 0);
    scroll.setPrefSize(0, 0);
    chips.widthProperty().subscribe(() -> scroll.setHvalue(hint.getParent() == null ? 1 : 0));
    HBox.setHgrow(scroll, Priority.ALWAYS);
    row = new HBox(title, scroll, commands);
    row.getStyleClass().addAll("step-row", "step-line");
    strip = new VBox(row, StoryField.create(player));
    strip.setId("stepStrip");
    strip.getStyleClass().add("step-strip");
    strip.setMinWidth(0);
    strip.getStylesheets().add(requireNonNull(StepStrip.class.getResource(SHEET)).toExternalForm());
  }

  /// Creates the strip. During a lesson it has no buttons, except for one that restarts a
  /// challenge.
  public static Region create(
      Steps steps, StoryPlayer player, Lessons lessons, PulseListeners pulses) {
    var view = new StepStrip(steps, player);
    steps.listProperty().subscribe((_, _) -> view.update());
    player.enteringProperty().subscribe((_, _) -> view.update());
    LocalizedBindings.onLanguageChange(view.strip, view::update);
    var retry = button("retry", "retry.tip", "stepRetry", lessons::restart);
    retry.setMinWidth(Region.USE_PREF_SIZE);
    view.row.getChildren().add(retry);
    lessons
        .viewProperty()
        .subscribe(
            shown -> {
              Visibility.set(view.commands, !lessons.isPlaying());
              Visibility.set(
                  retry,
                  shown instanceof Lessons.View.Playing it
                      && it.lesson().kind() == Lesson.Kind.CHALLENGE);
            });
    pulses.add(_ -> view.undo.setDisable(!steps.canUndo()));
    return view.strip;
  }

  private static Button button(String key, String tipKey, String id, Runnable action) {
    var button = FormControls.button(() -> TEXTS.get(key), id, action);
    Tooltips.describe(button, () -> TEXTS.get(tipKey));
    return button;
  }

  private void update() {
    var list = steps.listProperty().get();
    var isEntering = player.enteringProperty().get();
    var isStory = list.storyLength() > 0;
    Visibility.set(strip, list.isManual() || isEntering);
    Visibility.set(row, !isEntering);
    Visibility.set(next, isStory);
    next.setDisable(!list.hasNext());
    undo.setDisable(!steps.canUndo());
    title.setText(
        isStory
            ? TEXTS.get("title.story", list.played().size(), list.storyLength())
            : TEXTS.get("title"));
    hint.setText(
        isStory
            ? TEXTS.get("hint.story", Shortcut.of(KeyCommand.FORWARD).text())
            : TEXTS.get("hint"));
    var labels = list.labels();
    chips
        .getChildren()
        .setAll(
            labels.stream()
                .skip(Math.max(0, labels.size() - MAX_STEPS))
                .map(StepStrip::chip)
                .toList());
    if (labels.isEmpty()) {
      chips.getChildren().add(hint);
    } else {
      chips.getChildren().getLast().getStyleClass().add("latest");
    }
  }

  private static Label chip(String step) {
    var chip = new Label(step);
    chip.getStyleClass().add("step");
    return chip;
  }
}
