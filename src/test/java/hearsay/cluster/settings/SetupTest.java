package hearsay.cluster.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.rule.TestRules;
import hearsay.journal.CustomJournal;
import hearsay.journal.Journal;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.GossipSettings;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Stories;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The setup of a moment, and that of a story.
class SetupTest {
  private static final ClusterSettings OWN =
      new ClusterSettings(40, Rule.VERSIONED, Topology.STAR, 1_000, 7)
          .withDiscovery(new DiscoveryChoice.Embedded(0))
          .withGossip(new GossipSettings(2, 500, 1));

  private static ClusterSnapshot endOf(String story) throws Exception {
    return Stories.record(Rule.PN, story).journal().latest();
  }

  @Test
  void emptySnapshotChangesNothing() {
    assertThat(OWN.at(ClusterSnapshot.EMPTY)).isSameAs(OWN);
  }

  @Test
  void momentIncludesWhatStepsChanged() throws Exception {
    var moment = endOf("names P Q; log on; join; crash Q; topology ring; consistency majority");

    assertThat(OWN.at(moment))
        .isEqualTo(
            OWN.withRule(Rule.PN)
                .withNodes(3)
                .withTopology(Topology.RING)
                .withLog(true)
                .withConsistency(Consistency.MAJORITY)
                .withManual(true)
                .withNames(List.of("P", "Q"))
                .withGossip(GossipSettings.DEFAULT));
  }

  @ParameterizedTest
  @CsvSource({
    "amnesia on, AMNESIA",
    "bug amnesia; amnesia off, NONE",
    "bug sums; amnesia on, SUMS"
  })
  void amnesiaIsTheBugUnlessThereIsAnother(String story, InjectedBug bug) throws Exception {
    assertThat(OWN.at(endOf(story)).bug()).isEqualTo(bug);
  }

  @Test
  void momentThatNoClusterCouldHaveGivesValidSettings() {
    var journal = new Journal(() -> 0, Journal.DEFAULT_CAPACITY);
    journal.append(
        new JournalEvent.ClusterStarted(
            Rule.LWW, "torus", 0, 1, true, InjectedBug.SUMS, null, null, null));

    assertThat(OWN.at(journal.latest()))
        .isEqualTo(new ClusterSettings(Rule.LWW.maxNodes(), Rule.LWW, Topology.STAR, 1_000, 7));
  }

  @Test
  void momentOfACustomRuleKeepsTheRuleOfTheSettings() {
    var moment = CustomJournal.sample(Rule.CUSTOM_COUNTER).snapshot();
    var code = TestRules.counter();

    assertThat(OWN.at(moment).rule()).isEqualTo(Rule.VERSIONED);
    assertThat(OWN.withRule(code).at(moment).custom()).isSameAs(code);
  }

  @Test
  void storyKeepsTheRuleAndSurroundingsOfItsBase() throws StoryException {
    var story = Story.parse("rule pn; n2+1");

    for (var base : List.of(OWN.withLog(true), OWN.withRule(TestRules.counter()))) {
      assertThat(story.setup(base))
          .isEqualTo(base.withNodes(2).withTopology(Topology.MESH).withLog(false).withManual(true));
    }
  }

  @Test
  void storyIsRefusedIfItsBugRulesOutItsQuorums() throws StoryException {
    var story = Story.parse("bug sums; consistency majority; n2+1");

    assertThatThrownBy(() -> story.check(Rule.PN))
        .isInstanceOf(StoryException.class)
        .hasMessageContaining("consistency majority");
  }
}
