package hearsay.journal.event;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ClickTest {
  private static boolean areConcurrent(Story story) {
    var clicks = story.snapshot().operations().recentRequests();
    return clicks.get(clicks.size() - 1).isConcurrentWith(clicks.get(clicks.size() - 2));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void clicksThatKnowNothingOfEachOtherAreConcurrent(Rule rule) {
    var story = Story.of(rule, "n1", "n4").click("n1", 1).click("n4", 1);

    assertThat(areConcurrent(story)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aClickAfterTheNewsOfTheOtherIsNotConcurrent(Rule rule) {
    var story = Story.of(rule, "n1", "n4").click("n1", 1).tell("n1", "n4").click("n4", 1);

    assertThat(areConcurrent(story)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void newsOnItsWayMakesNothingKnown(Rule rule) {
    var story = Story.of(rule, "n1", "n4").click("n1", 1);
    story.send("n1", "n4");
    story.click("n4", 1);

    assertThat(areConcurrent(story)).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void newsTravelsThroughOthers(Rule rule) {
    var story =
        Story.of(rule, "n1", "n2", "n4")
            .click("n1", 1)
            .tell("n1", "n2")
            .tell("n2", "n4")
            .click("n4", 1);

    assertThat(areConcurrent(story)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void clicksOnOneNodeAreNoPair(Rule rule) {
    assertThat(areConcurrent(Story.of(rule, "n1").click("n1", 1).click("n1", 1))).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aClickThatWaitsOrWasRefusedIsNoPair(Rule rule) {
    var story = Story.of(rule, "n1", "n2").click("n1", 1).clicked("n2", -1);

    assertThat(areConcurrent(story)).isFalse();

    story.happens(
        new JournalEvent.OperationsRefused("n2", 0, 1, Detail.literal("the counter is 0")));

    assertThat(story.snapshot().operations().recentRequests()).hasSize(1);
    assertThat(story.node("n2").activity())
        .isEqualTo(Detail.of("card.refused", "the counter is 0"));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void clicksThatOneBatchAppliesAreAllApplied(Rule rule) {
    var story = Story.of(rule, "n1", "n2").clicked("n1", 1).clicked("n1", 1).clicked("n1", 1);
    story.applied("n1", 2);

    assertThat(story.snapshot().operations().recentRequests())
        .extracting(click -> click.applied() != null)
        .containsExactly(true, true, false);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aFrameThatWasNotAdoptedStillMakesKnown(Rule rule) {
    var story = Story.of(rule, "n1", "n4").click("n4", 3).click("n1", 1).tell("n1", "n4");
    story.click("n4", 1);

    assertThat(areConcurrent(story)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void onlyTheLastClicksAreKept(Rule rule) {
    var story = Story.of(rule, "n1");
    for (int i = 0; i < OperationLedger.MAX_REQUESTS + 5; i++) {
      story.click("n1", 1);
    }

    assertThat(story.snapshot().operations().recentRequests())
        .hasSize(OperationLedger.MAX_REQUESTS);
  }
}
