package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealAllTest {
  @Test
  void lessonCommandMeansHealEverything() {
    assertThat(CommandParser.parse("heal all")).isEqualTo(CommandParser.parse("heal everything"));
  }

  @ParameterizedTest
  @CsvSource({
    "nodes 3; heal all, heal everything",
    "nodes 3; Heal all, heal everything",
    "names All Bob; heal All-Bob, heal n1-n2"
  })
  void storyStepHealsEverythingUnlessItNamesALink(String story, String step) throws StoryException {
    assertThat(Story.parse(story).entries().getLast().command()).hasToString(step);
  }
}
