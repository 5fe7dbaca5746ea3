package hearsay.ui.model.settings;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PresetRuleTest {
  @ParameterizedTest
  @ValueSource(strings = {"versioned", "Versioned", "part0"})
  void versionedCounterIsReadByEitherName(String name) {
    var preset = PresetText.read("rule: " + name);

    assertThat(preset.start().cluster().rule()).isEqualTo(Rule.VERSIONED);
    assertThat(PresetText.of(preset)).contains("rule: versioned");
  }
}
