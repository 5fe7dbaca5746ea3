package hearsay.journal.spread;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LatestNewsTest {
  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void betweenTwoFramesOfOneStepNobodySeemsLeftOut(Rule rule) {
    var story = Story.of(rule, "n1", "n2", "n3", "n4").click("n1", 1);
    story.send("n1", "n2");
    var between = story.entries().size();
    story.send("n1", "n3");
    var journal = story.spread(1);

    var news = LatestUpdates.before(journal, between).spreadsAt(journal, between);

    assertThat(news.getFirst().directTargets()).containsExactlyInAnyOrder("n2", "n3");
  }
}
