package hearsay.lab;

import java.nio.file.Path;
import java.util.function.Consumer;

/// Does what the button of a caption offers. Application thread only.
public final class CaptionOffers {
  private final LabViewModel lab;
  private Consumer<Path> fileOpener = file -> {};

  CaptionOffers(LabViewModel lab) {
    this.lab = lab;
  }

  /// All but copying, which takes the toolkit's clipboard.
  public void act(Caption.Action action) {
    switch (action) {
      case Caption.Nothing _, Caption.Copy _ -> {}
      case Caption.Undo _ -> lab.links().undo();
      case Caption.Restart(var node) -> lab.nodes().restart(node);
      case Caption.StartDiscovery _ -> lab.discovery().startDiscovery();
      case Caption.BringBack _ ->
          lab.sessions().putAway().latest().ifPresent(lab.sessions()::bringBack);
      case Caption.Arrange _ -> lab.positions().clear();
      case Caption.Show(var file) -> fileOpener.accept(file);
      case Caption.PutBack(var mark) -> lab.timeline().names().put(mark);
      case Caption.DoAgain _ -> lab.sessions().doAgain();
    }
  }

  /// How a file is shown to people; without it nothing happens.
  public void showFilesBy(Consumer<Path> opener) {
    fileOpener = opener;
  }
}
