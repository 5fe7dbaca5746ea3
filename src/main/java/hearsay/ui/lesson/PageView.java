package hearsay.ui.lesson;

import static hearsay.ui.lesson.PageParts.button;
import static hearsay.ui.lesson.PageParts.label;
import static hearsay.ui.lesson.PageParts.link;
import static hearsay.ui.lesson.PageParts.verdict;
import static hearsay.ui.lesson.PageParts.wide;

import hearsay.base.text.Texts;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.ValueText;
import hearsay.teach.lesson.vote.ClassVote;
import hearsay.teach.lesson.vote.VoteOptions;
import hearsay.teach.practice.Marking;
import hearsay.ui.control.FormControls;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.ShownPage;
import hearsay.ui.model.lesson.Study;
import java.util.List;
import java.util.Locale;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The view of one lesson page, with its text, task and outcome.
record PageView(Lessons lessons, Study study, View.Playing playing, LessonPane.FileActions files) {
  private static final Texts TEXTS = Texts.of(PageView.class);

  /// The number of characters that fit on the Next button in the narrowest pane.
  private static final int MAX_BUTTON_CHARACTERS = 13;

  Region body() {
    var column = FormControls.column("lesson-body");
    var parts = column.getChildren();
    if (isSummary()) {
      parts.addAll(new SummaryView(lessons, study, playing).parts());
      if (lessons.votes().isInUse()) {
        parts.add(saveLink());
      }
      return column;
    }
    addEarlierWords(parts);
    var isAsking = page().task() instanceof Task.Question question && question.text().isEmpty();
    parts.add(label(lessons.text(page().text()), isAsking ? "lesson-question" : "lesson-say"));
    switch (page().task()) {
      case Task.Read _ -> {}
      case Task.Turn turn -> addTurn(parts, turn);
      case Task.Question question -> addQuestion(parts, question);
    }
    if (visit().outcome() != null) {
      column.getStyleClass().add("revealed");
    }
    if (!playing.progress().isPast()) {
      parts.add(live("lessonMissing", "lesson-missing", lessons.missingProperty()));
    }
    if (!playing.progress().hasNext()) {
      parts.add(link("lessonSkip", TEXTS.get("skip"), lessons::skip));
    }
    return column;
  }

  private void addEarlierWords(ObservableList<Node> parts) {
    var earlier = new ShownPage(playing).earlierWords(Lessons.language());
    if (!earlier.isEmpty()) {
      var box =
          FormControls.column("lesson-earlier", label(TEXTS.get("review.earlier"), "entry-title"));
      earlier.forEach(words -> box.getChildren().add(label(words, "lesson-definition")));
      parts.add(box);
    }
  }

  private boolean isSummary() {
    return playing.progress().shownPage() == playing.lesson().pages().size();
  }

  private Page page() {
    return playing.lesson().pages().get(playing.progress().shownPage());
  }

  private PageVisit visit() {
    return playing.progress().visits().get(playing.progress().shownPage());
  }

  private Phase phase() {
    return playing.progress().isPast() ? Phase.READY : playing.progress().phase();
  }

  private void addTurn(ObservableList<Node> parts, Task.Turn turn) {
    if (phase() == Phase.ENTERING) {
      return;
    }
    parts.add(live("lessonMistake", "lesson-mistake", lessons.mistakeProperty()));
    if (phase() != Phase.TURN) {
      parts.add(
          visit().isSolutionShown() || visit().hasMistake()
              ? quiet(visit().isSolutionShown() ? "solved" : "turn.mistaken")
              : verdict(TEXTS.get(praiseKey(visit().moves(), turn.solutionMoves())), true));
      addMoves(parts, turn);
      return;
    }
    parts.add(label(TEXTS.get("turn"), "lesson-turn"));
    addMoves(parts, turn);
    turn.hints().stream()
        .limit(visit().hints())
        .forEach(hint -> parts.add(label(lessons.text(hint), "lesson-hint")));
    parts.add(
        visit().hints() < turn.hints().size()
            ? link("lessonHint", TEXTS.get("hint"), lessons::hint)
            : link("lessonSolve", TEXTS.get("solve"), lessons::solve));
  }

  /// Moves are counted only in manual mode, and a single one is nothing to praise.
  static String praiseKey(int moves, int par) {
    if (moves == 0 || moves > par || par == 1) {
      return "turn.done";
    }
    return moves == par ? "turn.par" : "turn.under_par";
  }

