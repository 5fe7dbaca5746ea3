package hearsay.ui.practice;

import hearsay.base.text.Texts;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic.Part;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Marking;
import hearsay.teach.practice.PracticeTopic;
import hearsay.teach.practice.Problem;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.MenuItems;
import hearsay.ui.control.Tooltips;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.spacetime.ExerciseDiagram;
import java.util.List;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The practice screen: a toolbar, the task, the diagram with its boxes, and the result of the last
/// check. It takes the place of the whole window. JavaFX thread only.
public final class PracticePane extends BorderPane {
  private static final Texts TEXTS = Texts.of(PracticePane.class);
  private static final PseudoClass SOLVED = PseudoClass.getPseudoClass("solved");
  private static final PseudoClass MISTAKE = PseudoClass.getPseudoClass("mistake");

  private final Practice practice;
  private final Study study;
  private final ExerciseDiagram diagram;
  private final MenuButton topics = new MenuButton();
  private final MenuButton difficulties = new MenuButton();
  private final Button another;
  private final PairQuestions pairs = new PairQuestions();
  private final TextField seed = new TextField();
  private final HBox seedRow;
  private final Label task = label("practiceTask");
  private final Label count = label("practiceCount");
  private final Label rules = label("practiceRules");
  private final Label headline = label("practiceHeadline");
  private final Label detail = label("practiceDetail");
  private final Label nextThing = label("practiceNext");
  private final Button proceed;
  private final Button scene;
  private final VBox onward = FormControls.column("practice-onward");
  private final HBox result = new HBox();

  /// Whether the open problem was still needed for its topic. Otherwise the student is revising.
  private boolean isNeeded;

  public PracticePane(Practice practice, Study study, Appearance appearance, Node firstScreen) {
    this.practice = practice;
    this.study = study;
    setId("practice");
    getStyleClass().add("practice");
    getStylesheets().add(FormControls.styleSheet("practice.css"));
    diagram = new ExerciseDiagram(appearance.darkProperty());
    another = button("another", practice::another);
    proceed = FormControls.button(Study::continueText, "practice-continue", study::proceed);
    scene = button("scene", study::explainProblem);
    fillResult();
    seedRow = seedRow();
    HBox.setHgrow(task, Priority.ALWAYS);
    var heading = FormControls.column("practice-heading", new HBox(task, seedRow), rules, pairs);
    setTop(new VBox(toolbar(firstScreen), heading));
    setCenter(diagram);
    setBottom(result);
    setMinSize(0, 0);
    addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    practice.attemptProperty().subscribe(this::show);
    practice.markingProperty().subscribe((_, marking) -> onChecked(marking));
    study.planProperty().subscribe((_, _) -> showTexts());
    practice.failureProperty().subscribe((_, _) -> showTexts());
    LocalizedBindings.onLanguageChange(
        this,
        () -> {
          showTexts();
          pairs.show(practice.attemptProperty().get());
          diagram.show(practice.attemptProperty().get());
        });
  }

  private void fillResult() {
    proceed.getStyleClass().add("accent");
    FormControls.ignoreSecondClick(proceed);
    scene.getStyleClass().addAll("flat", "link");
    scene.setMinWidth(USE_PREF_SIZE);
    HBox.setHgrow(headline, Priority.ALWAYS);
    var verdict = FormControls.column("practice-verdict", new HBox(headline, scene), detail);
    HBox.setHgrow(verdict, Priority.ALWAYS);
    onward.setMinWidth(USE_PREF_SIZE);
    onward.getChildren().addAll(nextThing, proceed);
    result.getChildren().addAll(verdict, onward);
    result.getStyleClass().add("practice-result");
  }

  private HBox seedRow() {
    seed.setId("practiceSeed");
    seed.setPrefColumnCount(6);
    seed.setTextFormatter(
        new TextFormatter<>(
            edit -> edit.getControlNewText().length() > Problem.MAX_SEED_CHARS ? null : edit));
    seed.setOnAction(_ -> {
      if (Problem.isSeed(seed.getText())) {
        practice.open(practice.topic(), practice.difficulty(), seed.getText(), 1);
      }
    });
    // A seed that was typed but not entered would name another problem than the one shown.
    seed.focusedProperty().subscribe((_, _) -> showTexts());
    Tooltips.install(seed, () -> TEXTS.get("seed.keys"));
    var name = FormControls.label(() -> TEXTS.get("seed"), "label");
    name.setLabelFor(seed);
    var row = new HBox(count, name, seed);
    row.setMinWidth(USE_PREF_SIZE);
    return row;
  }

  private static Label label(String id) {
    var label = FormControls.label("", "label");
    label.setId(id);
    label.setMinHeight(USE_PREF_SIZE);
    return label;
  }

  private Region toolbar(Node firstScreen) {
    var check = button("check", practice::check);
    check.getStyleClass().add("accent");
    Tooltips.install(check, () -> TEXTS.get("check.keys"));
    var watch = button("watch", practice::watch);
    Stream.of(check, watch)
        .forEach(it -> it.disableProperty().bind(practice.attemptProperty().isNull()));
    topics.setId("practiceTopic");
    difficulties.setId("practiceDifficulty");
    Stream.of(topics, difficulties).forEach(LocalizedBindings::bindAccessibleText);
    var close = button("close", practice::close);
    var gap = FormControls.spacer();
    return FormControls.row(
        "practice-bar", close, firstScreen, topics, difficulties, gap, check, watch, another);
  }

