package hearsay.ui.model;

import hearsay.ui.model.command.NodeCommands;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.setup.DiscoveryControl;
import java.nio.file.Path;
import java.util.function.Consumer;
import javafx.collections.ObservableMap;

/// Handler for the action buttons of captions. Application thread only.
public final class CaptionActions {
  private final NodeCommands nodes;
  private final DiscoveryControl discovery;
  private final ObservableMap<String, double[]> positions;
  private final Timeline timeline;
  private Consumer<Path> fileOpener = file -> {};

  CaptionActions(
      NodeCommands nodes,
      DiscoveryControl discovery,
      ObservableMap<String, double[]> positions,
      Timeline timeline) {
    this.nodes = nodes;
    this.discovery = discovery;
    this.positions = positions;
    this.timeline = timeline;
  }

  /// Runs a caption button's action.
  public void run(Caption.Action action) {
    switch (action) {
      case Caption.Nothing _, Caption.Several _ -> {}
      case Caption.Restart(var node) -> nodes.restart(node);
      case Caption.StartDiscovery _ -> discovery.startDiscovery();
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
