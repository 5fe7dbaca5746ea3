package hearsay.ui.shell.mode;

import static org.awaitility.Awaitility.await;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.Host;
import hearsay.journal.verdict.Settling;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.mode.SaveDialogs;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.shell.FakeDesktop;
import hearsay.ui.shell.action.ActionList;
import hearsay.ui.shell.help.Overlays;
import hearsay.ui.shell.keys.RemoteKeys;
import hearsay.ui.shell.menu.ClusterMenus;
import hearsay.ui.shell.menu.FileMenu;
import hearsay.ui.shell.menu.MainMenu;
import hearsay.ui.shell.menu.ScaleWindow;
import hearsay.ui.shell.presenter.Desktop;
import hearsay.ui.shell.presenter.PresenterView;
import hearsay.ui.shell.presenter.Projection;
import hearsay.ui.shell.presenter.TeacherPen;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.Rectangle2D;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import javafx.stage.Window;

/// A new window's view model, menus and notes, without the stage's drawing. Its save dialogs choose
/// new files in one directory. JavaFX thread only.
final class TestWindow implements SaveDialogs, AutoCloseable {
  private static final Duration FRAME = Duration.ofSeconds(1);

  /// Gossip that has not settled after this many frames may never do so.
  private static final int MAX_IDLE_FRAMES = 20;

  final LabViewModel lab;
  final ActionList actions;
  final FileMenu files;
  final Path directory;
  final FakeDesktop desktop = new FakeDesktop();
  final Stage stage = new Stage();
  final Projection projection;
  private final Host host;
  private final boolean isInMemory;
  private long nowNanos;
  private int savedFiles;
  boolean hasQuit;

  TestWindow(Host host, Path directory) throws IOException {
    this.host = host;
    isInMemory = !host.equals(Host.SYSTEM);
    this.directory = directory;
    var setup = LabSettings.DEFAULT.start().cluster().withHost(host);
    lab = new LabViewModel(Cluster.start(setup), LabSettings.DEFAULT);
    lab.lessons().opener().assign(1, "");
    lab.modes().setDialogs(this);
    stage.setScene(new Scene(new Pane()));
    files =
        new FileMenu(
            lab.recordings(),
            lab.storyFiles(),
            lab.lessons(),
            lab.progressFiles(),
            lab.presentation(),
            lab.timeline(),
            lab.appearance(),
            lab.momentLinks(),
            new SimpleBooleanProperty(true));
    var scale = new ScaleWindow(lab.pulses(), lab.appearance(), lab.recordings(), files, stage);
    var cluster = new ClusterMenus(lab, stage, scale, files);
    var overlays = new Overlays(lab.appearance());
    desktop.screens().set(List.of(Screens.LAPTOP));
    projection = new Projection(lab, stage, desktop, it -> notesView(it, overlays));
    actions = new MainMenu(cluster, files, overlays, new TeacherPen(), projection).actions();
    Desktop.setBounds(stage, new Rectangle2D(80, 50, 1280, 800));
    stage.show();
    settle();
  }

  private Parent notesView(Projection owner, Overlays overlays) {
    var view = new PresenterView(lab, owner);
    var remote = new RemoteKeys(actions, overlays, owner);
    view.sceneProperty().subscribe((_, scene) -> remote.install(scene));
    return view;
  }

  /// The notes window, if it is open.
  Optional<Stage> notes() {
    return Window.getWindows().stream()
        .filter(it -> it.getScene().lookup(".presenter-view") != null)
        .map(Stage.class::cast)
        .findFirst();
  }

  @Override
  public void chooseFile(String suggestedName, Consumer<Path> then) {
    then.accept(directory.resolve(++savedFiles + "-" + suggestedName));
  }

  String question() {
    return lab.gate().confirmation().questionProperty().get();
  }

  /// Lets time pass until the consequences of the last press are over.
  void settle() {
    finishWork();
    for (int frame = 0; frame < MAX_IDLE_FRAMES && !isStill(); frame++) {
      if (!isInMemory && lab.pace().hopNanos() > 0) {
        lab.pace().change(0);
      }
      host.scheduler().sleep(isInMemory ? FRAME : Duration.ofMillis(5));
      nowNanos += FRAME.toNanos();
      finishWork();
    }
    nowNanos += Lessons.REVEAL_HOLD_NANOS;
    finishWork();
  }

  /// Files are read on real threads, whatever the host.
  private void finishWork() {
    pulse();
    if (!pulse()) {
      await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(this::pulse);
    }
  }

  /// Draws one frame, and returns whether all work was done before it.
  private boolean pulse() {
    boolean wasBusy = isBusy();
    if (wasBusy) {
      host.scheduler().sleep(isInMemory ? Duration.ofMillis(10) : Duration.ZERO);
    }
    nowNanos += 1_000_000;
    lab.pulse(nowNanos);
    return !wasBusy && !isBusy();
  }

  private boolean isBusy() {
    return lab.isBusy()
        || !lab.recordings().progressProperty().get().isEmpty()
        || (lab.lessons().viewProperty().get() instanceof Lessons.View.Choice
            && lab.lessons().contents().scenesProperty().get().isEmpty());
  }

  private boolean isStill() {
    var now = lab.timeline().liveRun().journal().latest();
    boolean isLessonActing =
        lab.lessons().viewProperty().get() instanceof Lessons.View.Playing(_, var progress)
            && (progress.phase() == Phase.ENTERING || progress.phase() == Phase.REVEALING);
    // The window reads the journal of a large cluster in the background.
    var steps = lab.timeline().run().steps();
    boolean isBehind =
        lab.timeline().isLive()
            && !steps.isEmpty()
            && lab.snapshotProperty().get().position() < steps.getLast().end();
    return !isLessonActing
        && !isBehind
        && !lab.timeline().playingProperty().get()
        && (now.isPaused() || Settling.isSettled(now));
  }

  @Override
  public void close() {
    stage.close();
    lab.close();
  }
}
