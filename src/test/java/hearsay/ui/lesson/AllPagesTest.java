package hearsay.ui.lesson;

import static hearsay.ui.OnFx.onFx;
import static hearsay.ui.OnFx.until;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Language;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.OnFx;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.format.CurrentLanguage;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.LabWindow;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testfx.framework.junit5.ApplicationExtension;
import org.testfx.framework.junit5.Start;

/// Every page of every lesson, with all that it can say, in every language.
@ExtendWith(ApplicationExtension.class)
@Tag("long")
class AllPagesTest {
  private LabWindow window;

  @Start
  void start(Stage stage) throws Exception {
    window =
        new LabWindow(
            stage, new LabViewModel(Cluster.start(ClusterSettings.of(6)), LabSettings.DEFAULT));
    stage.setX(0);
    stage.setY(0);
    window.show(800, 600);
  }

  @AfterEach
  void close() {
    speak(Locale.ENGLISH);
    onFx(() -> {
      window.close();
      return true;
    });
    OnFx.close(window.viewModel());
  }

  /// The smallest window, and a usual projector, which shrinks with all that is in it.
  @ParameterizedTest
  @CsvSource({"800, 600, false", "1000, 625, true"})
  @Sweep.Sample(every = 2)
  void showsAllItsWordsAndKeepsItsButtonsInTheWindow(int width, int height, boolean isProjector) {
    var lessons = window.viewModel().lessons();
    onFx(() -> {
      window.viewModel().appearance().projectorProperty().set(isProjector);
      window.stage().setX(0);
      window.stage().setY(0);
      window.stage().setWidth(width);
      window.stage().setHeight(height);
      lessons.choose();
      return true;
    });
    until(() ->
        window.stage().getScene().getHeight() == height
            && !lessons.contents().lessonsProperty().get().isEmpty());

    for (var language : Language.ALL) {
      speak(language);
      // The sample has each lesson in one language.
      var all = new ArrayList<>(lessons.contents().lessonsProperty().get());
      Collections.rotate(all, Language.ALL.indexOf(language));
      for (var lesson : Sweep.every(Language.ALL.size(), all)) {
        assertThat(onFx(() -> problems(lesson))).as("%s: %s", language, lesson.id()).isEmpty();
      }
    }
  }

  private static void speak(Locale language) {
    onFx(() -> {
      CurrentLanguage.set(language);
      return true;
    });
  }

  private List<String> problems(Lesson lesson) {
    var pane = (LessonPane) window.stage().getScene().lookup("#lessonPane");
    var problems = new ArrayList<String>();
    views(lesson)
        .forEach(view -> {
          pane.show(view);
          pane.getScene().getRoot().applyCss();
          pane.getScene().getRoot().layout();
          var page = view.progress().shownPage() + 1 + " " + view.progress().phase() + ": ";
          cut(pane).forEach(words -> problems.add(page + words));
          outside(pane).forEach(id -> problems.add(page + id + " is outside"));
        });
    return problems;
  }

  private static Stream<View.Playing> views(Lesson lesson) {
    var count = lesson.pages().size();
    var pages =
        IntStream.range(0, count)
            .boxed()
            .flatMap(page ->
                switch (lesson.pages().get(page).task()) {
                  case Task.Read _ -> Stream.of(view(lesson, page, Phase.READY, visit(0)));
                  case Task.Turn turn ->
                      Stream.of(view(lesson, page, Phase.TURN, visit(turn.hints().size())));
                  case Task.Question question ->
                      Stream.concat(
                          Stream.of(view(lesson, page, Phase.ASKING, visit(0))),
                          question.options().stream()
                              .map(option ->
                                  view(lesson, page, Phase.REVEALED, said(question, option))));
                });
    return Stream.concat(pages, Stream.of(view(lesson, count, Phase.FINISHED, visit(0))));
  }

  private static View.Playing view(Lesson lesson, int page, Phase phase, PageVisit visit) {
    var visits = Math.min(page + 1, lesson.pages().size());
    return new View.Playing(
        lesson,
        new Progress(page, phase, Collections.nCopies(visits, visit), false, true, List.of()));
  }

  private static PageVisit visit(int hints) {
    return new PageVisit(0, hints, false, null, null);
  }

  /// Wrongly, which has more to say.
  private static PageVisit said(Task.Question question, Page.Option option) {
    var first = new Value.Count(BigInteger.ONE);
    var key = new AnswerKey(first, Collections.nCopies(question.options().size(), false));
    var outcome = new PageVisit.Outcome(key, false, option.feedback());
    return new PageVisit(0, 0, false, new PageVisit.Answer(first, "I just know"), outcome);
  }

  /// Words that end in dots, or reach beyond the pane.
  private static List<String> cut(LessonPane pane) {
    var edges = bounds(pane);
    return pane.lookupAll(".text").stream()
        .filter(text -> text.getParent() instanceof Labeled labeled && labeled.isVisible())
        .filter(text ->
            !((Text) text).getText().equals(((Labeled) text.getParent()).getText())
                || bounds(text).getMinX() < edges.getMinX()
                || bounds(text).getMaxX() > edges.getMaxX())
        .map(text -> ((Labeled) text.getParent()).getText())
        .toList();
  }

  /// The buttons that lead on, back or out, as far as they can't be clicked.
  private static List<String> outside(LessonPane pane) {
    var scene = pane.getScene();
    return Stream.of(
            "lessonAgain",
            "lessonClose",
            "lessonCommit",
            "lessonBack",
            "lessonNext",
            "lessonContinue")
        .filter(id -> pane.lookup("#" + id) instanceof Node button && !isIn(button, scene))
        .toList();
  }

  private static boolean isIn(Node button, Scene scene) {
    var bounds = bounds(button);
    return bounds.getMinX() >= 0
        && bounds.getMinY() >= 0
        && bounds.getMaxX() <= scene.getWidth()
        && bounds.getMaxY() <= scene.getHeight();
  }

  private static Bounds bounds(Node node) {
    return node.localToScene(node.getLayoutBounds());
  }
}
