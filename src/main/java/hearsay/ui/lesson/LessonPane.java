package hearsay.ui.lesson;

import static hearsay.ui.lesson.PageParts.label;
import static java.util.Objects.requireNonNullElse;

import hearsay.base.text.Texts;
import hearsay.story.BundledLecture;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.file.Problem;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.LocalizedBindings;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.Study;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.skin.ScrollPaneSkin;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The side pane that shows the course or a page of a lesson. The page is rebuilt whenever the
/// lesson advances. Must be used on the JavaFX application thread.
public final class LessonPane extends BorderPane {
  private static final Texts TEXTS = Texts.of(LessonPane.class);

  /// The CSS pseudo-class that is active while a what-if scenario is shown.
  private static final PseudoClass WHAT_IF = PseudoClass.getPseudoClass("elsewhere");

  /// Selectors for the hint and solution buttons. These buttons keep the focus after being pressed,
  /// because users press them repeatedly.
  private static final List<String> HELP = List.of("#lessonHint", "#lessonSolve");

  /// The smallest font size, in percent, to which a question shrinks so that all its options fit.
  private static final int SMALLEST_TEXT = 75;

  private static final int TEXT_STEP = 5;

  private final Lessons lessons;
  private final Study study;
  private final FileActions files;
  private final Label title = label("", "lesson-title");
  private final Label pageNumber = new Label();
  private final Label review = label("", "lesson-review");
  private final Button restart;
  private final Button allLessons;
  private final ScrollPane scrollPane = new ScrollPane();
  private final VBox content = new VBox(scrollPane);
  private final Region course;

  /// The pane's commands that other features carry out.
  ///
  /// @param present takes a lecture and the index of a scene
  /// @param back takes back a move in a task, or else turns the page
  public record FileActions(
      Runnable open,
      Consumer<Path> openRecent,
      ObjIntConsumer<BundledLecture> present,
      Runnable saveVotes,
      Runnable saveAnswers,
      Runnable saveProgress,
      Runnable back) {}

  public LessonPane(Lessons lessons, Study study, FileActions files) {
    this.lessons = lessons;
    this.study = study;
    this.files = files;
    course = CourseTabs.create(lessons, study, files);
    setId("lessonPane");
    getStyleClass().add("lesson-pane");
    getStylesheets().add(FormControls.styleSheet("lesson.css"));
    title.setMaxWidth(Double.MAX_VALUE);
    HBox.setHgrow(title, Priority.ALWAYS);
    var close = PageParts.button("lessonClose", "✕", lessons::close);
    close.getStyleClass().add("flat");
    restart = PageParts.button("lessonAgain", "↻", lessons.opener()::restart);
    restart.getStyleClass().add("flat");
    var header = FormControls.row("lesson-header", title, restart, close);
    // A skin that is created later would keep the first page alive.
    scrollPane.setSkin(new ScrollPaneSkin(scrollPane));
    scrollPane.setFitToWidth(true);
    VBox.setVgrow(scrollPane, Priority.ALWAYS);
    scrollPane.getStyleClass().add("lesson-middle");
    // Deferred, because the scroll pane adjusts its own position when its content grows.
    scrollPane
        .contentProperty()
        .flatMap(Node::layoutBoundsProperty)
        .subscribe(any -> Platform.runLater(this::showOutcome));
    allLessons = FormControls.button(() -> TEXTS.get("all"), "lessonAll", lessons::choose);
    allLessons.getStyleClass().addAll("flat", "link");
    pageNumber.setId("lessonPage");
    pageNumber.getStyleClass().add("quiet");
    var navigation = new BorderPane(null, null, pageNumber, null, allLessons);
    BorderPane.setAlignment(pageNumber, Pos.CENTER);
    content.layoutBoundsProperty().subscribe((_, _) -> Platform.runLater(this::fitAnswers));
    setTop(new VBox(navigation, header, review, new DraftProblems(lessons)));
    content.setMinHeight(0);
    Runnable showAgain = () -> show(lessons.viewProperty().get());
    lessons.viewProperty().addListener(any -> showAgain.run());
    lessons.votes().stateProperty().addListener(any -> showAgain.run());

    lessons.comparison().shownProperty().addListener(any -> showAgain.run());
    LocalizedBindings.bind(
        close.accessibleTextProperty(),
        () -> TEXTS.get(lessons.isOpen() ? "close" : "choice.close"),
        lessons.viewProperty());
    LocalizedBindings.bind(restart.accessibleTextProperty(), () -> TEXTS.get("again"));
    LocalizedBindings.onLanguageChange(this, showAgain);
  }

