package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataTypeCheckTest {
  /// `body` is a step, optionally followed by a semicolon and a further key of the lesson.
  private static LessonFile.Result read(String needs, String body) {
    var parts = (body + ";").split(";", -1);
    var text =
        "format: 1\nid: a\ntitle: A\nminutes: 1\nidea: A\nneeds: {%s}\nsteps:\n- {say: A, %s}\n%s";
    return LessonFile.read(text.formatted(needs, parts[0], parts[1].strip()), "a.yaml", 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "do: add 1 at n1",
        "do: 'together n1 +1, n2 -1'",
        "do: read at n1",
        "do: consistency majority",
        "do: visit",
        "do: amnesia on",
        "do: join 10",
        "do: start over with versioned",
        "do: start over with operations",
        "do: wait until total = 1",
        "until: value(n1) = 1",
        "highlight: n1",
        "turn: {goal: lost > 0}",
        "turn: {goal: agreed, solution: subtract 1 at n1}",
        "turn: {goal: agreed, not-enough: add 1 at n1}",
        "turn: {goal: agreed, mistakes: {when: stuck, says: A}}",
        "ask: {form: number, answer: total, reveal: {say: A}}",
        "ask: {form: order, options: [{text: A, by: total}, {text: B, by: cuts}], reveal: {say:"
            + " A}}",
        "ask: {form: choice, options: [{text: A, right: stuck}, {text: B, right: agreed}], reveal:"
            + " {say: A}}",
        "ask: {form: choice, options: [{text: A, right: settled, world: {rule: pn}}, {text: B,"
            + " right: agreed}], reveal: {say: A}}",
        "do: wait; show: entries",
        "do: wait; harm: {when: total < 0, says: A}",
        "do: wait; claims: [{id: a, says: A, holds: lost = 0}]",
        "do: wait; claims: [{id: a, says: A, holds: agreed}]\nwrong: [{log: on, fails: a}]",
        "do: wait; claims: [{id: a, says: A, holds: agreed}]\nwrong: [{do: add 1 at n1, fails: a}]"
      })
  void counterFeatureIsRefusedInACartLesson(String body) {
    assertThat(read("rule: pn", body).lesson()).isPresent();
    assertThat(read("rule: lww", body).lesson()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "do: add milk at n1",
        "do: 'together n1 +milk, n2 -eggs'",
        "do: clock n1 correct",
        "do: start over with or-set",
        "until: 'has(n1, milk)'",
        "until: siblings(n1) = 2",
        "until: clock(n1) > 0",
        "ask: {form: cart, answer: cart(n1), reveal: {say: A}}"
      })
  void cartFeatureIsRefusedInACounterLesson(String body) {
    assertThat(read("rule: lww", body).lesson()).isPresent();

    var refused = read("rule: pn", body);
    assertThat(refused.lesson()).isEmpty();
    assertThat(refused.problems())
        .filteredOn(Problem::isFatal)
        .singleElement()
        .matches(problem -> problem.place().line() == 8);
  }

  @Test
  void cartStartsWithThreeNodesAndAllowsTwelveWithoutALog() {
    assertThat(read("rule: or-set", "do: wait").lesson().orElseThrow().setup().nodes())
        .isEqualTo(3);
    assertThat(read("rule: or-set, nodes: 12", "do: wait").lesson()).isPresent();
    assertThat(read("rule: or-set, nodes: 13", "do: wait").lesson()).isEmpty();
    assertThat(read("rule: or-set, log: on", "do: wait").lesson()).isEmpty();
  }

  @Test
  void conditionOfAWaitMustNameExistingNodes() {
    assertThat(read("rule: lww", "do: wait until running(n4)").lesson()).isEmpty();
  }
}
