package hearsay.ui.model.steps;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.setup.ComparisonVariant;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What is shown once a comparison has ended.
class ComparisonEndTest {
  private final Presenter user = new Presenter(ClusterSettings.of(3).withHost(new MemoryHost()));

  ComparisonEndTest() throws IOException {}

  @AfterEach
  void close() {
    user.close();
  }

  private void compareWithVersionedCounter() {
    user.act(it -> it.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)));
    assertThat(user.sides()).hasSize(2);
  }

  private String words() {
    return user.model.presentation().get().words().orElseThrow().text();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void storyGoesOnAtTheSamePressWithItsOwnSteps(boolean isByReturn) {
    user.open(
        """
        nodes 3; manual off
        n1+1
        say: Now with quorums
        consistency majority
        n2+1
        say: Confirmed
        n3+1
        """);
    for (int press = 0; press < 5; press++) {
      user.next();
    }
    var before = user.pictures();
    var press = user.model.presentation().get().press();
    compareWithVersionedCounter();
    assertThat(user.lab.now().consistency().isEventual()).isTrue();
    assertThat(user.model.steps().scenesProperty().get().canReturn()).isTrue();
    assertThat(words()).isEqualTo(Presentation.placeholder("words.withheld").toString());

    user.act(isByReturn ? it -> it.steps().returnToStory() : it -> it.comparison().end());

    assertThat(user.pictures()).isEqualTo(before);
    assertThat(user.model.presentation().get().press()).isEqualTo(press);
    assertThat(words()).isEqualTo("Confirmed");
  }

  @ParameterizedTest
  @CsvSource({"'', 2", "'scene: One\n', 1"})
  void onlyAStoryWithoutSceneLinesIsOpenedOnBothSides(String opening, int sides) {
    compareWithVersionedCounter();

    user.open(opening + "manual off; n1+1; n2+1");

    assertThat(user.sides()).hasSize(sides);
  }

  @Test
  void backAfterResetAllShowsBothSidesAgain() {
    compareWithVersionedCounter();
    user.increment("n1");
    var before = user.pictures();
    user.act(it -> it.run().resetAll());
    assertThat(user.sides()).hasSize(1);

    user.back();

    assertThat(user.pictures()).isEqualTo(before);
  }
}
