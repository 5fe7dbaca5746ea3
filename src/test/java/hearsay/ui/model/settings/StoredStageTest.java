package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Files without a stage asked for the diagram through the first tab of the bottom pane.
class StoredStageTest {
  @ParameterizedTest
  @CsvSource({
    "level: explore; tab: space-time, BOTH, 0",
    "level: expert; tab: Space-Time; projector: yes, BOTH, 0",
    "level: lecture; tab: space-time, GRAPH, 0",
    "level: explore; tab: space-time; timeline: no, GRAPH, 0",
    "level: explore; tab: traffic, GRAPH, 2",
    "level: explore, GRAPH, 0",
    "level: explore; tab: space-time; stage: graph, GRAPH, 0",
    "stage: Diagram; tab: events, DIAGRAM, 3"
  })
  void presetsKeepTheirMeaning(String lines, StageView stage, int tab) {
    var preset = PresetText.read(lines.replace(';', '\n'));

    assertThat(preset.start().stage()).isEqualTo(stage);
    assertThat(preset.panes().bottomTab()).isEqualTo(tab);
    assertThat(PresetText.read(PresetText.of(preset))).isEqualTo(preset);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "level": "EXPLORE"                     | "bottomTab": 0                         | BOTH
          "level": "EXPERT"                      | "bottomTab": 0                         | BOTH
          "level": "LECTURE"                     | "bottomTab": 0                         | GRAPH
          "level": "EXPLORE"                     | "bottomTab": 2                         | GRAPH
          "level": "EXPLORE"                     | "bottomTab": 0, "isBottomShown": false | GRAPH
          "level": "EXPLORE"                     | "rightWidth": 300                      | GRAPH
          "level": "EXPLORE", "stage": "GRAPH"   | "bottomTab": 0                         | GRAPH
          "level": "LECTURE", "stage": "diagram" | "bottomTab": 1                         | DIAGRAM
          """)
  void settingsKeepTheirMeaning(String start, String panes, StageView stage) {
    var settings = SettingsText.read("{\"start\": {%s}, \"panes\": {%s}}".formatted(start, panes));

    assertThat(new Appearance(settings).stageProperty().get()).isEqualTo(stage);
    assertThat(SettingsText.savedAndRead(settings)).isEqualTo(settings);
  }
}
