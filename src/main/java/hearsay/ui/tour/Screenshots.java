package hearsay.ui.tour;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.HeldFiles;
import hearsay.ui.draw.PngWriter;
import hearsay.ui.export.picture.FxThread;
import hearsay.ui.shell.LabWindow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import javafx.geometry.Rectangle2D;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.Image;

/// Saves the tour's screenshots in a directory, which must first be passed to [#prepare].
record Screenshots(LabWindow window, Path directory) {
  /// Creates the directory and checks that it is writable. Errors have user-facing messages.
  static void prepare(Path directory) throws IOException {
    try {
      Files.createDirectories(directory);
      HeldFiles.delete(Files.createTempFile(directory, "hearsay", ".tmp"));
    } catch (IOException e) {
      throw new IOException(refusal(directory, reason(e)), e);
    }
  }

  /// Describes a file system error in words, since the exception message is often just a path.
  private static String reason(IOException failure) {
    return switch (failure) {
      case FileAlreadyExistsException _ -> "a file with this name already exists";
      case AccessDeniedException _ -> "access is denied";
      case FileSystemException e when e.getReason() != null -> e.getReason();
      default -> "the directory cannot be created";
    };
  }

  private static String refusal(Path directory, String why) {
    return "cannot write screenshots to %s: %s. Choose another directory with --out."
        .formatted(directory, why);
  }

  void take(String name) {
    take(name, FxThread.get(() -> window.stage().getScene()));
  }

  /// Takes a screenshot and evaluates `probe` in the same JavaFX task, so that the image and the
  /// returned value reflect the same cluster state.
  <T> T take(String name, Supplier<T> probe) {
    record Seen<T>(Image image, T found) {}
    FxThread.nextPulses();
    var seen =
        FxThread.get(() -> new Seen<>(capture(window.stage().getScene().getRoot()), probe.get()));
    save(name, seen.image());
    return seen.found();
  }

  void take(String name, Scene scene) {
    FxThread.nextPulses();
    save(name, FxThread.get(() -> capture(scene.getRoot())));
  }

  /// Captures the whole root node, even if it is larger than its window.
  private static Image capture(Parent root) {
    var size = root.getLayoutBounds();
    var part = new SnapshotParameters();
    part.setFill(root.getScene().getFill());
    part.setViewport(new Rectangle2D(0, 0, size.getWidth(), size.getHeight()));
    return root.snapshot(part, null);
  }

  /// Saves a [FilmStrip]. `step` is the real time between consecutive screenshots.
  void film(String name, Duration step) {
    save(name, new FilmStrip(window.stage().getScene()).take(step.toNanos()));
  }

  static String file(String name) {
    return name + ".png";
  }

  private void save(String name, Image image) {
    var file = file(name);
    try {
      AtomicFile.write(directory.resolve(file), out -> out.write(PngWriter.bytes(image)));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The screenshot " + directory.resolve(file) + " could not be written", e);
    }
  }
}
