package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.Clusters;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.Host;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Step;
import hearsay.journal.steps.StepLog;
import hearsay.story.Story;
import hearsay.story.StoryException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DiscoveryStoryTest {
  private static ClusterSettings on(Host host) {
    return Clusters.settings(1).withRule(Rule.VERSIONED).withHost(host);
  }

  private static Journal play(String story, ClusterSettings base) throws Exception {
    return StoryRecorder.record(Story.parse(story), base).journal();
  }

  @ParameterizedTest
  @CsvSource({
    "true, '', 0",
    "false, '', 0",
    "true, ; restart discovery, 1",
    "false, ; restart discovery, 1"
  })
  void aNewcomerCatchesUpOnlyWithTheServer(boolean isTcp, String rest, int value) throws Exception {
    var story = "nodes 2; manual off; n1+1; crash discovery; join" + rest;

    var end = play(story, on(isTcp ? Host.SYSTEM : new MemoryHost())).latest();

    assertThat(end.running())
        .map(node -> node.state().asCounter().value().intValue())
        .containsExactly(1, 1, value);
  }

  @Test
  void aRestartedNodeHasRegisteredWhenItsStepEnds() throws Exception {
    var story = "nodes 2; show inside; crash n2; crash discovery; restart discovery; restart n2";

    var end = play(story, on(new MemoryHost())).latest();

    assertThat(end.environment().discovery().registeredNodes()).containsOnly("n1", "n2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes 2; show inside; n1+1",
        "nodes 2; n1+1; crash discovery",
        "nodes 2; show inside; n1+1; start over; n1+1"
      })
  void theNodesAreRegisteredBeforeTheFirstStep(String story) throws Exception {
    var journal = play(story, on(new MemoryHost()));

    var start = journal.snapshotAt(StepLog.of(journal).getFirst().begin());
    assertThat(start.environment().discovery().registeredNodes()).containsOnly("n1", "n2");
  }

  @Test
  void otherStoriesAndRulesHaveNoServer() throws Exception {
    var base = on(new MemoryHost());

    assertThat(play("nodes 2; n1+1; join", base).latest().environment().discovery()).isNull();
    assertThat(
            play("show inside; n1+milk", base.withRule(Rule.LWW))
                .latest()
                .environment()
                .discovery())
        .isNull();
  }

  @Test
  void aRuleWithoutDiscoveryRefusesTheStep() throws Exception {
    var story = Story.parse("nodes 2; crash discovery");

    assertThatThrownBy(() -> story.check(Rule.LWW)).isInstanceOf(StoryException.class);
  }

  @Test
  void aProcessCalledDiscoveryKeepsItsSteps() throws Exception {
    var story = Story.parse("names Client Discovery; crash discovery; restart Discovery");

    assertThat(story.entries())
        .map(Story.Entry::command)
        .containsExactly(new Step.Crash("n2"), new Step.Restart("n2"));
  }
}