  private void addMoves(ObservableList<Node> parts, Task.Turn turn) {
    if (visit().moves() > 0 && turn.solutionMoves() > 0 && !visit().isSolutionShown()) {
      var moves =
          label(TEXTS.get("turn.moves", visit().moves(), turn.solutionMoves()), "lesson-say");
      moves.setId("lessonMoves");
      parts.add(moves);
    }
  }

  private void addQuestion(ObservableList<Node> parts, Task.Question question) {
    if (!question.text().isEmpty()) {
      parts.add(label(lessons.text(question.text()), "lesson-question"));
    }
    if (vote().hasStarted()) {
      addVote(parts, question);
      return;
    }
    var answer = visit().answer();
    var outcome = visit().outcome();
    if (answer == null) {
      if (isAsking()) {
        ask(parts, question);
      } else if (outcome != null) {
        var result = new ValueText(question, lessons::text).of(outcome.key().right());
        parts.add(compared("happened", result, "", "right"));
        parts.add(label(lessons.text(question.reveal().text()), "lesson-say"));
      }
      return;
    }
    var values = new ValueText(question, lessons::text);
    // The feedback refers to the prediction, so it is shown there.
    var because = outcome == null ? "" : lessons.text(outcome.feedback());
    var more = (answer.reason() + "\n" + because).strip();
    var prediction = values.of(answer.prediction());
    if (outcome == null) {
      parts.addAll(compared("said", prediction, more, "pending"), quiet("locked"));
      return;
    }
    var result = outcome.isRight() ? "right" : "wrong";
    // If several answers are correct, show the student's.
    var happened =
        outcome.isRight()
            ? compared("happened", prediction, more, "right")
            : compared("happened", values.of(outcome.key().right()), "", "right");
    happened.setId("lessonHappened");
    parts.addAll(verdict(TEXTS.get(result), outcome.isRight()), happened);
    if (!outcome.isRight()) {
      parts.add(compared("said", prediction, more, "wrong"));
    }
    lessons
        .boxes()
        .diagnosis(playing.progress().shownPage())
        .map(this::diagnosis)
        .ifPresent(parts::add);
    var explanation = label(lessons.text(question.reveal().text()), "lesson-say");
    explanation.setId("lessonExplanation");
    parts.add(explanation);
    addWhatIfLink(parts);
  }

  private Node diagnosis(Marking marking) {
    var text = label(named(marking.headline() + ". " + marking.detail()), "lesson-hint");
    text.setId("lessonDiagnosis");
    return text;
  }

  private void addWhatIfLink(ObservableList<Node> parts) {
    var world = lessons.comparison();
    if (world.find(playing, vote()).isPresent()) {
      parts.add(link("worldShow", TEXTS.get("world.show"), () -> world.show(playing, vote())));
    }
  }

  private ClassVote vote() {
    return lessons.votes().vote(playing.progress().shownPage());
  }

  private void addVote(ObservableList<Node> parts, Task.Question question) {
    var outcome = visit().outcome();
    var options = lessons.votes().options(playing.progress().shownPage());
    var right = outcome == null ? List.<Boolean>of() : options.right(outcome.key());
    var isAsking = phase() == Phase.ASKING;
    if (outcome != null) {
      parts.add(label(lessons.text(question.reveal().text()), "lesson-say"));
    }
    parts.add(
        new VoteView(lessons, options.texts(Lessons.language()), vote(), right, isAsking).build());
    if (outcome != null) {
      addWhatIfLink(parts);
      parts.add(saveLink());
    } else if (!isAsking) {
      parts.add(quiet("vote.locked"));
    }
  }

  private Node saveLink() {
    return link("voteSave", TEXTS.get("vote.save"), files.saveVotes());
  }

  private Node compared(String key, String value, String more, String style) {
    var box = new VBox(quiet(key), label(named(value), "compared-value"));
    if (!more.isEmpty()) {
      box.getChildren().add(label(more, "quiet"));
    }
    box.getStyleClass().addAll("compared", style);
    return box;
  }

