package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsJsonTest {
  @Test
  void readsValuesAsPeopleTypeThem() {
    var settings =
        SettingsText.read(
            """
            {"start": {"level": "expert", "isDark": "yes", "cluster": {"count": "7"}},
             "looks": {"keys": {"changed": {"PROJECTOR": "K", "UNKNOWN": "J"}}}}
            """);
    assertThat(settings.start().level()).isEqualTo(DetailLevel.EXPLORE);
    assertThat(settings.start().isDark()).isTrue();
    assertThat(settings.start().cluster().nodes()).isEqualTo(7);
    assertThat(settings.looks().keys().changed()).isEqualTo(Map.of(KeyCommand.PROJECTOR, "K"));
  }

  @Test
  void keyChosenForExpertIsKept() {
    var settings = SettingsText.read("{\"keys\": {\"changed\": {\"EXPERT\": \"J\"}}}");

    assertThat(settings.looks().keys().find("J")).contains(KeyCommand.EXPERT);
  }

  @ParameterizedTest
  @CsvSource({
    "start, level, 1",
    "start, isDark, 7",
    "start, isProjector, null",
    "looks, keys, 3",
    "looks, scale, true",
    "looks, language, []",
    "looks, language, \"fr\"",
    "looks, scale, 9",
    "activity, recentFiles, [{}]",
    "panes, bottomTab, \"\""
  })
  void invalidSettingIsNamedAndTheOthersStay(String section, String name, String value) {
    var others =
        """
        {"start": {"cluster": {"rule": "or-set"}}, "looks": {"isMotionReduced": true},
         "panes": {"rightWidth": 500}, "activity": {"followedHints": ["cut"]},
         "notes": {"x": 1, "y": 2, "width": 300, "height": 400}}
        """;
    var start = "\"%s\": {".formatted(section);
    var json = others.replace(start, start + "\"%s\": %s, ".formatted(name, value));
    var refused = new ArrayList<String>();

    var settings = SettingsJson.read(SettingsJson.parse(json), refused::add);

    var texts = Texts.of(SettingsJson.class, "settings");
    assertThat(refused).containsExactly(texts.get("value", name, value.replace("\"", "")));
    assertThat(settings).isEqualTo(SettingsText.read(others));
  }
}
