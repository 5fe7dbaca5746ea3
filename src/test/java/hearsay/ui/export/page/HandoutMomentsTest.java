package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class HandoutMomentsTest {
  /// A caption ends at 19 ms, and is followed by words that come with a step.
  private static final String SCENE =
      """
      {"nodes": [{"states": %s}],
       "presses": [
         {"from": 0, "time": 9, "stage": "graph", "kind": "scene"},
         {"from": 10, "time": 19, "stage": "graph", "kind": "step", "hasSteps": true},
         {"from": 20, "time": 29, "stage": "graph", "kind": "say", "hasSteps": true}]}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"[0, 0, 15, 1] | [29]", "[0, 0, 15, 1, 25, 2] | [19, 29]"})
  void wordsWithAStepGetTheirOwnPictureOnlyIfACardChanges(String states, String times) {
    var scene = JsonMapper.shared().readTree(SCENE.formatted(states));
    var presses = scene.path("presses").valueStream().toList();

    var moments = HandoutMoments.of(PageJson.object(), scene, presses);

    assertThat(moments.presses().stream().map(it -> it.path("time")).toList()).hasToString(times);
  }
}
