package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.story.Stories;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Stories with named messages, times and restarts.
class StoryNetworkTest {
  private static ModelState<?> play(Rule rule, String story) throws StoryException {
    return ModelState.play(Subject.of(rule), Stories.model(story));
  }

  private static List<String> texts(IntFunction<Value> ofNode) {
    return IntStream.rangeClosed(1, 3)
        .mapToObj(ofNode)
        .map(it -> it.equals(new Value.Items(Set.of())) ? "empty" : it.text())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PN        | n1+1>m1 m1>n2 n2-1>m2 m2>n3                | 1 0 -1           |
          PN        | n1+1 n1>n2 n2-1 n2>n3                      | 1 0 0            |
          PN        | n1+1>m1 n1+10>m2 m2>n3 m1>n3 m1>n3         | 11 0 11          |
          PN        | n1+1>m1 n1:restart n1+10 m1>n3 n1>n3       | 10 0 11          |
          OR_SET    | n1+milk>m1 n1-milk n1>n3 m1>n3 m1>n2       | empty milk empty |
          LWW       | n1+milk@9 n1>n2 n2+eggs@4 n2>n3            | milk milk milk   | milk eggs,milk eggs,milk
          PN        | n1+1 n1>n2 n2-1 n2>m1 n2+5 m1>n3           | 1 5 0            |
          PN        | n1+1 n1>n2 n1:restart n2>n1 n1+10>m1 m1>n3 | 11 1 10          |
          VERSIONED | n1+1>m1 m1>n2 n2+1>m2 m2>n3                | 1 2 2            |
          OR_SET    | n1+milk>m1 n1:restart n1+milk n1-milk m1>n3 n1>n3 | empty empty milk |
          LWW       | n1>m1 n1+milk n2+eggs@1 n2>n3 n1>n3        | milk eggs milk   | milk eggs eggs,milk
          LWW       | n1>m1 n1+milk n2+eggs@3 n2>n3 n1>n3        | milk eggs eggs   | milk eggs eggs,milk
          """)
  void nodesShowWhatReachedThem(Rule rule, String story, String shown, String expected)
      throws StoryException {
    var end = play(rule, story);

    assertThat(String.join(" ", texts(end::shown))).isEqualTo(shown);
    assertThat(String.join(" ", texts(end::expected)).replace(", ", ","))
        .isEqualTo(expected == null ? shown : expected);
  }

  @Test
  void onlyReplicasThatWriteAreNumbered() throws StoryException {
    var subject = CounterRules.pn();
    var story = Stories.model("n1:restart n1+1 n1>n2 n1:restart n1:restart n1+2 n1>n2");

    assertThat(subject.text(ModelState.play(subject, story).state(2)))
        .isEqualTo("3 (n1 +1 -0, n1#2 +2 -0)");
  }

  @Test
  void stepLeavesTheEarlierSituationAsItWas() throws StoryException {
    var before = play(Rule.PN, "n2+1");
    var delivery = new ModelStep.Deliver(1, 1);

    var after = before.then(new ModelStep.Send(2, 1)).then(delivery);

    assertThat(after.story()).hasToString("n2+1 n2>m1 m1>n1");
    assertThat(after.shown(1).text()).isEqualTo("1");
    assertThatThrownBy(() -> before.then(delivery))
        .hasMessage(Texts.of(Refusal.class).get("step.impossible", 2, "m1>n1"));
  }

  @Test
  void keyIgnoresTheOrderOfIndependentStepsButNotWhatMessagesCarry() throws StoryException {
    var key = play(Rule.PN, "n1+1 n1>m1 n2+1").key(state -> state);

    assertThat(play(Rule.PN, "n2+1 n1+1 n1>m1").key(state -> state)).isEqualTo(key);
    assertThat(play(Rule.PN, "n1>m1 n1+1 n2+1").key(state -> state)).isNotEqualTo(key);
  }

  @ParameterizedTest
  @CsvSource({"PN, 1", "PN, 2", "OR_SET, 1", "OR_SET, 2"})
  @Tag("long")
  void correctRuleShowsWhatIsExpectedThroughoutTheLargestStory(Rule rule, long seed)
      throws StoryException {
    var random = new SplittableRandom(seed);
    var subject = Subject.of(rule);
    ModelState<?> now = ModelState.start(subject, Story.MAX_NODES);
    while (now.story().steps().size() < Story.MAX_STEPS) {
      var step = randomStep(subject.meaning(), Stories.unusedMessage(now.story()), random);
      if (now.allows(step)) {
        now = now.then(step);
        assertThat(now.shown(step.node()))
            .as("seed %d: %s", seed, now.story())
            .isEqualTo(now.expected(step.node()));
      }
    }
    assertThat(Stories.model(now.story().toString())).isEqualTo(now.story());
  }

  private static ModelStep randomStep(Meaning meaning, int unused, RandomGenerator random) {
    int node = 1 + random.nextInt(Story.MAX_NODES);
    var operations = meaning.operations();
    return switch (random.nextInt(10)) {
      case 0 -> new ModelStep.Restart(node);
      case 1 -> new ModelStep.Send(node, unused);
      case 2 -> new ModelStep.Merge(node % Story.MAX_NODES + 1, node);
      case 3, 4, 5 ->
          new ModelStep.Apply(
              node,
              operations.get(random.nextInt(operations.size())),
              OptionalLong.of(random.nextInt(-9, 9)),
              OptionalInt.of(unused));
      default -> new ModelStep.Deliver(1 + random.nextInt(unused), node);
    };
  }
}