  void show(View view) {
    showPosition(view);
    Visibility.set(allLessons, view instanceof View.Playing);
    Visibility.set(restart, view instanceof View.Playing);
    // Keep the keyboard focus across the rebuild.
    var hadFocus = isFocusWithin();
    var isHelpFocused =
        HELP.stream().map(this::lookup).anyMatch(it -> it != null && it.isFocused());
    boolean isCourse = view instanceof View.Choice;
    setCenter(isCourse ? course : content);
    content.getChildren().retainAll(scrollPane);
    var whatIf = lessons.comparison().shownProperty().get();
    pseudoClassStateChanged(WHAT_IF, whatIf != null);
    switch (view) {
      case View.Closed _ -> scrollPane.setContent(null);
      case View.Choice _ -> {
        title.setText(TEXTS.get("choice.title"));
        scrollPane.setContent(null);
      }
      case View.Starting(var lesson) -> {
        title.setText(lessons.text(lesson.title()));
        scrollPane.setContent(new Label(TEXTS.get("starting")));
      }
      case View.Playing playing -> {
        title.setText(lessons.text(playing.lesson().title()));
        var page = new PageView(lessons, study, playing, files);
        scrollPane.setContent(
            whatIf == null ? page.body() : new WhatIfView(lessons, whatIf).body());
        content.getChildren().add(page.footer());
      }
    }
    scrollPane.setVvalue(0);
    fitAnswers();
    var number = lookup(".answer-number");
    if (isCourse) {
      if (hadFocus && !course.isFocusWithin()) {
        course.lookup(".pane-tab:selected").requestFocus();
      }
    } else if (hadFocus) {
      focusTarget(isHelpFocused ? HELP : List.of()).ifPresent(Node::requestFocus);
    } else if (number != null) {
      number.requestFocus(); // otherwise digit keys would increment nodes
    }
  }

  /// Describes the user's position in the lesson or the review.
  private void showPosition(View view) {
    pageNumber.setText("");
    review.setText("");
    if (view instanceof View.Playing(var lesson, var progress)
        && progress.shownPage() < lesson.pages().size()) {
      if (progress.isReview()) {
        boolean isTask = lesson.pages().get(progress.shownPage()).task() instanceof Task.Turn;
        var key = isTask ? "review.task" : "review.question";
        review.setText(TEXTS.get(key, progress.placeInReview(), progress.review().size()));
      } else {
        pageNumber.setText(TEXTS.get("page.of", progress.shownPage() + 1, lesson.pages().size()));
      }
    }
    Stream.of(pageNumber, review).forEach(it -> Visibility.set(it, !it.getText().isEmpty()));
  }

  /// Shrinks the text until the answer options, the outcome or the exam question are fully visible.
  private void fitAnswers() {
    if (!Visibility.isInOpenWindow(this) || !(scrollPane.getContent() instanceof Region page)) {
      return;
    }
    var answers =
        Stream.of(".answers", ".answer-number", "#lessonExplanation", ".lesson-exam")
            .flatMap(selector -> page.lookupAll(selector).stream())
            .findFirst()
            .orElse(null);
    for (int size = 100; answers != null && size >= SMALLEST_TEXT; size -= TEXT_STEP) {
      page.setStyle("-fx-font-size: " + size / 100.0 + "em");
      applyCss();
      layout();
      if (within(page, answers).getMaxY() - keptTop(page) <= scrollPane.getHeight()) {
        return;
      }
    }
  }

