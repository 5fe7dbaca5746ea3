package hearsay.journal.spread;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Link;
import hearsay.story.Stories;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class NewsPathTest {
  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void followsTheUpdateAndNotWhatItsSendersHeardLater(Rule rule) throws Exception {
    var journal = record(rule, "nodes 4; n1+1>m1; m1>n2; n2>m2; n4+1; n4+1>m3; m3>n2; m2>n3");

    assertThat(path(journal, "n3")).containsExactly("n1→n2", "n2→n3");
    assertThat(path(journal, "n2")).containsExactly("n4→n2");
    assertThat(path(journal, "n1")).isEmpty();
  }

  @Test
  void skipsOtherNewsThatASenderHeardBeforeItSent() throws Exception {
    var journal =
        record(Rule.PN, "nodes 4; n1+1>m1; n4+1>m2; m2>n3; m1>n2; m2>n2; n2>m3; m3>n3; n2+1");

    assertThat(path(journal, "n3")).containsExactly("n1→n2", "n2→n3");
    assertThat(path(journal, "n2")).as("its own update is its latest").isEmpty();
  }

  @Test
  void aRestartedNodeHasHeardAnewAndHistoryKeepsTheOldPath() throws Exception {
    var journal =
        record(Rule.PN, "nodes 3; n1+1>m1; m1>n2; m1>n3; crash n3; restart n3; n2>m2; m2>n3");

    var paths = new ArrayList<>(List.of("[]"));
    for (long end = 0; end <= journal.end(); end++) {
      var path = NewsPath.to("n3", journal, end).toString();
      if (!path.equals(paths.getLast())) {
        paths.add(path);
      }
    }

    assertThat(paths).containsExactly("[]", "[n1→n3]", "[]", "[n1→n2, n2→n3]");
  }

  @Test
  void aReleasedOperationCameWithTheMessageThatWasBuffered() throws Exception {
    var journal = record(Rule.OPERATIONS_CAUSAL, "nodes 3; n1+1>m1; m1>n2; n2+1>m2; m2>n3; m1>n3");

    assertThat(path(journal, "n3")).containsExactly("n2→n3");
  }

  private static List<String> path(Journal journal, String node) {
    return NewsPath.to(node, journal, journal.end()).stream().map(Link::toString).toList();
  }

  private static Journal record(Rule rule, String story) throws Exception {
    return Stories.record(rule, story).journal();
  }
}
