package hearsay.verify.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.TestRules;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.StoryRecorder;
import hearsay.run.StoryTiming;
import hearsay.story.Stories;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryWriter;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

class ModelOnRealNodesTest {
  private static Value shown(ClusterSnapshot snapshot, int node) {
    return switch (snapshot.node(ModelStep.nodeName(node)).orElseThrow().state()) {
      case CartState cart -> new Value.Items(cart.items());
      case CounterState counter -> new Value.Total(counter.value());
    };
  }

  private static Cluster start(Rule rule, ModelStory story) throws Exception {
    return Cluster.start(story.toStory().setup(Clusters.settings(1).withRule(rule)));
  }

  private static ModelStory storyOf(Cluster cluster) throws StoryException {
    return Stories.model(StoryWriter.of(cluster.journal(), Long.MAX_VALUE).line());
  }

  /// Plays a story on real sockets, and compares every node with the pure model after every step.
  private static void playAndCompare(Cluster cluster, ModelStory story) throws Exception {
    var real = story.toStory();
    ModelState<?> pure = ModelState.start(Subject.of(cluster.settings().rule()), story.nodes());
    for (int i = 0; i < story.steps().size(); i++) {
      new StoryTiming(List.of(cluster)).play(real.group(i));
      pure = pure.then(story.steps().get(i));
      for (int node = 1; node <= story.nodes(); node++) {
        assertThat(shown(cluster.journal().latest(), node))
            .as("n%d after step %d of %s", node, i + 1, story)
            .isEqualTo(pure.shown(node));
      }
    }
    assertThat(cluster.journal().latest().flights()).isEmpty();
    assertThat(Clusters.events(cluster, JournalEvent.LinkFaultsChanged.class)).isEmpty();
    assertThat(Clusters.events(cluster, JournalEvent.FrameLost.class)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PN, n1+1>m1 m1>n2 n2-1>m2 m2>n3, 1 0 -1",
    "PN, n1+1 n1>n2 n2-1 n2>n3, 1 0 0",
    "PN, n1+1>m1 n1+10>m2 m2>n3 m1>n3 m1>n3, 11 0 11",
    "PN, n1+1>m1 n1:restart n1+10 m1>n3 n1>n3, 10 0 11",
    "PN, n1+1>m1 n1>n3 n3:restart m1>n3 n3:restart n1>n3, 1 0 1",
    "OR_SET, n1+milk>m1 n1-milk n1>n3 m1>n3 m1>n2, [] [milk] []",
    "LWW, n1+milk@9 n1>n2 n2+eggs@4 n2>n3, [milk] [milk] [milk]",
    "LWW, n1+milk@-5 n1>n2 n1:restart n1+eggs@-5 n1>n2 n2>n3, [eggs] [eggs] [eggs]"
  })
  void storyGivesItsValuesAndIsReadBackFromTheJournal(Rule rule, String text, String values)
      throws Exception {
    var story = Stories.model(text);
    try (var cluster = start(rule, story)) {
      playAndCompare(cluster, story);

      assertThat(
              IntStream.rangeClosed(1, 3)
                  .mapToObj(node -> shown(cluster.journal().latest(), node))
                  .map(value ->
                      switch (value) {
                        case Value.Items items -> items.keywords().toString();
                        case Value.Total(var total) -> total.toString();
                      })
                  .collect(Collectors.joining(" ")))
          .isEqualTo(values);
      assertThat(storyOf(cluster)).isEqualTo(story);
    }
  }

  @ParameterizedTest
  @MethodSource("hearsay.verify.rule.ClassroomStories#all")
  void recordingOfAClassroomStoryEndsWithItsCart(Rule rule, String text, Set<Item> cart)
      throws Exception {
    var story = Stories.model(text);

    var session = Stories.record(rule, text);

    var end = session.journal().snapshotAt(session.bookmarks().getLast().position());
    assertThat(session.bookmarks()).hasSameSizeAs(story.steps());
    assertThat(List.of(shown(end, 1), shown(end, 2))).containsOnly(new Value.Items(cart));
  }