  private static Button button(String key, Runnable action) {
    return FormControls.button(() -> TEXTS.get(key), "practice-" + key, action);
  }

  /// Passes on the keys that have no meaning here, except those that would open the hidden menus.
  private void pressed(KeyEvent key) {
    if (key.getCode() == KeyCode.ESCAPE) {
      practice.close();
    } else if (key.getCode() == KeyCode.ENTER && (key.isShortcutDown() || key.isControlDown())) {
      practice.check();
    } else if (key.getCode() == KeyCode.ENTER && key.getTarget() instanceof ButtonBase button) {
      button.fire();
    } else if (key.getCode() != KeyCode.F10 && key.getCode() != KeyCode.ALT) {
      return;
    }
    key.consume();
  }

  private void show(Practice.@Nullable Attempt attempt) {
    var standing = study.planProperty().get().of(Course.ofProblems(practice.topic()));
    isNeeded = !standing.isDone(Part.PRACTISE);
    showTexts();
    pairs.show(attempt);
    diagram.show(attempt);
    requestFocus();
  }

  private void onChecked(@Nullable Marking marking) {
    showTexts();
    if (marking != null) {
      requestFocus();
      headline.notifyAccessibleAttributeChanged(AccessibleAttribute.TEXT);
    }
  }

  /// Focuses the box that needs the student next, or else the button that leads on.
  @Override
  public void requestFocus() {
    var attempt = practice.attemptProperty().get();
    var marking = practice.markingProperty().get();
    if (attempt == null || (marking != null && marking.isSolved())) {
      // In free practice, Continue would lead away to the student's place in the course.
      var topic = Course.ofProblems(practice.topic()).id();
      boolean isInCourse = isNeeded && study.work().place().topic().equals(topic);
      (onward.isVisible() && isInCourse ? proceed : another).requestFocus();
    } else if (marking != null && marking.box() >= attempt.handout().exercise().boxes().size()) {
      pairs.focus(marking.box() - attempt.handout().exercise().boxes().size());
    } else if (getScene() != null) {
      getScene().getRoot().applyCss();
      getScene().getRoot().layout();
      diagram.focus(marking == null ? attempt.boxes().nextEmpty(-1).orElse(0) : marking.box());
    }
  }

  private void showTexts() {
    var attempt = practice.attemptProperty().get();
    var marking = practice.markingProperty().get();
    var handout = attempt == null ? null : attempt.handout();
    showChoices(handout != null && handout.problem() == null ? handout.name() : null);
    result.pseudoClassStateChanged(SOLVED, marking != null && marking.isSolved());
    result.pseudoClassStateChanged(MISTAKE, marking != null && marking.hasMistake());
    boolean isGenerated = handout != null && handout.problem() != null;
    boolean leadsOn = isGenerated && marking != null && marking.isSolved();
    Visibility.set(scene, isGenerated && !leadsOn);
    Visibility.set(onward, leadsOn);
    nextThing.setText(study.describeNext());
    if (handout == null) {
      var failure = practice.failureProperty().get();
      headline.setText(TEXTS.get(failure.isEmpty() ? "loading" : "failed"));
      detail.setText(failure);
      return;
    }
    var exercise = handout.exercise();
    // Once the boxes are right, the pairs take the place of the rules, so the diagram keeps its
    // room.
    boolean isComparing = marking != null && marking.marks().size() > exercise.boxes().size();
    Visibility.set(pairs, isComparing);
    Visibility.set(rules, !isComparing);
    task.setText(isComparing ? exercise.pairTask() : exercise.task());
    rules.setText(exercise.rules());
    Visibility.set(seedRow, isGenerated);
    if (!seed.getText().equals(handout.name())) {
      seed.setText(handout.name());
    }
    count.setText(TEXTS.get("count", practice.solved(practice.topic())));
    headline.setText(marking == null ? TEXTS.get("start") : marking.headline());
    detail.setText(
        marking == null
            ? String.join(
                " ", TEXTS.get("start.diagram"), exercise.format(), TEXTS.get("start.keys"))
            : leadsOn && isNeeded
                ? study.describe(Course.ofProblems(practice.topic()))
                : marking.isSolved() ? TEXTS.get("next") : marking.detail());
  }

  /// @param story the name of a teacher's story, or null
  private void showChoices(@Nullable String story) {
    var topic = practice.topic();
    var difficulty = practice.difficulty();
    topics.setMnemonicParsing(false);
    topics.setText(story == null ? topic.title() : story);
    topics
        .getItems()
        .setAll(
            MenuItems.choices(
                List.of(PracticeTopic.values()), topic, PracticeTopic::title, practice::open));
    Visibility.set(difficulties, story == null);
    difficulties.setText(difficulty.title());
    difficulties
        .getItems()
        .setAll(
            MenuItems.choices(
                List.of(Difficulty.values()),
                difficulty,
                Difficulty::title,
                size -> practice.choose(topic, size)));
  }
}
