package hearsay.ui.model.settings;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.HeldFiles;
import hearsay.base.file.TextFile;
import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Texts;
import hearsay.ui.model.settings.migration.OldSettings;
import hearsay.ui.model.settings.migration.ProgressMigration;
import hearsay.ui.model.work.WorkFolder;
import hearsay.ui.model.work.WorkStore;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/// The optional settings file. An unreadable file is reported but never prevents start-up.
public record SettingsFile(Path path) implements ProgressMigration.Source {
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

  /// Returns the folder of the student's work, which need not exist.
  public Path workFolder() {
    return path.resolveSibling("work");
  }

  /// Returns one window's store of the student's work.
  public WorkStore openWork() {
    return new ProgressMigration(this, new WorkFolder(workFolder()));
  }

  /// Loads the settings, using defaults for missing and invalid ones. A file that is not JSON
  /// becomes the [#badFile].
  public Loaded load() {
    try {
      var refused = new ArrayList<String>();
      var settings =
          read().map(it -> SettingsJson.read(it, refused::add)).orElse(LabSettings.DEFAULT);
      return new Loaded(
          settings,
          refused.isEmpty()
              ? ""
              : TEXTS.get("settings.refused", refused.size(), refused.getFirst()));
    } catch (IOException e) {
      return new Loaded(LabSettings.DEFAULT, setAside() + " (" + AtomicFile.reason(e) + ")");
    }
  }

  private Optional<ObjectNode> read() throws IOException {
    try {
      return Files.exists(path)
          ? Optional.of(
              SettingsJson.parse(HeldFiles.retry(() -> TextFile.read(path, MAX_BYTES)).validText()))
          : Optional.empty();
    } catch (IllegalArgumentException invalid) {
      throw new IOException(invalid.getMessage(), invalid);
    }
  }

  @Override
  public Optional<ObjectNode> releasedProgress() {
    try {
      return read().flatMap(OldSettings::progress);
    } catch (IOException _) {
      return Optional.empty(); // load() reports this
    }
  }

  @Override
  public void dropReleasedProgress(Predicate<ObjectNode> mayGo) throws IOException {
    rewrite(UnaryOperator.identity(), mayGo);
  }

  /// Saves the changes from `before` to `after`. Every other setting keeps the value that the file
  /// has at this moment. Threads and processes take turns.
  ///
  /// @throws IOException if the file is not JSON or cannot be written; it is then unchanged
  public void update(LabSettings before, LabSettings after) throws IOException {
    if (!before.equals(after)) {
      rewrite(stored -> SettingsJson.merge(before, after, stored), _ -> false);
    }
  }

  private void rewrite(UnaryOperator<LabSettings> change, Predicate<ObjectNode> dropsProgress)
      throws IOException {
    createDirectory();
    var lock = path.resolveSibling(path.getFileName() + ".lock");
    synchronized (SettingsFile.class) { // a file lock excludes only other processes
      try (var channel =
          HeldFiles.retry(
              () -> FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE))) {
        lockIfSupported(channel);
        var file = read();
        write(
            change.apply(
                file.map(it -> SettingsJson.read(it, _ -> {})).orElse(LabSettings.DEFAULT)),
            file.flatMap(OldSettings::progress).filter(dropsProgress.negate()));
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
    write(settings, Optional.empty());
  }

  private void write(LabSettings settings, Optional<ObjectNode> progress) throws IOException {
    AtomicFile.write(path, out -> out.write(SettingsJson.write(settings, progress)));
  }

  private void createDirectory() throws IOException {
    var directory =
        Objects.requireNonNull(path.toAbsolutePath().getParent(), "the path has no parent");
    Files.createDirectories(directory);
  }

  @Override
  public Path badFile() {
    return path.resolveSibling(path.getFileName() + ".bad");
  }

  private String setAside() {
    var bad = badFile();
    try {
      HeldFiles.move(path, bad, StandardCopyOption.REPLACE_EXISTING);
      return TEXTS.get("settings.kept", bad);
    } catch (IOException e) {
      return TEXTS.get("settings.unread", path);
    }
  }
}
