package hearsay.ui.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.CartNames;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.ClosedViews;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.shell.LabOnScreen;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.BorderPane;

/// Takes lessons through the controls of the lesson pane. For the test's thread.
record Student(LabOnScreen lab) {
  Lessons lessons() {
    return lab.viewModel().lessons();
  }

  View.Playing playing() {
    return (View.Playing) lab.onFx(() -> lessons().viewProperty().get());
  }

  /// Opens the lesson list, and returns a watcher of every page that the pane shows from then on.
  ClosedViews openList() {
    var pages = new ClosedViews();
    lab.run(lessons()::choose);
    press("#studyMore");
    lab.until(() -> find("#lesson-corner") != null);
    lab.run(() -> {
      pages.watch("list", find("#lesson-corner"));
      var list = ((BorderPane) find("#lessonPane")).getCenter();
      ((BorderPane) list.getParent())
          .centerProperty()
          .map(it -> it.equals(list) ? null : (ScrollPane) it.lookup(".lesson-middle"))
          .flatMap(ScrollPane::contentProperty)
          .subscribe(page -> {
            if (page != null) {
              pages.watch(describe(lessons().viewProperty().get()), page);
            }
          });
    });
    return pages;
  }

  /// Returns the selector of a lesson's button in the course panel.
  static String entry(String id) {
    return Course.ofLesson(id).map(topic -> "#try-" + topic.id()).orElse("#lesson-" + id);
  }

  private static String describe(View view) {
    return view instanceof View.Playing(var lesson, var progress)
        ? lesson.id() + " page " + (progress.shownPage() + 1) + " " + progress.phase()
        : view.getClass().getSimpleName();
  }

  Node find(String selector) {
    return lab.stage().getScene().lookup(selector);
  }

  void until(Predicate<Progress> condition) {
    lab.until(() ->
        lessons().viewProperty().get() instanceof View.Playing(_, var progress)
            && condition.test(progress));
  }

  /// Presses a button once it is shown and enabled.
  void press(String selector) {
    lab.until(() -> tryPress(selector));
  }

  /// Presses a button if it is shown and enabled. JavaFX thread only.
  boolean tryPress(String selector) {
    if (find(selector) instanceof ButtonBase button
        && Visibility.isShowing(button)
        && !button.isDisabled()) {
      button.fire();
      return true;
    }
    return false;
  }

  /// Presses *Next* until the page turns. The button is ignored briefly after an answer appears.
  void turnPage() {
    int page = playing().progress().shownPage();
    lab.until(() ->
        tryPress("#lessonNext")
            && lessons().viewProperty().get() instanceof View.Playing(_, var now)
            && now.shownPage() > page);
  }

  /// Enters an answer in the open question's form, submits it and waits for the outcome.
  void answer(Value answer) {
    until(now -> now.phase() == Phase.ASKING);
    var view = playing();
    var form = ((Question) view.lesson().pages().get(view.progress().shownPage()).task()).form();
    boolean isTyped = form == Page.Form.NUMBER || form == Page.Form.VECTOR;
    if (isTyped) {
      lab.until(() -> find(".answer-number").equals(lab.stage().getScene().getFocusOwner()));
      lab.robot().targetWindow(lab.stage()).write(answer.text(), 0);
    } else {
      lab.run(() -> select(answer));
    }
    assertThat(lab.onFx(() -> lessons().answer().draftProperty().get()))
        .as("the answer that the form of %s accepted", describe(view))
        .isEqualTo(answer);
    if (isTyped) {
      lab.robot().type(KeyCode.ENTER);
    } else {
      press("#lessonCommit");
    }
    until(now -> now.phase() == Phase.REVEALED);
  }

  private void select(Value answer) {
    if (answer instanceof Value.Cart(var items) && !items.isEmpty()) {
      items.forEach(item -> toggle(button -> button.getText().equals(CartNames.item(item))));
    } else {
      toggle(button ->
          button.getUserData() == null
              ? button.getText().equals(answer.label())
              : button.getUserData().equals(answer));
    }
  }

  private void toggle(Predicate<ToggleButton> isWanted) {
    find(".answers").lookupAll(".toggle-button").stream()
        .map(ToggleButton.class::cast)
        .filter(isWanted)
        .findFirst()
        .orElseThrow()
        .fire();
  }
}
