package hearsay.ui.shell.steps;

import hearsay.base.text.Texts;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.Lesson;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.MouseClicks;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.lesson.TopicScenes.Watching;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.steps.Chip;
import hearsay.ui.model.steps.StepList;
import hearsay.ui.model.steps.Steps;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The strip below the stage with the lists of steps and scenes. Its height does not depend on the
/// steps, so the cards stay where they are. A student who watches a topic sees its name in place of
/// the steps. JavaFX thread only.
public final class StepStrip extends VBox {
  private static final Texts TEXTS = Texts.of(StepStrip.class);

  /// The most chips that the strip holds on either side of the moment shown.
  private static final int REACH = 30;

  /// Where the latest step stands in a list that is too long for the strip, from left to right.
  private static final double LATEST_PLACE = 0.6;

  /// The most of the strip's width that a scene's title takes; half of it beside *Return to story*.
  private static final double TITLE_SHARE = 0.4;

  private final Steps steps;
  private final Lessons lessons;
  private final Label count = new Label();
  private final Label hint = new Label();
  private final HBox chips =
      new HBox() {
        @Override
        protected void layoutChildren() {
          super.layoutChildren();
          scrollToLatest();
        }
      };
  private final ScrollPane scroll =
      new ScrollPane(chips) {
        // A click on the list leaves the focus with the graph.
        @Override
        public void requestFocus() {}
      };
  private final ObservableValue<Optional<CourseTopic>> watched;
  private final Button topic = new Button();
  private final Button retry;
  private final Button returnToStory;
  private final SceneMenu scenes;
  private @Nullable Label latest;

  public StepStrip(Steps steps, Lessons lessons, Study study, Appearance appearance) {
    this.steps = steps;
    this.lessons = lessons;
    watched = study.scenes().watchingProperty().map(it -> it.map(Watching::topic));
    topic.setId("sceneTopic");
    topic.getStyleClass().addAll("flat", "link");
    topic.setOnAction(_ -> lessons.choose());
    Tooltips.describe(topic, () -> TEXTS.get("topic.tip"));
    retry = button("retry", "retry.tip", "stepRetry", lessons.opener()::restart);
    returnToStory = button("return", "return.tip", "storyReturn", steps::returnToStory);
    scenes = new SceneMenu(steps);
    count.setId("stepTitle");
    count.getStyleClass().add("step-title");
    count.setMinWidth(USE_PREF_SIZE);
    hint.getStyleClass().add("step-hint");
    chips.setId("steps");
    chips.getStyleClass().add("step-row");
    scroll.viewportBoundsProperty().map(Bounds::getWidth).subscribe(_ -> scrollToLatest());
    scroll.hvalueProperty().subscribe((_, _) -> hideCutSteps());
    scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.setVbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
    scroll.setFitToHeight(true);
    scroll.setPannable(true);
    scroll.setMinSize(0, 0);
    scroll.setPrefSize(0, 0);
    HBox.setHgrow(scroll, Priority.ALWAYS);
    var row = new HBox(topic, scroll, returnToStory, count, retry, scenes);
    row.getStyleClass().addAll("step-row", "step-line");
    getChildren().add(row);
    setId("stepStrip");
    getStyleClass().add("step-strip");
    setMinWidth(0);
    widthProperty().subscribe((_, _) -> shareWidth());
    getStylesheets().add(FormControls.styleSheet("steps.css"));
    var hidden = appearance.hiddenProperty(); // a preset may hide the strip
    Visibility.bind(
        this, Bindings.createBooleanBinding(() -> !hidden.get().contains("step"), hidden));
    styleProperty().bind(appearance.barTextSize().map(pixels -> "-fx-font-size: " + pixels + "px"));
    steps.listProperty().subscribe((_, _) -> update());
    steps.scenesProperty().subscribe((_, _) -> update());
    lessons.viewProperty().subscribe((_, _) -> update());
    watched.subscribe((_, _) -> update());
    LocalizedBindings.onLanguageChange(this, this::update);
  }

  private static Button button(String key, String tip, String id, Runnable action) {
    var button = FormControls.button(() -> TEXTS.get(key), id, action);
    button.setMinWidth(USE_PREF_SIZE);
    Tooltips.describe(button, () -> TEXTS.get(tip));
    return button;
  }

