package hearsay.ui.model.settings;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;

/// The optional settings file. An unreadable file is reported but never prevents start-up.
public record SettingsFile(Path path) {
  private static final Texts TEXTS = Texts.of(SettingsFile.class);
  private static final int MAX_BYTES = 1 << 20;

  /// The result of loading the settings. `error` is empty if loading succeeded.
  public record Loaded(LabSettings settings, String error) {}

  /// The current user's settings file, in the platform's configuration directory.
  public static SettingsFile ofPlatform() {
    return ofPlatform(
        System.getenv(), OperatingSystem.current(), Path.of(System.getProperty("user.home")));
  }

  static SettingsFile ofPlatform(
      Map<String, String> environment, OperatingSystem system, Path home) {
    return new SettingsFile(directory(environment, system, home).resolve("settings.json"));
  }

  /// Returns the directory in which presets are looked up by name. The directory need not exist.
  public Path presets() {
    return path.resolveSibling("presets");
  }

  private static Path directory(
      Map<String, String> environment, OperatingSystem system, Path home) {
    if (system == OperatingSystem.WINDOWS) {
      var appData = environment.get("APPDATA");
      return appData == null ? home.resolve("hearsay") : Path.of(appData, "hearsay");
    }
    if (system == OperatingSystem.MAC) {
      return home.resolve("Library/Application Support/hearsay");
    }
    var xdg = Path.of(environment.getOrDefault("XDG_CONFIG_HOME", ""));
    // The XDG Base Directory Specification requires relative paths to be ignored.
    return (xdg.isAbsolute() ? xdg : home.resolve(".config")).resolve("hearsay");
  }

  /// Loads the settings, using defaults for missing ones. If the file is invalid, `.bad` is
  /// appended to its name.
  public Loaded load() {
    try {
      return new Loaded(read(), "");
    } catch (IOException | IllegalArgumentException e) {
      var cause = e instanceof IOException io ? AtomicFile.reason(io) : e.getMessage();
      return new Loaded(LabSettings.DEFAULT, setAside() + " (" + cause + ")");
    }
  }

  private LabSettings read() throws IOException {
    return Files.exists(path)
        ? SettingsJson.read(TextFile.read(path, MAX_BYTES).unambiguousText())
        : LabSettings.DEFAULT;
  }

  /// Saves the changes from `before` to `after`. Every other setting keeps the value that the file
  /// has at this moment. Threads and processes take turns.
  ///
  /// @throws IOException if the file is invalid or cannot be written; it is then unchanged
  public void update(LabSettings before, LabSettings after) throws IOException {
    if (before.equals(after)) {
      return;
    }
    createDirectory();
    var lock = path.resolveSibling(path.getFileName() + ".lock");
    synchronized (SettingsFile.class) { // a file lock excludes only other processes
      try (var channel =
          FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lockIfSupported(channel);
        save(SettingsJson.merge(before, after, read()));
      } catch (IllegalArgumentException invalid) {
        throw new IOException(invalid.getMessage(), invalid);
      }
    }
  }

  private static void lockIfSupported(FileChannel channel) {
    try {
      channel.lock();
    } catch (IOException unsupported) {
      // Some network drives have no locks. The save is still atomic.
    }
  }

  /// Replaces the whole file atomically. A window must use [#update] instead.
  public void save(LabSettings settings) throws IOException {
    createDirectory();
    AtomicFile.write(path, out -> out.write(SettingsJson.write(settings)));
  }

  private void createDirectory() throws IOException {
    var directory =
        Objects.requireNonNull(path.toAbsolutePath().getParent(), "the path has no parent");
    Files.createDirectories(directory);
  }

  private String setAside() {
    var bad = path.resolveSibling(path.getFileName() + ".bad");
    try {
      Files.move(path, bad, StandardCopyOption.REPLACE_EXISTING);
      return TEXTS.get("settings.kept", bad);
    } catch (IOException e) {
      return TEXTS.get("settings.unread", path);
    }
  }
}
