package hearsay.ui.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.spacetime.EventLabels;
import hearsay.story.Story;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Exercise;
import hearsay.teach.practice.Handout;
import hearsay.teach.practice.PracticeTopic;
import hearsay.teach.practice.Problem;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Practice;
import hearsay.ui.model.selection.Measure;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PracticePlaybackTest {
  private final PulsedLab lab;
  private final LabViewModel model;
  private final Practice practice;

  PracticePlaybackTest() throws IOException {
    lab = new PulsedLab();
    model = lab.model();
    practice = model.study().practice();
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private int taken() {
    lab.pulse();
    return model.steps().listProperty().get().taken();
  }

  private void watchMistake(Handout handout, int wrong) {
    practice.open(handout);
    var typed = practice.attemptProperty().get().boxes();
    var answers = handout.exercise().boxes().stream().map(Exercise.Box::answer).toList();
    for (int box = 0; box < wrong; box++) {
      typed.textProperty(box).set(answers.get(box).label());
    }
    Value other =
        answers.stream().filter(it -> !it.equals(answers.get(wrong))).findFirst().orElseThrow();
    typed.textProperty(wrong).set(other.label());
    practice.check();
    practice.watch();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void diagramEndsWithTheEventOfTheMistake(PracticeTopic topic) throws IOException {
    var handout = Handout.of(Problem.of(topic, Difficulty.MEDIUM, "1"));
    var boxes = handout.exercise().boxes();
    for (int wrong = 0; wrong < boxes.size(); wrong++) {
      watchMistake(handout, wrong);
      lab.pulse();
      var shown =
          Exercise.of(model.timeline().journal(), lab.now().position(), topic.labels())
              .orElseThrow();
      assertThat(shown.boxes()).hasSize(wrong + 1);
      assertThat(shown.boxes().getLast().answer()).isEqualTo(boxes.get(wrong).answer());
    }
  }

  @Test
  void aWrongPairOpensWithItsTwoEventsCompared() throws Exception {
    practice.open(Handout.of("mine", Story.parse("rule pn; n1>m1 n2=b"), EventLabels.VECTOR));
    var answers = List.of("1 0", "0 1", "before");
    for (int i = 0; i < answers.size(); i++) {
      practice.attemptProperty().get().boxes().textProperty(i).set(answers.get(i));
    }
    practice.check();
    practice.watch();

    assertThat(taken()).isEqualTo(2);
    assertThat(model.selection().measureProperty().get())
        .isInstanceOfSatisfying(
            Measure.Between.class, it -> assertThat(it.distance().toNode()).isEqualTo("n2"));
  }

  @Test
  void backAndNextWorkFromTheMistakeInATeachersStory() throws Exception {
    var story = Story.parse("rule pn; n1+1; n1>n2; n2+1; n2>n1");
    watchMistake(Handout.of("mine", story, EventLabels.LAMPORT), 3);
    assertThat(taken()).isEqualTo(3);
    model.steps().back();
    assertThat(taken()).isEqualTo(2);
    model.steps().next();
    model.steps().next();
    assertThat(taken()).isEqualTo(4);
    model.run().startOver();
    assertThat(taken()).isZero();
    assertThat(model.steps().listProperty().get().steps()).hasSize(4);
  }

  @Test
  void withoutAMistakeItStartsAtTheBeginningAndLeadsBackToTheList() throws IOException {
    model.lessons().choose();
    practice.open(Handout.of(Problem.of(PracticeTopic.LAMPORT, Difficulty.EASY, "1")));
    practice.check();
    practice.watch();
    assertThat(taken()).isZero();
    model.recordings().close();
    lab.pulse();
    assertThat(model.modes().get().isSolving()).isTrue();
    practice.close();
    assertThat(model.lessons().viewProperty().get()).isInstanceOf(Lessons.View.Choice.class);
  }
}
