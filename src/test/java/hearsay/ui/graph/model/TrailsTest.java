package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Journal;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.event.Link;
import hearsay.story.Stories;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class TrailsTest {
  private static final String LINE = "nodes 4; topology line; manual off; ";

  @Test
  void leadsFromTheOriginToEveryNodeInTheColourOfTheUpdate() throws Exception {
    var trail = atEnd(Rule.PN, LINE + "n2-3");

    assertThat(trail.origins()).containsExactly(new Trail.Origin("n2", new Tally(0, 3), 1));
    assertThat(trail.hops())
        .containsExactly(
            new Trail.Hop(new Link("n2", "n1"), 1, 1),
            new Trail.Hop(new Link("n2", "n3"), 1, 1),
            new Trail.Hop(new Link("n3", "n4"), 2, 1));
  }

  @Test
  void endsAtTheNextStep() throws Exception {
    assertThat(atEnd(Rule.PN, LINE + "n2+1; crash n4")).isEqualTo(Trail.NONE);
  }

  @Test
  void aHealHasHopsButNoOrigin() throws Exception {
    var trail = atEnd(Rule.PN, LINE + "split n1 n2 | n3 n4; n1+1; heal");

    assertThat(trail.origins()).isEmpty();
    assertThat(trail.hops())
        .containsExactly(
            new Trail.Hop(new Link("n2", "n3"), 1, 0), new Trail.Hop(new Link("n3", "n4"), 2, 0));
  }

  @Test
  void aStateThatNamesNoAuthorIsNeutral() throws Exception {
    assertThat(atEnd(Rule.VERSIONED, LINE + "n1+1").hops())
        .hasSize(3)
        .allMatch(hop -> hop.colour() == Cell.NEUTRAL);
  }

  @Test
  void isTheSameAfterAnyJumpsAsAfterNone() throws Exception {
    var journal = journal(Rule.PN, LINE + "n1+1; split n1 n2 | n3 n4; n4+1; n2+1; heal");
    var following = new Trails();
    var jumping = new Trails();
    var random = new Random(1);

    for (long position = 0; position <= journal.end(); position++) {
      jumping.at(journal, random.nextLong(journal.end()));
      assertThat(following.at(journal, position))
          .as("at %d", position)
          .isEqualTo(new Trails().at(journal, position))
          .isEqualTo(jumping.at(journal, position));
    }
  }

  private static Trail atEnd(Rule rule, String story) throws Exception {
    var journal = journal(rule, story);
    return new Trails().at(journal, journal.end());
  }

  private static Journal journal(Rule rule, String story) throws Exception {
    return Stories.record(rule, story).journal();
  }
}