  private void update() {
    var list = steps.listProperty().get();
    int total = list.steps().size();
    shareWidth();
    var sceneList = steps.scenesProperty().get();
    boolean isWatching = watched.getValue().isPresent();
    Visibility.set(topic, isWatching);
    topic.setText(watched.getValue().map(StepStrip::heading).orElse(""));
    Visibility.set(returnToStory, sceneList.canReturn() && !isWatching);
    // The count could answer a question, or be taken for that of the scenes.
    Visibility.set(
        count,
        list.taken() < total
            && !sceneList.isShown()
            && !sceneList.isAside()
            && list.chips().stream().noneMatch(Chip::isWords));
    Visibility.set(
        retry,
        lessons.viewProperty().get() instanceof Lessons.View.Playing it
            && it.lesson().kind() == Lesson.Kind.CHALLENGE);
    count.setText(TEXTS.get("count", list.taken(), total));
    hint.setText(TEXTS.get(list.isManual() && !sceneList.isBoardOnly() ? "hint.manual" : "hint"));
    chips.getChildren().setAll(isWatching ? List.of() : chips(list));
  }

  private static String heading(CourseTopic topic) {
    int number = Course.TOPICS.indexOf(topic) + 1;
    return TEXTS.get("topic", number, Course.TOPICS.size(), topic.title());
  }

  private void shareWidth() {
    var sceneList = steps.scenesProperty().get();
    double titleWidth = sceneList.isShown() ? TITLE_SHARE * getWidth() : 0;
    scenes.limitTitle(sceneList.canReturn() ? titleWidth / 2 : titleWidth);
  }

  private List<Label> chips(StepList list) {
    var all = new ArrayList<Label>();
    var stacks = list.stacks();
    int taken = (int) stacks.stream().filter(it -> it.last().isTaken()).count();
    int end = Math.min(stacks.size(), taken + REACH);
    latest = null;
    for (int index = Math.max(0, taken - REACH); index < end; index++) {
      var label = label(list, stacks.get(index));
      if (index == taken - 1) {
        label.getStyleClass().add("latest");
        latest = label;
      }
      all.add(label);
    }
    return all.isEmpty() ? List.of(hint) : all;
  }

  private Label label(StepList list, StepList.Stack stack) {
    var chip = stack.last();
    var label = new Label(list.label(stack));
    label.getStyleClass().addAll("step", chip.isTaken() ? "taken" : "ahead");
    if (chip.kind() != Chip.Kind.STEP) {
      var kind = chip.kind().name().toLowerCase(Locale.ROOT);
      label.getStyleClass().add(kind);
      label.setAccessibleText(TEXTS.get("chip." + kind, label.getText()));
      Tooltips.install(label, label::getAccessibleText);
    }
    if (list.canJump()) {
      label.getStyleClass().add("clickable");
      label.setOnMouseClicked(click -> {
        // A drag scrolls the list. So may a jump, which puts another chip under a double click.
        if (MouseClicks.isPrimary(click)
            && click.isStillSincePress()
            && click.getClickCount() == 1) {
          steps.goTo(chip);
        }
      });
    }
    return label;
  }

  private void scrollToLatest() {
    double visible = scroll.getViewportBounds().getWidth();
    double hidden = chips.getWidth() - visible;
    double left =
        latest == null ? 0 : latest.getLayoutX() - LATEST_PLACE * (visible - latest.getWidth());
    scroll.setHvalue(hidden <= 0 ? 0 : Math.clamp(left / hidden, 0, 1));
    hideCutSteps();
  }

  /// Shows only whole steps, because a cut one can read as another: "n1+10" as "n1+1".
  private void hideCutSteps() {
    double visible = scroll.getViewportBounds().getWidth();
    double left = scroll.getHvalue() * Math.max(0, chips.getWidth() - visible);
    for (var chip : chips.getChildren()) {
      var bounds = chip.getBoundsInParent();
      boolean isWhole = bounds.getMinX() >= left - 1 && bounds.getMaxX() <= left + visible + 1;
      chip.setVisible(isWhole || chip.equals(latest) || chip.equals(hint));
    }
  }
}
