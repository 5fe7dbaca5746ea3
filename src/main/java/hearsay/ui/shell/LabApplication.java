package hearsay.ui.shell;

import static java.util.Objects.requireNonNull;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.base.file.AtomicFile;
import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.shell.presenter.Desktop;
import hearsay.ui.shell.theme.SystemAppearance;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.stage.Screen;
import javafx.stage.Stage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The JavaFX application, which loads the settings, starts the cluster and shows the main window.
public final class LabApplication extends Application {
  private static final Texts TEXTS = Texts.of(LabApplication.class);
  private static final Logger LOG = LoggerFactory.getLogger(LabApplication.class);

  /// The startup task, held in a static field because JavaFX instantiates this class itself.
  private static final AtomicReference<@Nullable FutureTask<StartedLab>> STARTING =
      new AtomicReference<>();

  private static final AtomicReference<@Nullable LabApplication> OPEN = new AtomicReference<>();

  private static final AtomicReference<Consumer<LabWindow>> ON_SHOWN =
      new AtomicReference<>(window -> {});

  private @Nullable StartedLab lab;
  private @Nullable SettingsSaver settingsSaver;

  /// Used only by the JavaFX launcher; call [#show] instead.
  public LabApplication() {
    setWindowClass();
  }

  /// Shows the window and blocks until it is closed and the nodes have stopped.
  ///
  /// @param onShown receives the open window on the JavaFX thread
  /// @throws UnsupportedOperationException if there is no display
  /// @throws IOException if the nodes cannot open their ports
  public static void show(LabOptions options, Consumer<LabWindow> onShown) throws IOException {
    Direction.setIsolatesQuotes(true);
    // macOS also reports command-line arguments as opened files, which would open them twice.
    var isFromFinder =
        OperatingSystem.MAC.isCurrent()
            && System.getProperty("jpackage.app-path") != null
            && options.equals(LabOptions.NONE);
    ON_SHOWN.set(isFromFinder ? onShown.andThen(LabWindow::acceptFinderFiles) : onShown);
    var starting = new FutureTask<>(() -> StartedLab.start(options, SettingsFile.ofPlatform()));
    if (isEnvironmentStable(System.getenv(), System.getProperty("os.name"))) {
      startInBackground(starting); // in parallel with JavaFX startup
    }
    STARTING.set(starting);
    try {
      Application.launch(LabApplication.class);
    } catch (UnsupportedOperationException e) {
      awaitStartup(starting).viewModel().close();
      throw e;
    } catch (RuntimeException e) {
      // The JavaFX wrapper exception only names the method that failed.
      var cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IllegalStateException(TEXTS.get("window.failed", cause), e);
    }
    awaitStartup(starting);
  }

  /// Whether JavaFX can start without adding environment variables. On Linux, JavaFX sets two
  /// variables, and adding a variable can crash any thread that is reading the environment at that
  /// moment.
  static boolean isEnvironmentStable(Map<String, String> environment, String osName) {
    return OperatingSystem.named(osName) != OperatingSystem.LINUX
        || environment.keySet().containsAll(Set.of("GDK_BACKEND", "IBUS_ENABLE_SYNC_MODE"));
  }

  private static void startInBackground(FutureTask<StartedLab> starting) {
    var starter = new SerialExecutor("hearsay-start");
    var _ = starter.submit(Executors.callable(starting));
    starter.close();
  }

  private static StartedLab awaitStartup(FutureTask<StartedLab> starting) throws IOException {
    startInBackground(starting);
    try {
      return starting.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException cause) {
        throw cause;
      }
      throw new IllegalStateException("the cluster failed to start", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted during startup");
    }
  }

  /// Waits for the cluster on the launcher thread, where blocking cannot freeze the UI.
  @Override
  public void init() {
    try {
      lab = awaitStartup(requireNonNull(STARTING.getAndSet(null)));
      OPEN.set(this);
    } catch (IOException | IllegalStateException e) {
      // show() reports the failure to its caller.
      Platform.exit();
    }
  }

  private static String folder(Path file) {
    var parent = file.toAbsolutePath().getParent();
    return (parent == null ? file : parent).toUri().toString();
  }

  /// An upper bound on the height of a title bar, in pixels.
  private static final double TITLE_HEIGHT = 60;

  @Override
  public void start(Stage stage) {
    if (lab == null) {
      return;
    }
    var model = lab.viewModel();
    var loaded = lab.loaded();
    if (!loaded.error().isEmpty()) {
      model.notices().add(Notice.warning(loaded.error(), TEXTS.get("settings.lost")));
    }
    model.captionActions().setFileOpener(shown -> getHostServices().showDocument(folder(shown)));
    SystemAppearance.follow(model.appearance());
    var window = new LabWindow(stage, model, Desktop.ofSystem());
    settingsSaver = new SettingsSaver(lab.file(), lab.initial(), model, stage);
    stage
        .focusedProperty()
        .subscribe((_, isFocused) -> {
          if (isFocused) {
            model.work().refresh(); // another window may have added to it
          }
        });
    // The settings may come from a larger screen.
    var screen = Screen.getPrimary().getVisualBounds();
    var size = loaded.settings().start().size();
    var width = Math.min(size.width(), screen.getWidth());
    var height = Math.min(size.height(), screen.getHeight());
    if (height > screen.getHeight() - TITLE_HEIGHT) {
      // JavaFX ignores the title bar when centring, which would push it off the screen.
      stage.setX(screen.getMinX() + (screen.getWidth() - width) / 2);
      stage.setY(screen.getMinY());
    }
    window.show(width, height);
    Platform.runLater(model.work()::refresh);
    requireNonNull(ON_SHOWN.get()).accept(window);
  }

  /// Sets the window class, by which desktops identify the application. This method uses an
  /// internal JavaFX package, which the launcher must make accessible. Call this method from the
  /// constructor, because JavaFX accepts only the first application name that is set.
  private static void setWindowClass() {
    try {
      var glass = Class.forName("com.sun.glass.ui.Application");
      var running = glass.getMethod("GetApplication").invoke(null);
      glass.getMethod("setName", String.class).invoke(running, "Hearsay");
    } catch (ReflectiveOperationException e) {
      LOG.debug("Could not set the window class; using the default", e);
    }
  }

  @Override
  public void stop() {
    shutDown();
  }

  public static boolean isFxThread() {
    return Platform.isFxApplicationThread();
  }

  /// Stops the cluster and saves the settings when the window closes or the process is terminated.
  /// Repeated calls do nothing.
  public static void shutDown() {
    var open = OPEN.getAndSet(null);
    if (open != null && open.lab != null) {
      open.lab.viewModel().close();
      if (open.settingsSaver != null) {
        open.settingsSaver.close();
      }
      AtomicFile.abandonAll();
    }
  }
}
