package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Phrase;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Step;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A change of the rule or of the logs keeps the scene's steps.
class SetupChangeTest {
  private static final String LECTURE =
      """
      scene: Two data centres
      rule versioned; nodes 2; manual off
      board: The highest version wins
      split West: n1 | East: n2
      n1+1; n1+1; n2+1
      ask: How many likes remain?
      heal all
      say: One like is lost.
      """;

  private final Presenter teacher;

  SetupChangeTest() throws IOException {
    teacher = new Presenter(2, Rule.VERSIONED);
  }

  @AfterEach
  void close() {
    teacher.close();
  }

  private void loseAnUpdate() {
    teacher.act(it -> it.gate().take(new Step.Isolate("n1")));
    teacher.increment("n1");
    teacher.increment("n1");
    teacher.increment("n2");
    teacher.act(it -> it.gate().take(new Step.Heal(Set.of())));
    assertThat(teacher.values()).containsExactly(2L, 2L);
  }

  private void choose(Rule rule) {
    teacher.act(it -> it.choice().askFor(rule));
  }

  private void present(int presses) {
    teacher.open(LECTURE);
    for (int i = 0; i < presses; i++) {
      teacher.next();
    }
  }

  private String captionKey() {
    return ((Phrase) teacher.lab.caption().content()).key();
  }

  private String storyText() {
    teacher.act(it -> it.editor().open());
    return teacher.model.editor().text().textProperty().get();
  }

  @Test
  void anotherRulePlaysTheSameStepsAndOneBackReturns() {
    loseAnUpdate();
    var steps = teacher.taken();

    choose(Rule.PN);
    assertThat(teacher.values()).containsExactly(3L, 3L);
    assertThat(teacher.taken()).isEqualTo(steps);
    assertThat(teacher.lab.caption().text()).containsSubsequence("PN-counter", "Versioned");

    teacher.back();
    assertThat(teacher.lab.now().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(teacher.values()).containsExactly(2L, 2L);
    assertThat(teacher.taken()).isEqualTo(steps);
  }

  @Test
  void barOffersBothRulesSideBySide() {
    loseAnUpdate();
    choose(Rule.PN);

    teacher.act(_ -> ((Caption.Run) teacher.lab.caption().action()).command().run());

    assertThat(teacher.sides())
        .extracting(it -> it.rule())
        .containsExactly(Rule.PN, Rule.VERSIONED);
    assertThat(teacher.sides())
        .extracting(it -> ((CounterState) it.node("n2").orElseThrow().state()).value().intValue())
        .containsExactly(3, 2);
  }

  @Test
  void stepsAfterTheOneShownWaitForNext() {
    loseAnUpdate();
    teacher.back();

    choose(Rule.PN);
    assertThat(teacher.values()).containsExactly(2L, 1L);

    teacher.next();
    assertThat(teacher.values()).containsExactly(3L, 3L);
  }

  @Test
  void addingLogsLeavesOneSceneWithAllSteps() {
    teacher.increment("n1");
    teacher.act(it -> it.appearance().stageProperty().set(StageView.INSIDE));
    teacher.act(it -> it.choice().askForLog(true));
    teacher.increment("n2");

    teacher.back();
    teacher.back();
    assertThat(teacher.lab.now().environment().isLogged()).as("later steps keep the logs").isTrue();
    assertThat(storyText().lines())
        .containsExactly(
            "rule versioned", "nodes 2", "log on", "manual off", "show inside", "n1+1", "n2+1");
  }

  @Test
  void storyShowsEachStepOnItsStage() {
    teacher.increment("n1");
    teacher.act(it -> it.appearance().stageProperty().set(StageView.INSIDE));
    teacher.increment("n2");

    assertThat(storyText()).endsWith("show graph\nn1+1\nshow inside\nn2+1\n");
  }

  @Test
  void nextReturnsToTheLectureFromItsLastPress() {
    present(7);
    assertThat(teacher.values()).containsExactly(2L, 2L);

    choose(Rule.PN);
    assertThat(teacher.values()).containsExactly(3L, 3L);
    assertThat(teacher.model.presentation().get().board().lines()).isEmpty();
    teacher.lab.sleep(2 * Captions.WITH_ACTION_SHOWN_NANOS);
    teacher.lab.pulse();
    assertThat(captionKey()).as("it stays until Next").isEqualTo("choice.varied");

    teacher.next();
    assertThat(teacher.lab.now().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(teacher.values()).containsExactly(2L, 2L);
    assertThat(teacher.model.timeline().script().outline().scenes()).hasSize(1);
  }

  @Test
  void openQuestionStaysUnanswered() {
    present(5);

    choose(Rule.PN);
    assertThat(teacher.values()).containsExactly(2L, 1L);
    assertThat(teacher.model.presentation().hides(Concealed.VERDICTS)).isTrue();

    teacher.next();
    assertThat(teacher.lab.now().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(teacher.values()).containsExactly(2L, 1L);
    teacher.next();
    assertThat(teacher.values()).containsExactly(2L, 2L);
  }

  @Test
  void stepsForAnotherDataTypeStartAfreshAndSayWhy() {
    loseAnUpdate();

    choose(Rule.OR_SET);

    assertThat(teacher.lab.now().rule()).isEqualTo(Rule.OR_SET);
    assertThat(teacher.taken()).isEmpty();
    assertThat(captionKey()).isEqualTo("choice.unsuited");
  }

  @Test
  void refusedStepStartsAfreshAndBackReturns() {
    teacher.open("rule pn; nodes 2; n1+1; n1>n2");
    teacher.next();
    teacher.next();

    choose(Rule.OPERATIONS.getFirst()); // it sends no states
    assertThat(teacher.taken()).isEmpty();
    assertThat(captionKey()).isEqualTo("choice.unsuited");

    teacher.back();
    assertThat(teacher.lab.now().rule()).isEqualTo(Rule.PN);
    assertThat(teacher.values()).containsExactly(1L, 1L);
  }

  @Test
  void numberOfNodesIsSetupOnlyBeforeTheFirstStep() {
    teacher.act(it -> it.choice().shape().setNodes(4));
    assertThat(teacher.values()).hasSize(4);
    assertThat(teacher.taken()).isEmpty();

    teacher.increment("n1");
    teacher.act(it -> it.choice().shape().setNodes(3));
    assertThat(teacher.taken()).isEqualTo(List.of("add 1 at n1", "leave n4"));
  }
}
