package hearsay.ui.graph.group;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.ui.QuorumStory;
import org.junit.jupiter.api.Test;

class SideTitleTest {
  @Test
  void anOpenQuestionHidesWhichSideHasAMajority() {
    var split = QuorumStory.waiting().cut("n1", "n3").cut("n2", "n3").snapshot();

    assertThat(split.groups()).hasSize(2);
    for (var side : split.groups()) {
      assertThat(GroupText.title(split, side, true))
          .isEqualTo(GroupText.title(side))
          .isNotEqualTo(GroupText.title(split, side, false));
    }
  }
}
