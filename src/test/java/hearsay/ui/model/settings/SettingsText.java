package hearsay.ui.model.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.fail;

import java.util.Optional;

/// Reads and writes settings that must be valid.
final class SettingsText {
  private SettingsText() {}

  static LabSettings read(String json) {
    return SettingsJson.read(SettingsJson.parse(json), refused -> fail(refused));
  }

  static LabSettings savedAndRead(LabSettings settings) {
    return read(new String(SettingsJson.write(settings, Optional.empty()), UTF_8));
  }
}