  private void ask(ObservableList<Node> parts, Task.Question question) {
    var form =
        new AnswerForm(
            question,
            lessons.cluster(),
            option -> PageParts.unbroken(lessons.text(option.text())),
            lessons.answer().draftProperty());
    var answers = form.build();
    if (answers.lookup(".answer-number") instanceof TextField number) {
      number.setOnAction(event -> lessons.commit());
      lessons.boxes().askedText().ifPresent(number.textProperty()::bindBidirectional);
    }
    parts.add(answers);
    if (lessons.boxes().askedText().isPresent()) {
      parts.add(quiet("ask.boxes"));
    } else if (question.form() != Page.Form.CHOICE) {
      parts.add(instructions(question.form()));
    }
    if (playing.progress().isReview()) {
      return; // it is not put to a class, and only its result is handed in
    }
    if (isForTeacher()) {
      parts.add(reason());
    }
    if (VoteOptions.isVotable(question)) {
      parts.add(link("classVote", TEXTS.get("vote.start"), lessons::askClass));
    }
  }

  /// Only a teacher reads a reason. A student who takes the course alone has no seed or name.
  private boolean isForTeacher() {
    return !isInCourse() || lessons.handIn().isNamed();
  }

  private boolean isInCourse() {
    return Course.LESSONS.contains(lessons.key().orElse(playing.lesson().id()));
  }

  private Node reason() {
    var reason = new TextField();
    reason.setId("lessonReason");
    reason.setPromptText(TEXTS.get("reason"));
    reason.textProperty().bindBidirectional(lessons.answer().reasonProperty());
    return reason;
  }

  private String named(String text) {
    return lessons.cluster().names().in(text);
  }

  private Label instructions(Page.Form form) {
    var label = quiet("ask." + form.name().toLowerCase(Locale.ROOT));
    var usual = named(label.getText());
    var end = lessons.answer().firstEndProperty();
    label
        .textProperty()
        .bind(
            Bindings.createStringBinding(
                () -> end.get().isEmpty() ? usual : named(TEXTS.get("ask.link.end", end.get())),
                end));
    return label;
  }

  /// Creates a label that follows `text`, and is hidden while that is empty.
  private static Label live(String id, String style, ObservableValue<String> text) {
    var label = label("", style);
    label.setId(id);
    label.textProperty().bind(text.map(PageParts::unbroken));
    label.textProperty().subscribe(now -> Visibility.set(label, !now.isEmpty()));
    return label;
  }

  /// Creates the footer. Its last row has the same place on every page.
  Region footer() {
    var back = button("lessonBack", TEXTS.get("back"), files.back());
    var progress = playing.progress();
    back.setDisable(progress.askedBefore(progress.shownPage()) < 0 && phase() != Phase.TURN);
    var forward = isSummary() ? proceed() : isAsking() ? submit() : next();
    HBox.setHgrow(forward, Priority.ALWAYS);
    if (forward.getText().length() > MAX_BUTTON_CHARACTERS) {
      forward.getStyleClass().add("long");
    }
    var turning = FormControls.row("page-turning", back, forward);
    var footer = FormControls.column("lesson-footer", turning);
    if (isSummary()) {
      footer.getChildren().addFirst(label(study.describeNext(), "next-thing"));
      var save =
          isInCourse()
              ? new HandInView("handIn", "study.save", lessons.handIn(), files.saveProgress())
              : new HandInView("handIn", "hand_in", lessons.handIn(), files.saveAnswers());
      footer.getChildren().addFirst(save);
    }
    footer.setMinHeight(Region.USE_PREF_SIZE);
    return footer;
  }

  /// Whether the page is waiting for an individual answer rather than a class vote.
  private boolean isAsking() {
    return phase() == Phase.ASKING && !vote().hasStarted();
  }

  private Button proceed() {
    var button = wide("lessonContinue", Study.continueText(), study::proceed);
    FormControls.ignoreSecondClick(button);
    return button;
  }

  private Button submit() {
    var submit = wide("lessonCommit", TEXTS.get("commit"), lessons::commit);
    submit.disableProperty().bind(lessons.answer().draftProperty().isNull());
    FormControls.ignoreSecondClick(submit); // it replaces Next under the pointer
    return submit;
  }

  private Button next() {
    var next = wide("lessonNext", TEXTS.get("next"), lessons::next);
    if (phase() == Phase.ASKING && vote().hasStarted()) {
      next.setText(TEXTS.get("vote.step." + vote().next().name().toLowerCase(Locale.ROOT)));
    } else if (!playing.progress().hasNext()) {
      next.disableProperty()
          .bind(lessons.offersRoundProperty().or(lessons.stepCaption().hasNextProperty()).not());
    }
    return next;
  }

  private Label quiet(String key) {
    return label(TEXTS.get(key), "quiet");
  }
}
