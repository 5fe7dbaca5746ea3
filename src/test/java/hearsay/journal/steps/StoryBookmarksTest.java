package hearsay.journal.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Bookmark;
import hearsay.story.Stories;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoryBookmarksTest {
  @ParameterizedTest
  @CsvSource({
    "PN, n1+10>m1 m1>n2 n2-1 n2>n1 n2:restart; cut n1-n2; crash n2",
    "PN, names P Q; P=a P>m1=b m1>Q=c; crash Q",
    "PN, manual off; n1+1; n1+2; meanwhile n2+1",
    "LWW, n1+milk@5 n1-milk"
  })
  void everyBookmarkOfARecordedStoryIsRecognised(Rule rule, String story) throws Exception {
    var session = Stories.record(rule, story);
    var journal = session.journal();

    assertThat(
            StoryBookmarks.among(
                session.bookmarks(), StepLog.of(journal), journal.latest().names()))
        .isNotEmpty()
        .isEqualTo(session.bookmarks());
  }

  @ParameterizedTest
  @ValueSource(strings = {"look here", "n1-n2", "n2:down", "W=2", "crash n1", "P+1; why?"})
  void usersOwnBookmarkIsNoStep(String text) {
    var bookmarks = List.of(new Bookmark(1, text));

    assertThat(StoryBookmarks.among(bookmarks, List.of(), new ProcessNames(List.of("P"))))
        .isEmpty();
  }
}
