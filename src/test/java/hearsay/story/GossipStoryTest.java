package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.run.StoryRecorder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GossipStoryTest {
  private static Journal play(String text) throws Exception {
    return StoryRecorder.record(Story.parse(text), ClusterSettings.of(1).withHost(new MemoryHost()))
        .journal();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GOSSIP PUSH | push
          Gossip Push–Pull. | push-pull
          gossip push pull fan-out 3 | push-pull fanout 3
          gossip pushpull fan out 16 | push-pull fanout 16
          gossip push, stop after 2 rounds, fanout 4 | push fanout 4 stop after 2
          gossip push stop-after 1 | push stop after 1
          gossip tree | tree
          """)
  void readsTheStyleAsSetupAndAsAStep(String typed, String mode) throws Exception {
    var story = Story.parse(typed + "; nodes 3; round; " + typed);

    assertThat(story.opening().gossipMode()).hasToString(mode);
    assertThat(story.lastSteps()).containsExactly("round everywhere", "gossip " + mode);
  }

  @Test
  void gossipStillNamesAProcessOrAnEvent() throws Exception {
    var story =
        Story.parse(
            "names Gossip Push; gossip=round; Push >\n"
                + "gossip push+1=gossip; gossip push; Gossip + 1");

    assertThat(story.lastSteps())
        .containsExactly("n1=round", "n2>n1", "n2+1=gossip", "gossip push", "n1+1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes 100; manual on; gossip pull",
        "gossip push; n100+1; crash n100",
        "nodes 5; n1+1; gossip push; join 95",
        "manual off; join 99; gossip push",
        "gossip push; nodes 13; leave n13; gossip tree",
        "n1+1>m1 m1>n2; gossip push"
      })
  void acceptsWhatRoundsAllow(String text) throws Exception {
    Story.parse(text).check(Rule.PN);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PN | gossip push fanout 17 | 16
          PN | gossip push stop after 0 | 100
          PN | gossip pull stop after 1 | ‘gossip pull stop after 1’
          PN | gossip tree fanout 2 | ‘gossip tree fanout 2’
          PN | gossip push fanout 1 fanout 2 | ‘gossip push fanout 1 fanout 2’
          PN | gossip push; nodes 101 | 100
          PN | gossip push; nodes 100; join | ‘join’
          PN | nodes 13; n1+1; gossip push | 12
          PN | join 20; gossip push | ‘join 20’
          PN | manual off; join 20; n1+1; gossip push | ‘join 20’
          PN | gossip push; manual off; n13+1; gossip tree | ‘gossip tree’
          PN | gossip push; consistency majority | ‘gossip push’
          PN | gossip push; n1+1; consistency majority | ‘consistency majority’
          PN | bug sums; n1+1; gossip pull | ‘gossip pull’
          PN | gossip push; n1+1>m1 | ‘n1+1>m1’
          PN | gossip push; round at n1 | ‘round at n1’
          PN | gossip push; manual off; hold n1->n2 | ‘hold n1->n2’
          PN | n1+1>m1; keep m1 to n2; gossip push | ‘gossip push’
          PN | gossip push; start over with lww | ‘start over with lww’
          PN | gossip push stop after 1; start over with versioned | ‘start over with versioned’
          VERSIONED | gossip push stop after 1 | ‘gossip push stop after 1’
          OPERATIONS_CAUSAL | n1+1; gossip pull | ‘gossip pull’
          """)
  void refusesBeforePlaying(Rule rule, String text, String named) {
    assertThatThrownBy(() -> Story.parse(text).check(rule))
        .isInstanceOf(StoryException.class)
        .hasMessageContaining(named);
  }

  @Test
  void aLaterSceneKeepsTheGossipAndTheSize() throws Exception {
    var end =
        play("consistency majority; start over with versioned; gossip pull; join 13; start over")
            .latest();

    assertThat(end.rounds().mode()).hasToString("pull");
    assertThat(end.nodes()).hasSize(14);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          manual off; join 13; gossip pull; manual on; n1+1; round | nodes 14; seed 1; gossip pull; n1+1; round
          gossip pull; nodes 3; leave n2; n1+1 | nodes 3; seed 1; gossip pull; leave n2; n1+1
          n1+1 n1>n2; gossip push; round | seed 1; n1+1 n1>n2; gossip push; round
          """)
  void aCopyStatesItsSeed(String played, String copied) throws Exception {
    var journal = play(played);

    assertThat(StoryWriter.of(journal, journal.end()).line()).isEqualTo("rule pn; " + copied);
  }

  @Test
  @Tag("long")
  void saysWhenTheRoundsRunOut() throws Exception {
    var text = "nodes 2; gossip pull; manual off; lose 99.99 % everywhere; n1+1";

    assertThatThrownBy(() -> play(text)).hasMessage(Story.parse(text).outOfRounds(1).getMessage());
  }
}
