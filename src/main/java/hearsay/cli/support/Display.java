package hearsay.cli.support;

import hearsay.base.platform.OperatingSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/// Display detection and JavaFX renderer selection.
public final class Display {
  private Display() {}

  /// Whether a display is configured. No connection is attempted. Always true on Windows and macOS.
  public static boolean isConfigured() {
    return isConfigured(System.getenv(), OperatingSystem.current());
  }

  static boolean isConfigured(Map<String, String> environment, OperatingSystem system) {
    return system != OperatingSystem.LINUX
        || !environment.getOrDefault("DISPLAY", "").isEmpty()
        || !environment.getOrDefault("WAYLAND_DISPLAY", "").isEmpty();
  }

  /// Whether a desktop's launcher has started Hearsay, so that nobody would see a printed error.
  public static boolean isOnlyOutput() {
    return isOnlyOutput(System.getenv(), System.getProperty("jpackage.app-path", ""));
  }

  static boolean isOnlyOutput(Map<String, String> environment, String launcher) {
    return environment.containsKey("HEARSAY_NO_TERMINAL")
        || launcher.toLowerCase(Locale.ROOT).endsWith("hearsayw.exe");
  }

  /// Selects software rendering on Linux machines that have no GPU, unless `-Dprism.order` is set.
  /// Otherwise JavaFX would load 50 MB of OpenGL emulation libraries and then not use them. This
  /// method must be called before JavaFX is loaded.
  public static void chooseRenderer() {
    if (OperatingSystem.LINUX.isCurrent() && !hasGraphicsCard(Path.of("/dev"))) {
      System.getProperties().putIfAbsent("prism.order", "sw");
      // In software, filling a background is faster than stretching a cached image of it.
      System.getProperties().putIfAbsent("prism.disableRegionCaching", "true");
    }
  }

  /// Returns whether `devices` contains a GPU device file of a Linux DRM, Nvidia or WSL driver.
  static boolean hasGraphicsCard(Path devices) {
    return Stream.of("dri", "nvidiactl", "dxg").map(devices::resolve).anyMatch(Files::exists);
  }

  /// Makes JavaFX render without a display. Must be called before JavaFX is loaded.
  public static void useHeadless() {
    System.setProperty("glass.platform", "Headless");
    System.setProperty("prism.order", "sw");
  }
}