  /// Returns where the part of the page starts that must stay in view: an answered question, or
  /// else all but the words of earlier pages.
  private static double keptTop(Region page) {
    var isAnswered = page.lookup("#lessonHappened") != null;
    var question = page.lookup(isAnswered ? ".lesson-question" : ".lesson-exam.answered");
    if (question != null) {
      return question.getLayoutY();
    }
    var earlier = page.lookup(".lesson-earlier");
    return earlier == null ? 0 : earlier.getBoundsInParent().getMaxY();
  }

  /// Scrolls an answered question to the top if the whole page does not fit. It scrolls further
  /// only if the question is so long that it would hide the correct answer. The words of earlier
  /// pages get the room that is left.
  private void showOutcome() {
    if (!(scrollPane.getContent() instanceof Region page)) {
      return;
    }
    var outcome = page.lookup("#lessonHappened");
    var exam = page.lookup(".lesson-exam.answered");
    var right = page.lookup(".vote-option.right");
    if (outcome != null) {
      var needed = within(page, outcome).getMaxY() - scrollPane.getViewportBounds().getHeight();
      scroll(page, Math.max(keptTop(page), Math.ceil(needed) + 1));
    } else if (exam != null || page.lookup(".lesson-earlier") != null) {
      scroll(page, keptTop(page));
    } else if (right != null) {
      // Include the advice if the correct option stays visible.
      var last = requireNonNullElse(page.lookup(".vote-advice"), right);
      var top = within(page, last).getMaxY() - scrollPane.getViewportBounds().getHeight();
      scroll(page, Math.min(top, within(page, right).getMinY()));
    }
  }

  private static Bounds within(Region page, Node part) {
    return page.sceneToLocal(part.localToScene(part.getLayoutBounds()));
  }

  private void scroll(Region page, double top) {
    var hidden = page.getHeight() - scrollPane.getViewportBounds().getHeight();
    scrollPane.setVvalue(hidden > 0 ? Math.clamp(top / hidden, 0, 1) : 0);
  }

  /// Finds the control to focus, trying the CSS selectors in `before` ahead of the default ones.
  private Optional<Node> focusTarget(List<String> before) {
    var usual =
        Stream.of(".answer", ".answer-number", ".vote-hands", "#lessonNext", "#lessonContinue");
    return Stream.concat(before.stream(), usual)
        .flatMap(wanted -> lookupAll(wanted).stream())
        .filter(node -> !node.isDisabled())
        .findFirst();
  }

  /// The list that shows a lesson's author the errors and warnings in the open lesson file.
  private static final class DraftProblems extends VBox {

    private static final int MAX_SHOWN = 4;

    private final Lessons lessons;

    DraftProblems(Lessons lessons) {
      this.lessons = lessons;
      setId("lessonProblems");
      getStyleClass().add("lesson-problems");
      lessons.reloader().problemsProperty().addListener(any -> show());
      LocalizedBindings.onLanguageChange(this, this::show);
    }

    private void show() {
      var problems = lessons.reloader().problemsProperty().get();
      getChildren().clear();
      Visibility.set(this, !problems.isEmpty());
      if (problems.isEmpty()) {
        return;
      }
      var isBroken = problems.stream().anyMatch(Problem::isFatal);
      getChildren().add(label(TEXTS.get(isBroken ? "draft.broken" : "draft.weak"), "lesson-turn"));
      problems.stream()
          .limit(MAX_SHOWN)
          .map(problem -> TEXTS.get("draft.line", problem.place().line(), problem.message()))
          .forEach(line -> getChildren().add(label(line, "quiet")));
      if (problems.size() > MAX_SHOWN) {
        getChildren().add(label(TEXTS.get("draft.more", problems.size() - MAX_SHOWN), "quiet"));
      }
    }
  }
}
