package hearsay.ui.shell;

import com.sun.glass.ui.Application;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Receives the event by which macOS passes a double-clicked file to an application. JavaFX has no
/// public API for it, so the launcher must export `com.sun.glass.ui` to this module.
final class OpenFileHandler extends Application.EventHandler {
  private final Application.EventHandler toolkit;
  private final Consumer<Path> open;

  private OpenFileHandler(Application.EventHandler toolkit, Consumer<Path> open) {
    this.toolkit = toolkit;
    this.open = open;
  }

  /// Wraps the handler of JavaFX, which then repeats the event that started the application. Call
  /// this method on the JavaFX thread.
  static void install(Consumer<Path> open) {
    var glass = Application.GetApplication();
    glass.setEventHandler(new OpenFileHandler(glass.getEventHandler(), open));
  }

  @Override
  public void handleOpenFilesAction(Application glass, long time, String[] files) {
    // The list can contain launcher arguments, such as the name of the main class.
    Stream.of(files).map(Path::of).filter(Files::isRegularFile).findFirst().ifPresent(open);
  }

  @Override
  public void handleQuitAction(Application glass, long time) {
    toolkit.handleQuitAction(glass, time);
  }

  @Override
  public void handlePreferencesChanged(Map<String, Object> preferences) {
    toolkit.handlePreferencesChanged(preferences);
  }
}
