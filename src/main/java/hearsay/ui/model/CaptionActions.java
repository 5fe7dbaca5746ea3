package hearsay.ui.model;

import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.setup.DiscoveryControl;
import java.nio.file.Path;
import java.util.function.Consumer;
import javafx.collections.ObservableMap;

/// Handler for the action buttons of captions. Application thread only.
public final class CaptionActions {
  private final LinkCommands links;
  private final NodeCommands nodes;
  private final DiscoveryControl discovery;
  private final Sessions sessions;
  private final ObservableMap<String, double[]> positions;
  private final Timeline timeline;
  private Consumer<Path> fileOpener = file -> {};

  CaptionActions(
      LinkCommands links,
      NodeCommands nodes,
      DiscoveryControl discovery,
      Sessions sessions,
      ObservableMap<String, double[]> positions,
      Timeline timeline) {
    this.links = links;
    this.nodes = nodes;
    this.discovery = discovery;
    this.sessions = sessions;
    this.positions = positions;
    this.timeline = timeline;
  }

  /// Runs a caption button's action. The view handles Copy, because that action needs the
  /// clipboard.
  public void run(Caption.Action action) {
    switch (action) {
      case Caption.Nothing _, Caption.Copy _ -> {}
      case Caption.Undo _ -> links.undo();
      case Caption.Restart(var node) -> nodes.restart(node);
      case Caption.StartDiscovery _ -> discovery.startDiscovery();
      case Caption.RestoreRun _ -> sessions.recentRuns().latest().ifPresent(sessions::restore);
      case Caption.Arrange _ -> positions.clear();
      case Caption.ShowFile(var file) -> fileOpener.accept(file);
      case Caption.RestoreBookmark(var mark) -> timeline.bookmarkModel().put(mark);
      case Caption.Run(_, var command) -> command.run();
    }
  }

  public void setFileOpener(Consumer<Path> opener) {
    fileOpener = opener;
  }
}
