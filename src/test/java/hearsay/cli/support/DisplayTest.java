package hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DisplayTest {
  @Test
  void onLinuxADisplayIsAnnouncedInTheEnvironment() {
    assertThat(Display.isConfigured(Map.of(), OperatingSystem.LINUX)).isFalse();
    assertThat(Display.isConfigured(Map.of("DISPLAY", ""), OperatingSystem.LINUX)).isFalse();
    assertThat(Display.isConfigured(Map.of("DISPLAY", ":0"), OperatingSystem.LINUX)).isTrue();
    assertThat(Display.isConfigured(Map.of("WAYLAND_DISPLAY", "wayland-0"), OperatingSystem.LINUX))
        .isTrue();
  }

  @Test
  void elsewhereThereIsOneUntilItFails() {
    assertThat(Display.isConfigured(Map.of(), OperatingSystem.WINDOWS)).isTrue();
    assertThat(Display.isConfigured(Map.of(), OperatingSystem.MAC)).isTrue();
  }

  @Test
  void aGraphicsCardIsKnownByItsDevice(@TempDir Path devices) throws IOException {
    Files.createFile(devices.resolve("null"));
    assertThat(Display.hasGraphicsCard(devices)).isFalse();

    Files.createDirectory(devices.resolve("dri"));
    assertThat(Display.hasGraphicsCard(devices)).isTrue();
  }

  @Test
  void onlyDesktopLaunchersLackATerminal() {
    assertThat(Display.isOnlyOutput(Map.of("HEARSAY_NO_TERMINAL", "1"), "")).isTrue();
    assertThat(Display.isOnlyOutput(Map.of(), "C:\\bin\\hearsayw.exe")).isTrue();
    assertThat(Display.isOnlyOutput(Map.of(), "C:\\bin\\hearsay.exe")).isFalse();
  }
}
