package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.base.text.Texts;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsJsonTest {
  @Test
  void readsValuesAsPeopleTypeThem() {
    var settings =
        SettingsJson.read(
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
    var settings = SettingsJson.read("{\"keys\": {\"changed\": {\"EXPERT\": \"J\"}}}");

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
    "panes, bottomTab, \"\""
  })
  void namesTheInvalidSetting(String section, String name, String value) {
    var json = "{\"%s\": {\"%s\": %s}}".formatted(section, name, value);
    var texts = Texts.of(SettingsJson.class, "settings");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SettingsJson.read(json))
        .withMessage(texts.get("value", name, value.replace("\"", "")));
  }
}
