package hearsay.teach.practice;

import static hearsay.teach.practice.MarkingTest.exercise;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.spacetime.EventLabels;
import hearsay.run.StoryRecorder;
import hearsay.story.Story;
import hearsay.teach.lesson.expression.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that a teacher's story is printed with all the rules that decide its answers, or refused.
@Tag("long")
class PrintedRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pn; n1+5 n1>n2 n1-2 n1>n2                  | STATE   | 3      | merge_pn merge_all
          pn; n1+5 n1>n2 n2+1>m7 m7>n3               | STATE   | 1      | merge merge_own merge_other
          pn; n1+5 n1-2 n1>n2                        | VERSION | (2, 0) | counter_version merge_all
          pn; n1+5 n1>n2 n1:restart n1+1 n2>n1       | STATE   | 6      | merge merge_all restart_state restart_entry
          pn; log on; n1+5 n1:restart n1+1           | STATE   | 6      | merge merge_all restart_log
          pn; n1+5; crash n1; restart n1; n1+1       | LAMPORT | 2      | lamport events restart_clock
          pn; n1+5>m1 m1>n2                          | VECTOR  | (1, 1) | vector events one_event
          pn; nodes 3; consistency write 3 read 2; n1+1; read at n1; m2>n2 m3>n1; read at n3; m5>n2 m6>n3 | STATE | 0 | merge merge_quorum merge_other
          versioned; n1+3 n2+1 n2+1 n2-1 n1>n2       | STATE   | 1      | versioned
          lww; n1+milk@20 n2+eggs@10 n1>n2           | STATE   | milk   | lww
          lww; n1+milk@5 n2+eggs@5 n2>n1             | STATE   | eggs   | lww equal_times
          lww; clock n1 5 min fast; n1+milk n2+eggs n1>n2 | STATE | milk | lww
          siblings; n1+milk n1>n2 n1-milk n2+milk n2>n1 | STATE | milk  | siblings
          or-set; n1+milk n1>n2 n1:restart n1+eggs n1>n2 | VERSION | (2, 0) | version-vectors restart_state restart_entry restart_sum
          operations arrival; n1+4>m1 m1>n2 m1>n2    | STATE   | 8      | delivered_value buffer arrival
          operations fifo; n1+4>m1 m1>n2 m1>n2       | VERSION | (1, 0) | buffer fifo duplicates
          operations causal; n1+4>m1 n1-1>m2 m2>n2 m1>n2 | STATE | 3    | delivered_value buffer causal
          """)
  void rulesFollowFromTheStory(String story, EventLabels labels, String lastAnswer, String keys)
      throws Exception {
    assertRules(exercise("rule " + story, labels), lastAnswer, keys);
  }

  /// In memory, because on real sockets the update can come before the first connection. Its
  /// message then leaves later, which is another figure with other rules.
  @Test
  void gossipThatLeavesFromAnUpdateCarriesOnlyTheOwnEntry() throws Exception {
    var story = Story.parse("rule pn; nodes 3; topology line; manual off; n1+2");
    var journal =
        StoryRecorder.record(story, ClusterSettings.of(1).withHost(new MemoryHost(1))).journal();

    var exercise = Exercise.of(journal, journal.end(), EventLabels.STATE).orElseThrow();

    assertRules(exercise, "2", "merge merge_own merge_other");
    assertThat(exercise.answersByRules().orElseThrow())
        .isEqualTo(exercise.boxes().stream().map(it -> it.answer()).toList());
  }

  private static void assertRules(Exercise exercise, String lastAnswer, String keys) {
    assertThat(exercise.boxes().getLast().answer().label()).isEqualTo(lastAnswer);
    assertThat(exercise.rules())
        .isEqualTo(
            Stream.of(keys.split(" ", -1))
                .map(key -> Texts.of(Solver.class).get("rules." + key))
                .collect(Collectors.joining(" ")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pn; bug sums; n1+5 n2+1 n1>n2                        | STATE   | bug sums
          pn; amnesia on; n1+5 n1>n2 n1:restart n1+1 n1>n2     | STATE   | amnesia on
          versioned; n1+1 n1>n2                                | VERSION | --labels state
          """)
  void storyThatTheRulesDoNotSolveIsRefusedWithTheCause(
      String story, EventLabels labels, String cause) throws Exception {
    assertThatThrownBy(() -> exercise("rule " + story, labels))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(cause);
    assertThat(exercise("rule " + story, EventLabels.VECTOR).boxes()).isNotEmpty();
  }

  static List<Rule> rules() {
    return Rule.BUILT_IN;
  }

  @ParameterizedTest
  @MethodSource("rules")
  void rulesSolveRandomStoriesAndEveryMistakeIsFound(Rule rule) throws Exception {
    for (int seed = 0; seed < 15; seed++) {
      var story = story(rule, new Random(seed));
      var journal = Handout.of(story, Story.parse(story), EventLabels.VECTOR).recording().journal();
      for (var labels : List.of(EventLabels.LAMPORT, EventLabels.VERSION, EventLabels.STATE)) {
        if (rule != Rule.VERSIONED || labels != EventLabels.VERSION) {
          assertIsSolvable(
              Exercise.of(journal, journal.end(), labels).orElseThrow(), labels + " of " + story);
        }
      }
    }
  }

  private static void assertIsSolvable(Exercise exercise, String where) {
    var answers = exercise.boxes().stream().map(Exercise.Box::answer).toList();
    assertThat(exercise.answersByRules()).as(where).contains(answers);
    assertThat(exercise.rules()).isNotEmpty();
    for (int box = 1; box < answers.size(); box++) {
      var typed = new ArrayList<>(answers);
      typed.set(box, answers.get(box - 1));
      assertThat(exercise.check(typed.stream().map(Value::text).toList()).box())
          .as(where)
          .isEqualTo(typed.equals(answers) ? -1 : box);
    }
  }

  private static String story(Rule rule, Random random) {
    var story = new StringJoiner("; ").add("rule " + rule.notation()).add("nodes 3");
    if (rule.supportsLog() && random.nextInt(3) == 0) {
      story.add("log on");
    }
    var senders = new ArrayList<Integer>();
    for (int step = 0; step < 16; step++) {
      int node = 1 + random.nextInt(3);
      int kind = random.nextInt(senders.isEmpty() ? 5 : 11);
      if (kind == 0) {
        story.add("n" + node + (random.nextBoolean() ? ":restart" : "=e" + step));
      } else if (kind < 5) {
        senders.add(node);
        var update = kind == 1 && rule.sendsStates() ? "" : update(rule, node, random);
        story.add("n" + node + update + ">m" + senders.size());
      } else {
        int message = random.nextInt(senders.size());
        story.add(
            "m" + (message + 1) + ">n" + (1 + (senders.get(message) + random.nextInt(2)) % 3));
      }
    }
    return story.toString();
  }

  /// Some rules can take away only what is there, so a remove or a decrement follows its opposite.
  private static String update(Rule rule, int node, Random random) {
    var what =
        rule.type().isCounter()
            ? "" + (1 + random.nextInt(9))
            : random.nextBoolean() ? "milk" : "eggs";
    if (rule.usesClocks()) {
      return "+" + what + "@" + random.nextInt(5);
    }
    return "+" + what + (random.nextInt(3) == 0 ? " n" + node + "-" + what : "");
  }
}