  @ParameterizedTest
  @FieldSource("hearsay.engine.crdt.Rule#BUILT_IN")
  @Tag("long")
  void randomStoryGivesTheSameStatesOnRealNodesAndInTheModel(Rule rule) throws Exception {
    for (long seed = 1; seed <= 4; seed++) {
      var story = randomStory(rule, seed);
      try (var cluster = start(rule, story)) {
        playAndCompare(cluster, story);

        var copied = Stories.model(storyOf(cluster).toString());
        var pure = ModelState.play(Subject.of(rule), copied);
        for (int node = 1; node <= story.nodes(); node++) {
          assertThat(pure.shown(node))
              .as("seed %d: %s", seed, copied)
              .isEqualTo(shown(cluster.journal().latest(), node));
        }
      }
    }
  }

  private static ModelStory randomStory(Rule rule, long seed) throws StoryException {
    var random = new Random(seed);
    ModelState<?> now = ModelState.start(Subject.of(rule), 4);
    while (now.story().steps().size() < 30) {
      int node = 1 + random.nextInt(4);
      int unused = Stories.unusedMessage(now.story());
      var step =
          switch (random.nextInt(10)) {
            case 0, 1, 2, 3 ->
                new ModelStep.Apply(
                    node,
                    randomOperation(rule, random),
                    random.nextBoolean()
                        ? OptionalLong.of(random.nextInt(-2, 4))
                        : OptionalLong.empty(),
                    random.nextBoolean() ? OptionalInt.of(unused) : OptionalInt.empty());
            case 4 -> new ModelStep.Send(node, unused);
            case 5 -> new ModelStep.Merge(1 + (node + random.nextInt(3)) % 4, node);
            case 6 -> new ModelStep.Restart(node);
            default -> new ModelStep.Deliver(1 + random.nextInt(unused), node);
          };
      now = now.allows(step) ? now.then(step) : now;
    }
    return now.story();
  }

  private static Operation randomOperation(Rule rule, Random random) {
    if (rule.type().isCounter()) {
      return Operation.of(List.of(1, 1, 10, -1, -2).get(random.nextInt(5)));
    }
    var item = List.of(Item.MILK, Item.EGGS, Item.BREAD).get(random.nextInt(3));
    return random.nextBoolean() ? new Operation.Add(item) : new Operation.Remove(item);
  }

  @ParameterizedTest
  @CsvSource({
    "n1+5 n1>n2, 2, n1+5>m1 m1>n2",
    "n1+5>m1 n2-1>m2 n1>n3, 3, m1>n3",
    "n1-2 n1>m2, 2, n1-2>m2",
    "n1+1>m1 n2>n3, 2, n2+1>m2 m2>n3"
  })
  void wholeStateIsRefusedWithTheStepToWriteInstead(String text, int position, String instead)
      throws Exception {
    var story = Stories.model(text);
    var step = story.steps().getLast().toString();
    var message = StoryException.atStep("step.state", position, step, instead).getMessage();

    story.toStory().check(Rule.PN);
    for (var rule : Rule.OPERATIONS) {
      assertThatThrownBy(() -> story.toStory().check(rule)).hasMessage(message);
      assertThatThrownBy(() -> ModelState.play(Subject.of(rule), story))
          .isInstanceOf(StoryException.class);
    }
  }

  @Test
  void customRulePlaysNamedMessagesAndRestarts() throws Exception {
    var story = Story.parse("n1+1>m1 n1:restart n1+10 m1>n2 n1>n2");

    var end =
        StoryRecorder.record(story, ClusterSettings.of(1).withRule(TestRules.counter()))
            .journal()
            .latest();

    assertThat(((CustomCounterState) end.node("n2").orElseThrow().state()).value()).isEqualTo(11);
  }

  @Test
  void storyStopsAtAStepThatTheUserHasMadeImpossible() throws Exception {
    var story = Stories.model("n1+1>m1 m1>n2");
    try (var cluster = start(Rule.PN, story)) {
      new StoryTiming(List.of(cluster)).play(story.toStory().group(0));
      cluster.manual().play(new Step.Drop("m1", "n2"));

      assertThatThrownBy(() -> new StoryTiming(List.of(cluster)).play(story.toStory().group(1)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("m1");
    }
  }
}
